package io.kay.spring.boot.actuate.endpoint;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a list has shown of a group, so that an action leaves out what came later. Each domain has a mark of its own, as
 * the clocks of machines differ. As text, the marks are {@code domain-count-time}, with {@code _} between them.
 */
record Seen(SortedMap<Integer, Mark> marks) {

    private static final Pattern MARK = Pattern.compile("([0-9]{1,4})-([0-9]{1,9})-([0-9a-z]{1,11})");
    private static final int RADIX = Character.MAX_RADIX;

    /** So many failures, of which the newest began at this microsecond. */
    record Mark(long count, long micros) {

        boolean covers(Instant failure) {
            return Seen.micros(failure) <= micros;
        }
    }

    static String text(int domain, long count, Instant newest) {
        return domain + "-" + count + "-" + Long.toString(micros(newest), RADIX);
    }

    static String both(String one, String other) {
        return one + "_" + other;
    }

    private static long micros(Instant time) {
        return Math.max(0, ChronoUnit.MICROS.between(Instant.EPOCH, time));
    }

    /** Throws an {@link IllegalArgumentException} if no list has given the text. */
    static Seen parse(String text) {
        SortedMap<Integer, Mark> marks = new TreeMap<>();
        for (String part : text.split("_", -1)) {
            Matcher mark = MARK.matcher(part);
            if (!mark.matches()) {
                throw new IllegalArgumentException(
                        "The last part of the path is not the seen of a group; copy it from a GET of repair");
            }
            marks.put(Integer.valueOf(mark.group(1)),
                    new Mark(Long.parseLong(mark.group(2)), Long.parseLong(mark.group(3), RADIX)));
        }
        return new Seen(marks);
    }

    /** A domain that had no such failure has the count 0. */
    Mark of(int domain) {
        return marks.getOrDefault(domain, new Mark(0, -1));
    }
}
