package io.kay.bookings;

import java.lang.foreign.MemorySegment;
import java.util.Arrays;

import org.jspecify.annotations.Nullable;

import io.kay.RefusedException;
import io.kay.dispatch.RefusalCodecs;
import io.kay.message.Block;
import io.kay.message.MessageCodec;

/**
 * The record with which an instance has refused a hold, as bytes. Where it cannot be written or read, callers get only
 * its text.
 *
 * <pre>
 * | name of its class: text | hash of its schema: int | payload |
 * </pre>
 */
final class StoredRefusal {

    static final byte[] NONE = {};

    /** Each declined booking keeps its refusal. */
    private static final int MAX_BYTES = 4 << 10;

    private StoredRefusal() {}

    static byte[] write(RefusedException refusal) {
        Record reason = refusal.reason();
        if (reason == null) {
            return NONE;
        }
        String name = reason.getClass().getName();
        try {
            MessageCodec<Object> codec = RefusalCodecs.of(reason.getClass());
            int bound = codec.bound(reason);
            if (bound > MAX_BYTES) {
                throw new IllegalArgumentException("It takes up to " + bound + " bytes; at most " + MAX_BYTES + " fit");
            }
            byte[] bytes = new byte[Block.stringBound(name) + Integer.BYTES + bound];
            Block block = open(bytes);
            block.putString(name);
            block.putInt(codec.declaredSchema().hashCode());
            return Arrays.copyOf(bytes, codec.write(reason, block, block.cursor()));
        } catch (RuntimeException e) {
            BookingLog.warn(name, "A booking that is declined by " + name + " keeps only the text of the refusal", e);
            return NONE;
        }
    }

    /** Null if there is no record, or if this version of the application lacks or has changed it. */
    static @Nullable RefusedException read(byte[] bytes, ClassLoader loader) {
        if (bytes.length == 0) {
            return null;
        }
        Block block = open(bytes);
        Class<?> type = RefusalCodecs.named(block.nextString(), loader);
        if (type == null) {
            return null;
        }
        try {
            MessageCodec<Object> codec = RefusalCodecs.of(type);
            return block.nextInt() == codec.declaredSchema().hashCode()
                    ? new RefusedException(codec.read(block, block.cursor()))
                    : null;
        } catch (RuntimeException _) { // its constructor may refuse what an earlier version has written
            return null;
        }
    }

    private static Block open(byte[] bytes) {
        Block block = new Block(MemorySegment.ofArray(bytes));
        block.seek(0);
        return block;
    }
}
