package io.kay.internal.processor.model;

import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a duration in an annotation, written as in Spring Boot's properties. */
public final class DurationText {
    /** Ends the error for a text that is no duration. */
    public static final String EXPECTED =
            "is not a duration from 1 ms to 1000 years; write a whole number and one of ms, s,"
                    + " m, h and d, such as \"30m\"";

    private static final Pattern SIMPLE = Pattern.compile("(\\d{1,14})(ms|s|m|h|d)");
    private static final Map<String, ChronoUnit> UNITS = Map.of("ms", ChronoUnit.MILLIS, "s", ChronoUnit.SECONDS, "m",
            ChronoUnit.MINUTES, "h", ChronoUnit.HOURS, "d", ChronoUnit.DAYS);

    private DurationText() {}

    /** The microseconds; empty if the text is no duration, or out of range. */
    public static OptionalLong micros(String text) {
        Matcher simple = SIMPLE.matcher(text);
        try {
            Duration duration = simple.matches()
                    ? Duration.of(Long.parseLong(simple.group(1)), Objects.requireNonNull(UNITS.get(simple.group(2))))
                    : Duration.parse(text);
            return duration.compareTo(ChronoUnit.MILLIS.getDuration()) >= 0
                    && duration.compareTo(ChronoUnit.MILLENNIA.getDuration()) <= 0
                            ? OptionalLong.of(TimeUnit.MICROSECONDS.convert(duration))
                            : OptionalLong.empty();
        } catch (DateTimeParseException e) {
            return OptionalLong.empty();
        }
    }
}
