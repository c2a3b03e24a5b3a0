package io.kay.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the handler of an {@code Alarm}. Signatures, each with an optional parameter {@code World}: {@code void name()}
 * and {@code Fate name()}. The alarm is cleared, or advanced if it repeats, before the handler runs; so the handler may
 * set or cancel it. If it throws, the call is undone, and the alarm is postponed. If it only finds the memory or a
 * queue full, it tries again about each second.
 *
 * <p>Under {@link io.kay.failure.FailurePolicy#PANIC} an exception is a panic instead. {@code RETRY_MESSAGE} then fires
 * the alarm again, and so does a restart without commits. After {@code SKIP_MESSAGE} it counts as fired.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.CLASS)
public @interface OnAlarm {

    /** {@return the name of the alarm's getter, or {@code "idle"} for the alarm of {@link ExpireWhenIdle}} */
    String value();

    /**
     * {@return the period with which the alarm repeats once it has been set; empty if it does not repeat} Written as in
     * {@link ExpireWhenIdle#value}. Periods count from the time that was set, and missed times are skipped.
     */
    String every() default "";
}
