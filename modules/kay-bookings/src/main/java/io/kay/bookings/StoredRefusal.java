package io.kay.bookings;

import org.jspecify.annotations.Nullable;

import io.kay.RefusedException;
import io.kay.internal.reply.InstanceOutcome;

/** The record with which an instance has refused a hold, in the engine's encoding. Without it, callers get only its text. */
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
        byte[] bytes = InstanceOutcome.describe(refusal);
        if (bytes.length > MAX_BYTES) {
            String name = reason.getClass().getName();
            BookingLog.warn(name, "A booking that is declined by " + name + " keeps only the text of the refusal. It"
                    + " takes " + bytes.length + " bytes; at most " + MAX_BYTES + " fit", null);
            return NONE;
        }
        return bytes;
    }

    /**
     * Null if nothing is stored.
     *
     * @param application a class whose loader finds the record
     */
    static @Nullable RefusedException read(byte[] bytes, Class<?> application) {
        return bytes.length == 0 ? null : InstanceOutcome.refusal(bytes, application);
    }
}
