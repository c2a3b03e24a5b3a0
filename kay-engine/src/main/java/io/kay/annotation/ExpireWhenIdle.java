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
