package io.kay;

import java.time.Duration;
import java.time.Instant;

/**
 * A time at which an instance's {@link io.kay.annotation.OnAlarm} handler is called. Declare it as a getter without a
 * setter. It is state: eight bytes that are rolled back, saved and migrated like any field, and end with the instance.
 *
 * <p>An alarm follows {@code World.now()}, so downtime counts. It never fires early, and never before messages that
 * were waiting when it became due. Times are rounded up to microseconds. A time in the past is due at once. Times
 * before 1970 or after the year 294,000 are moved to the nearest one that fits.
 *
 * <p>Like the actor object itself, this is a window onto the instance whose handler runs. Outside a handler every
 * method throws {@link IllegalStateException}.
 */
public interface Alarm {

    /**
     * Sets the alarm, in place of any earlier setting.
     *
     * @param time when it is due
     */
    void at(Instant time);

    /**
     * Sets the alarm, in place of any earlier setting.
     *
     * @param delay the time from {@code World.now()} until it is due; may be zero or negative
     */
    void after(Duration delay);

    /** Clears the alarm. It does not fire, even if it is overdue. Does nothing if it is not set. */
    void cancel();

    /** {@return whether the alarm is set} When its own handler begins, it is set only if it repeats. */
    boolean isSet();

    /** {@return when the alarm is due; {@link Instant#EPOCH} if it is not set} */
    Instant due();
}
