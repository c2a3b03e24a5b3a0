package io.kay.events.attempt;

import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.List;

import org.springframework.boot.convert.DurationStyle;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.annotation.Async;

import io.kay.events.runtime.BeanMethod;
import io.kay.events.runtime.SetupException;
import io.kay.internal.lifecycle.Pauses;

/** Reads the attributes of an annotated method. Each mistake refuses the start. */
public record Attributes(BeanMethod<?> method, Environment environment) {

    private static final Duration SHORTEST = Duration.ofMillis(1);
    private static final Duration LONGEST = Duration.ofDays(365);

    /** The problem continues a sentence that begins with the annotation and the method. */
    public SetupException refusal(String problem, String wayOut) {
        return new SetupException(
                "@" + method.annotation().annotationType().getSimpleName() + " on " + method + " " + problem + ".",
                wayOut);
    }

    /** Refuses a method whose end kay would not see, or that no proxy can call. */
    public void requirePlainCall() {
        if (AnnotatedElementUtils.hasAnnotation(method.method(), Async.class)
                || AnnotatedElementUtils.hasAnnotation(method.type(), Async.class)) {
            throw refusal("is also @Async, so it would count as done before it has run",
                    "Remove @Async: each call has a thread of its own.");
        }
        int modifiers = method.method().getModifiers();
        if (Modifier.isPrivate(modifiers) || Modifier.isStatic(modifiers)) {
            throw refusal("is private or static",
                    "Remove that modifier, so that the bean's proxy can call the method.");
        }
    }

    /** With its placeholders resolved. */
    public String text(String attribute, String value) {
        try {
            return environment.resolveRequiredPlaceholders(value).strip();
        } catch (IllegalArgumentException _) {
            throw refusal("has " + attribute + " = \"" + value + "\", which cannot be resolved",
                    "Set the property, or give the placeholder a default, as in ${name:default}.");
        }
    }

    /** A number of at least 1, from the text unless that is empty. */
    public int count(String attribute, int number, String text) {
        String value = text.isEmpty() ? Integer.toString(number) : text(attribute + "String", text);
        int count;
        try {
            count = Integer.parseInt(value);
        } catch (NumberFormatException _) {
            count = 0;
        }
        if (count < 1) {
            throw refusal("has " + attribute + " = " + value, "Use a whole number of 1 or more.");
        }
        return count;
    }

    private Duration duration(String attribute, String text) {
        String value = text(attribute, text);
        Duration duration;
        try {
            duration = DurationStyle.detectAndParse(value);
        } catch (IllegalArgumentException _) {
            duration = Duration.ZERO;
        }
        if (duration.compareTo(SHORTEST) < 0 || duration.compareTo(LONGEST) > 0) {
            throw refusal("has " + attribute + " = \"" + value + "\"",
                    "Use a duration from 1ms to 365d, such as \"30s\".");
        }
        return duration;
    }

    /** From the attributes of these names. */
    public Retries retries(int attempts, String backoff, double multiplier, String maxBackoff, String timeout,
            List<Class<? extends Throwable>> noRetryFor) {
        Duration first = duration("backoff", backoff);
        Duration longest = duration("maxBackoff", maxBackoff);
        if (first.compareTo(longest) > 0) {
            throw refusal("has backoff = \"" + text("backoff", backoff) + "\", which is more than maxBackoff = \""
                    + text("maxBackoff", maxBackoff) + "\"", "Raise maxBackoff, or lower backoff.");
        }
        if (!Double.isFinite(multiplier) || multiplier < 1) {
            throw refusal("has multiplier = " + multiplier,
                    "Use 1 for pauses of one length, or more for growing ones.");
        }
        return new Retries(attempts, new Pauses(first, multiplier, longest), duration("timeout", timeout), noRetryFor);
    }
}
