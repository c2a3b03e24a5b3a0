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
 *
 * <p>The order of alarms, and what a restart does to them:
 * <ul>
 * <li>Messages that were waiting come first, and may still cancel the alarm. The overdue alarms of one instance fire in
 *     the order of their times. There is no order between instances. The alarms of a paused instance wait.
 * <li>An alarm that became due during downtime fires once, after unread messages and overdue timers, and before new
 *     messages. But a partition with more than 16,384 instances serves new messages while it looks for its alarms.
 *     Where a deadline is strict, compare {@link #due} with {@code World.now()} in the other handlers.
 * <li>With commits, an alarm takes effect once, whatever crashes. With snapshots alone, the alarms that have fired
 *     since the last snapshot fire again after a crash.
 * </ul>
 *
 * <p>In a browser's page, alarms follow the browser's clock, and are late while the tab is hidden.
 *
 * <h2>A wrong clock</h2>
 *
 * <p>kay logs each jump of the machine's clock of two seconds or more. Unnamed timers ignore jumps, and idle expiry and
 * request ids keep the time that they had left. Repeating alarms and named timers recover by themselves; {@code now()}
 * of {@code World} has the rules. kay cannot repair three things:
 *
 * <ul>
 * <li>It does not undo an alarm or timer that fired too early.
 * <li>An alarm that fires once and was set while the clock was ahead waits for that time, as it looks like a distant
 *     deadline. So use {@code every} for repeating work, rather than a handler that sets its alarm again.
 * <li>A start cannot tell a clock that is ahead from downtime. A gap of up to 90 days counts as downtime. A longer one
 *     counts as a jump.
 * </ul>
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
