package io.kay.internal.storage.save;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * When a system with commits takes a snapshot if no interval is set. Only a snapshot removes erased values from the
 * files, and a quiet system would never need one. The times follow the wall clock, so that no series of restarts or moves
 * puts them off.
 */
final class DailySnapshots {

    private static final Duration DAY = Duration.ofDays(1);
    private static final int MINUTES_OF_HOUR = 60;

    private DailySnapshots() {}

    /** The time until the next one. */
    static Duration until(Instant now, int domain) {
        return Duration.between(now, after(now, domain));
    }

    static boolean isDueBetween(Instant from, Instant to, int domain) {
        return !after(from, domain).isAfter(to);
    }

    /** The first time after an instant. It lies in the last hour of a day in UTC, where each domain has its minute. */
    private static Instant after(Instant time, int domain) {
        Instant today = time.truncatedTo(ChronoUnit.DAYS)
                .plus(Duration.ofHours(23).plusMinutes(domain % MINUTES_OF_HOUR));
        return today.isAfter(time) ? today : today.plus(DAY);
    }
}
