package io.kay.bookings;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs a line in ten seconds for each kind of trouble, with the number of those left out before it. Any thread. */
final class BookingLog {

    private static final Logger LOG = LoggerFactory.getLogger(Bookings.class);
    private static final long PERIOD_NANOS = Duration.ofSeconds(10).toNanos();
    private static final Map<String, Period> PERIODS = new HashMap<>();

    private record Period(long began, long leftOut) {}

    private BookingLog() {}

    static void warn(String kind, String text, @Nullable Throwable thrown) {
        long leftOut = admit(kind);
        if (leftOut >= 0) {
            LOG.warn(Texts.oneLine(text) + (leftOut == 0 ? "" : " (" + leftOut + " more since the last such line)"),
                    thrown);
        }
    }

    /** How many lines were left out, or -1 to leave out this one. */
    private static synchronized long admit(String kind) {
        long now = System.nanoTime();
        Period period = PERIODS.get(kind);
        if (period != null && now - period.began < PERIOD_NANOS) {
            PERIODS.put(kind, new Period(period.began, period.leftOut + 1));
            return -1;
        }
        PERIODS.put(kind, new Period(now, 0));
        return period == null ? 0 : period.leftOut;
    }
}
