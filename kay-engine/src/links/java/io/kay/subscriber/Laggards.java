package io.kay.subscriber;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.kay.lifecycle.TimeSource;
import io.kay.timer.Timers;

/**
 * Ends the subscribers that do not keep up. The number of waiting values cannot tell that, as a burst leaves as many for
 * the fastest subscriber. So one with more than its buffer is watched, and ends if it does not gain on them. Any thread.
 */
final class Laggards {

    /** For so many seconds in a row, a subscriber may fail to gain. */
    static final int PATIENCE_SECONDS = 5;

    private static final Duration SECOND = Duration.ofSeconds(1);

    private final Timers timers;
    private final TimeSource time;

    /** The lock of this object guards both. */
    private final Map<Subscription<?>, Lag> watched = new LinkedHashMap<>();
    private boolean reviewPlanned;

    /** How many values waited at the last review, and for how many seconds their number has not fallen. */
    private record Lag(long values, int seconds) {}

    Laggards(Timers timers, TimeSource time) {
        this.timers = timers;
        this.time = time;
    }

    /** More values than their buffer wait for these. */
    synchronized void watch(Collection<Subscription<?>> behind) {
        behind.forEach(subscription -> watched.putIfAbsent(subscription, new Lag(subscription.waiting(), 0)));
        planReview();
    }

    private void planReview() {
        if (!reviewPlanned && !watched.isEmpty()) {
            reviewPlanned = true;
            timers.after(SECOND, () -> review().forEach(Subscription::failAsSlow));
        }
    }

    /** Returns those whose time is over. */
    private synchronized List<Subscription<?>> review() {
        reviewPlanned = false;
        watched.keySet().removeIf(subscription -> !subscription.isBeyondBuffer());
        List<Subscription<?>> slow = new ArrayList<>();
        watched.replaceAll((subscription, before) -> {
            long values = subscription.waiting();
            int seconds = values < before.values ? 0 : before.seconds + (subscription.awaitsTurn() ? 0 : 1);
            if (seconds >= PATIENCE_SECONDS) {
                slow.add(subscription);
            }
            return new Lag(values, seconds);
        });
        planReview();
        return slow.isEmpty() || time.timesOut() ? slow : List.of();
    }
}
