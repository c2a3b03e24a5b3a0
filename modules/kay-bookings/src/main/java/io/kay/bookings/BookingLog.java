package io.kay.bookings;

import java.time.Duration;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.internal.lifecycle.LogLimit;

/** Logs a line in ten seconds for each kind of trouble. Any thread. */
final class BookingLog {

    private static final Logger LOG = LoggerFactory.getLogger(Bookings.class);
    private static final LogLimit.Rule RULE = new LogLimit.Rule(1, Duration.ofSeconds(10), LOG::warn);
    private static final LogLimit LIMIT = new LogLimit();

    private BookingLog() {}

    static void warn(String kind, String text, @Nullable Throwable thrown) {
        LIMIT.write(RULE, "{} more warnings about bookings were left out, of the kind " + kind,
                () -> LOG.warn(Texts.oneLine(text), thrown));
    }

}
