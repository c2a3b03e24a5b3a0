package io.kay.internal.reply;

import java.util.Arrays;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.MessageTooLargeException;
import io.kay.RefusedException;
import io.kay.internal.dispatch.RefusalCodecs;
import io.kay.internal.guard.Text;
import io.kay.internal.guard.UserCode;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.PayloadConverter;
import io.kay.message.Block;

/**
 * A refusal as bytes, for handlers, other domains, pages and request ids. It describes its record itself, so any build can
 * read it, and one that stops after the text still has a refusal. {@code connection.js} reads it too.
 *
 * <pre>
 * | text | if it has a record: | name of its class: text | declared schema: text | payload: [byte] |
 * </pre>
 *
 * <p>The former names of a renamed class follow as texts, for an asker of an earlier version. Readers may ignore them.
 */
public final class EncodedRefusal {

    /** The most bytes of a record. The rest of a message is for its text and schema. */
    private static final int MAX_BYTES = 1 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(RefusedException.class);
    /** The classes of which an error has been logged: a client may cause a refusal as often as it likes. */
    private static final Set<String> REPORTED = ConcurrentHashMap.newKeySet();

    private EncodedRefusal() {}

    /** Encodes a refusal. Its handler has ended, so a record that cannot be encoded is logged and left out. */
    static byte[] of(RefusedException refusal) {
        String text = String.valueOf(Text.messageAsThrown(refusal));
        Record reason = refusal.reason();
        if (reason != null) {
            UserCode.Outcome<byte[]> typed = UserCode.call(() -> typed(text, reason));
            byte[] bytes = typed.value();
            if (bytes != null) {
                return bytes;
            }
            Throwable failure = typed.failure();
            if (failure != null && REPORTED.add(reason.getClass().getName())) {
                UserCode.log(() -> LOG.error("A refusal by {} keeps only its text. Not logged again for this class",
                        reason.getClass().getName(), Text.loggable(failure)));
            }
        }
        byte[] bytes = new byte[Block.stringBound(text)];
        Block block = EncodedMessage.open(bytes);
        block.seek(0);
        block.putString(text);
        return Arrays.copyOf(bytes, block.cursor());
    }

    /** Throws if the record of a refusal cannot be encoded, for example because a component is null. */
    public static void requireEncodable(RefusedException refusal) {
        Record reason = refusal.reason();
        if (reason != null) {
            var _ = typed("", reason);
        }
    }

    private static byte[] typed(String text, Record reason) {
        MessageCodec<Object> codec = RefusalCodecs.of(reason.getClass());
        String name = codec.name();
        int bound = codec.bound(reason);
        if (bound > MAX_BYTES) {
            throw new MessageTooLargeException(name + " takes up to " + bound + " bytes, and a refusal at most "
                    + MAX_BYTES + " (1 MiB); let the asker ask for the details");
        }
        byte[] payload = new byte[bound];
        int end = codec.write(reason, EncodedMessage.open(payload), 0);
        byte[] bytes = new byte[Block.stringBound(text) + Block.stringBound(name)
                + Block.stringBound(codec.declaredSchema()) + Integer.BYTES + end
                + codec.formerNames().stream().mapToInt(Block::stringBound).sum()];
        Block block = EncodedMessage.open(bytes);
        block.seek(0);
        block.putString(text);
        block.putString(name);
        block.putString(codec.declaredSchema());
        block.putBytes(Arrays.copyOf(payload, end));
        codec.formerNames().forEach(block::putString);
        return Arrays.copyOf(bytes, block.cursor());
    }

    /** The text alone of what {@link #of} made. */
    static String text(byte[] bytes) {
        Block block = EncodedMessage.open(bytes);
        block.seek(0);
        return block.nextString();
    }

    /**
     * Decodes what {@link #of} made, which runs the constructor of its record. If this build cannot make that, the refusal
     * has only the text.
     *
     * @param asked the class of the question or birth, whose loader finds the record
     * @param converter null to take only a record with the same schema
     */
    static RefusedException read(byte[] bytes, Class<?> asked, @Nullable PayloadConverter converter) {
        Block block = EncodedMessage.open(bytes);
        block.seek(0);
        String text = block.nextString();
        RefusedException plain = new RefusedException(text);
        return block.cursor() == bytes.length ? plain
                : Objects.requireNonNullElse(UserCode.call(() -> typed(block, asked, converter, plain)).value(), plain);
    }

    private static RefusedException typed(Block block, Class<?> asked, @Nullable PayloadConverter converter,
            RefusedException plain) {
        Class<?> type = RefusalCodecs.named(block.nextString(), asked.getClassLoader());
        String schema = block.nextString();
        byte[] payload = block.nextBytes();
        while (type == null && block.cursor() < block.capacity()) {
            type = RefusalCodecs.named(block.nextString(), asked.getClassLoader());
        }
        if (type == null) {
            return plain;
        }
        MessageCodec<Object> codec = RefusalCodecs.of(type);
        if (!schema.equals(codec.declaredSchema())) {
            if (converter == null) {
                return plain;
            }
            payload = converter.convert(schema, payload, codec);
        }
        Block record = EncodedMessage.open(payload);
        return codec.check(record, 0, payload.length) == payload.length ? new RefusedException(codec.read(record, 0))
                : plain;
    }
}
