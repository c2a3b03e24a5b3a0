package io.kay.spring.boot.actuate.repair;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a list has shown of a group, so that a repair leaves out what has failed since: so many failures, of which the newest
 * began at this microsecond. As text, it is {@code count-time}.
 */
public record Seen(long count, long micros) {

    public static final Seen NOTHING = new Seen(0, -1);
    private static final Pattern TEXT = Pattern.compile("([0-9]{1,9})-([0-9a-z]{1,11})");

    /** Empty if no list has given the text. */
    public static Optional<Seen> parse(String text) {
        return Optional.of(TEXT.matcher(text))
                .filter(Matcher::matches)
                .map(parts -> new Seen(Long.parseLong(parts.group(1)),
                        Long.parseLong(parts.group(2), Character.MAX_RADIX)));
    }

    static long micros(Instant time) {
        return Math.max(0, ChronoUnit.MICROS.between(Instant.EPOCH, time));
    }

    public boolean covers(Instant failure) {
        return micros(failure) <= micros;
    }

    @Override
    public String toString() {
        return count + "-" + Long.toString(micros, Character.MAX_RADIX);
    }
}
