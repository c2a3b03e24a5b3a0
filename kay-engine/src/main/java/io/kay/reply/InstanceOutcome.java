package io.kay.reply;

import java.lang.foreign.MemorySegment;
import java.util.Arrays;

import io.kay.Id;
import io.kay.RefusedException;
import io.kay.RequestConflictException;
import io.kay.guard.Text;
import io.kay.message.Block;
import io.kay.message.Envelope;

/**
 * What another domain is told about an instance that it spawned by its key, or looked for, and about a refusal.
 *
 * @param id the instance, that of none if nobody has the key or if the birth or the answer was refused
 * @param text the name of its type if another instance has the key, or why the birth or the answer was refused
 */
public record InstanceOutcome(Id<?> id, String text) {

    /** Instead of the id of none in a refusal: it is a {@link RequestConflictException}. */
    private static final Id<?> CONFLICT = new Id<>(1);

    /** A handler refused a birth or an answer. */
    public static InstanceOutcome of(RefusedException refusal) {
        return new InstanceOutcome(refusal instanceof RequestConflictException ? CONFLICT : Id.none(),
                String.valueOf(Text.message(refusal)));
    }

    /** The counterpart of {@link #of}. */
    RefusedException refusal() {
        return id.equals(CONFLICT) ? new RequestConflictException(text) : new RefusedException(text);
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
