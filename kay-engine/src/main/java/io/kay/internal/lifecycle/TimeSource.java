package io.kay.internal.lifecycle;

import java.time.Instant;

/** The time of one system. Any thread. */
public interface TimeSource {

    /** As {@link System#nanoTime()}. */
    long nanoTime();

    /**
     * A number by which events can be put in order, for one at a time that was just read. It is that time, unless the
     * clock stands still between events. The machines of a cluster agree only on its pace.
     */
    default long sequence(long nanoTime) {
        return nanoTime;
    }

    /** The {@linkplain #sequence(long) sequence number} of this moment. */
    default long sequence() {
        return sequence(nanoTime());
    }

    /** The time of day. */
    Instant now();

    /** Whether the time moves only when a test moves it. Then it never jumps, and waking up costs nothing. */
    default boolean isVirtual() {
        return true;
    }

    /**
     * Whether a call that is late fails. It does not while a debugger is attached, as a breakpoint may be the reason.
     * That may be costly to find out, so ask only for a call that is late.
     */
    default boolean timesOut() {
        return isVirtual() || !Debugger.isAttached();
    }
}
