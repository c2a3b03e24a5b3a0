package io.kay.internal.reply;

import java.lang.foreign.MemorySegment;
import java.util.Arrays;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.RefusedException;
import io.kay.RequestConflictException;
import io.kay.internal.message.Envelope;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.PayloadConverter;
import io.kay.message.Block;

/**
 * What another domain is told about an instance that it spawned by its key, or looked for. A refusal begins like one, with
 * an id and a text, and goes on as an {@link EncodedRefusal}.
 *
 * @param id the instance, that of none if nobody has the key
 * @param text the name of its type if another instance has the key
 */
public record InstanceOutcome(Id<?> id, String text) {

    /** Instead of the id of none in a refusal: it is a {@link RequestConflictException}. */
    private static final long CONFLICT = 1;

    /** The bytes after the first one of an answer, if a handler refused a birth or an answer. */
    public static byte[] describe(RefusedException refusal) {
        byte[] reason = EncodedRefusal.of(refusal);
        byte[] bytes = new byte[Long.BYTES + reason.length];
        EncodedMessage.open(bytes).putLong(0, refusal instanceof RequestConflictException ? CONFLICT : 0);
        System.arraycopy(reason, 0, bytes, Long.BYTES, reason.length);
        return bytes;
    }

    /** The counterpart of {@link #describe}, for the class of a question or birth. */
    public static RefusedException refusal(byte[] description, Class<?> asked) {
        return refusal(description, asked, null);
    }

    /** The same for a refusal that another running version may have made. */
    public static RefusedException refusal(byte[] description, Class<?> asked, @Nullable PayloadConverter converter) {
        byte[] reason = Arrays.copyOfRange(description, Long.BYTES, description.length);
        return EncodedMessage.open(description).getLong(0) == CONFLICT
                ? new RequestConflictException(EncodedRefusal.text(reason))
                : EncodedRefusal.read(reason, asked, converter);
    }

    /** The bytes after the first one of an answer. */
    public byte[] bytes() {
        byte[] bytes = new byte[Long.BYTES + Block.stringBound(text)];
        Block block = new Block(MemorySegment.ofArray(bytes));
        block.seek(0);
        block.putLong(id.bits());
        block.putString(text);
        return Arrays.copyOf(bytes, block.cursor());
    }

    /**
     * The outcome in the answer that begins at an offset.
     *
     * @throws RuntimeException if the bytes are none
     */
    public static InstanceOutcome read(Block answer, int offset) {
        int outcome = offset + Envelope.size(Envelope.ANSWER);
        byte[] bytes = new byte[offset + Envelope.length(answer, offset) - outcome - 1];
        answer.copyTo(outcome + 1, bytes, 0, bytes.length);
        Block block = new Block(MemorySegment.ofArray(bytes));
        block.seek(0);
        return new InstanceOutcome(new Id<>(block.nextLong()), block.nextString());
    }
}
