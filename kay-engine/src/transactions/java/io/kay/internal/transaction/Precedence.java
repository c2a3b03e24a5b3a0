package io.kay.internal.transaction;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;

import io.kay.internal.lifecycle.TimeSource;

/**
 * The messages to its instance that a call must follow; see {@link CallOrder}.
 *
 * @param sentBefore a {@linkplain TimeSource#sequence() sequence number} of the machine that has the call
 */
public record Precedence(Of messages, long sentBefore) {

    /** For the calls of kay's own housekeeping. */
    static final Precedence NONE = new Precedence(Of.NONE, 0);

    /** Their order is part of the protocol. */
    public enum Of {
        NONE,
        /**
         * Those whose handlers do not call, up to the first younger transaction. This is left to a handler that has given
         * way so often that it is taken to wait in a circle, in which not all messages can be first.
         */
        UNTIL_YOUNGER,
        /**
         * Those whose handlers do not call. Of two transfers in opposite directions, each was sent before the other one
         * calls, so one of them has to pass the other.
         */
        NOT_CALLING,
        /** All but the questions whose handlers call. These have not returned, so they are as early as the caller. */
        SENT,
        ALL;

        boolean include(boolean mayCall, boolean isAsked) {
            return !mayCall || this == ALL || (this == SENT && !isAsked);
        }

        /** Whether a thread or a handler waits for the transaction. */
        boolean areOfAsked() {
            return this == SENT || this == ALL;
        }
    }

    /** Also follows what was sent before a later moment. */
    Precedence including(long sequence) {
        return sequence > sentBefore ? new Precedence(messages, sequence) : this;
    }

    /** Another machine has another clock, and is told how long ago the moment was. */
    @SuppressWarnings("EnumOrdinal") // all machines have one release of kay
    void write(DataOutputStream out, TimeSource time) throws IOException {
        out.writeByte(messages.ordinal());
        out.writeLong(messages == Of.NONE ? 0 : time.sequence() - sentBefore);
    }

    /** The result is never too early: the way took time, and this clock may be a fifth slower, as for a lease. */
    @SuppressWarnings("EnumOrdinal")
    static Precedence read(DataInputStream in, TimeSource time) throws IOException {
        Of messages = Of.values()[in.readUnsignedByte()];
        long ago = in.readLong();
        return new Precedence(messages, time.sequence() - (ago - ago / 5));
    }
}
