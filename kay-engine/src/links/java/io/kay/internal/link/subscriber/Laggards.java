package io.kay.internal.link.subscriber;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.timer.Timers;

/**
 * Ends the subscribers that do not keep up. The number of waiting values cannot tell that, as a burst leaves as many
 * for the fastest subscriber. So one with more than its buffer is watched, and ends if it does not gain on them. Any
 * thread.
 */
final class Laggards {

    /** For so many seconds in a row, a subscriber may fail to gain. */
    static final int PATIENCE_SECONDS = 5;

    private static final Duration SECOND = Duration.ofSeconds(1);

    private final Timers timers;
    private final TimeSource time;

    /** The lock of this object guards both. */
    private final Map<Reader, Lag> watched = new LinkedHashMap<>();
    private boolean reviewPlanned;

    /** A subscription, as far as its pace is concerned. */
    interface Reader {

        /** Whether more emitted values wait for it than its buffer. */
        boolean isBeyondBuffer();

        /** The values that wait for it, with those of its first list. */
        long waiting();

        /** Whether it would take a value, so that a delay is not its fault. */
        boolean awaitsTurn();

        void failAsSlow();
    }

    /** How many values waited at the last review, and for how many seconds their number has not fallen. */
    private record Lag(long values, int seconds) {}

    Laggards(Timers timers, TimeSource time) {
        this.timers = timers;
        this.time = time;
    }

    /** More values than their buffer wait for these. */
    synchronized void watch(Collection<? extends Reader> behind) {
        behind.forEach(reader -> watched.putIfAbsent(reader, new Lag(reader.waiting(), 0)));
        planReview();
    }

    private void planReview() {
        if (!reviewPlanned && !watched.isEmpty()) {
            reviewPlanned = true;
            timers.after(SECOND, () -> review().forEach(Reader::failAsSlow));
        }
    }

    /** Returns those whose time is over. */
    private synchronized List<Reader> review() {
        reviewPlanned = false;
        watched.keySet().removeIf(reader -> !reader.isBeyondBuffer());
        List<Reader> slow = new ArrayList<>();
        watched.replaceAll((reader, before) -> {
            long values = reader.waiting();
            int seconds = values < before.values ? 0 : before.seconds + (reader.awaitsTurn() ? 0 : 1);
            if (seconds >= PATIENCE_SECONDS) {
                slow.add(reader);
            }
            return new Lag(values, seconds);
        });
        planReview();
        return slow.isEmpty() || time.timesOut() ? slow : List.of();
    }
}
