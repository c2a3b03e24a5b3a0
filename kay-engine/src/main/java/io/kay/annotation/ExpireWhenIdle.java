package io.kay.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Ends the instances of an actor type that nobody has addressed for a time. The birth and each message or question to
 * one instance restart its time; broadcasts, questions to all and alarms do not. A jump of the clock by a minute or
 * more does not count. After an outage, such as downtime or a panic of the type, expiry waits as long as that lasted,
 * but at most one idle time.
 *
 * <p>An instance is not idle while it waits for an alarm or a timer to its id that fires once, or for a {@code Reply}
 * that sends a message. When it expires, the asks whose {@code Answer} it has in its state are refused.
 *
 * <p>A handler marked {@code @OnAlarm("idle")} is called first. If it returns {@code Fate.LIVE}, the instance lives and
 * its time starts again. Stored instances of a type that gains this annotation start counting at the upgrade.
 *
 * <p>The annotation may also be on a supertype. A changed duration applies from an instance's next message. A refused
 * question and the message of a timer restart the time too, and so does a broadcast that had to wait for the instance's
 * panic or lock, or whose handler calls.
 *
 * <p>If the time ends while an instance waits as described above, it starts again, and the idle handler is not called.
 * A restart ends the wait for a {@code Reply}. Other things do not keep an instance:
 * <ul>
 * <li>With a repeating alarm it expires. Each partition logs a warning the first time, unless the idle handler cancels
 *     the alarm.
 * <li>With a repeating timer to its id it expires if the period is longer than the idle time. The timer ends with it.
 * <li>With a timer to its key it expires. The timer stays, and its message is a dead letter unless the key is in use
 *     again.
 * <li>With an {@code Answer} in its state, also in a record, list or map, it expires. To keep it, return
 *     {@code Fate.LIVE} from the idle handler.
 * </ul>
 *
 * <p>No instance expires during an outage. Outages that follow each other add up, also over a restart. These count as
 * an outage:
 * <ul>
 * <li>for the paused types, a panic that pauses the system or a type;
 * <li>for one type, a call that fails because its inbox is full;
 * <li>for all types of a domain: commits that fail or take more than a second, a lack
 *     of memory for messages, a process that is down or frozen for five seconds or more, and a move of the domain.
 * </ul>
 *
 * <p>The idle time of a single paused instance starts again when its panic is resolved. After a crash, downtime counts
 * from the last snapshot or commit, so it can be longer than it was. A refused birth is no
 * outage, as expiry may be what makes room for it. A domain does not know of calls that fail elsewhere, such as on a
 * machine that cannot reach it.
 *
 * <p>In a browser's page, only an alarm keeps an idle instance, and large jumps of the clock count as idle time.
 *
 * <p>An instance does not expire while it has a subscriber on any pod, or while {@code watchAnswers} watches it,
 * whatever the period. Its new deadline is committed up to sixteen times in each idle time. A stream of watched answers
 * goes on when its domain moves.
 */
@Documented
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.CLASS)
public @interface ExpireWhenIdle {

    /**
     * {@return the idle time} An instance may live up to a sixteenth longer. It is a whole number with one of the units
     * {@code ms}, {@code s}, {@code m}, {@code h} and {@code d}, such as {@code "30m"}, or ISO 8601, such as
     * {@code "PT1H30M"}; from a millisecond to a thousand years.
     */
    String value();
}
