package io.kay.internal.query.pass;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

import io.kay.internal.guard.Durations;
import io.kay.internal.guard.UserCode;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.timer.Timers;

/**
 * Results that are awaited for a limited time. They share one timer, for the earliest deadline: a timer for each would
 * wake the clock's thread for each, which costs more than a lookup. Any thread.
 */
@SuppressWarnings("UndefinedEquals") // a future equals only itself
final class Deadlines {

    private static final long NEVER = Long.MAX_VALUE;
    /** A check visits all results, so it waits at least so long after one that has found some late. */
    private static final long PAUSE_NANOS = 10_000_000;

    private final Timers timers;
    private final TimeSource time;
    private final long origin;
    private final Map<CompletableFuture<?>, Deadline> open = new ConcurrentHashMap<>();
    /** Volatile: read after a result is added, and reset before a check reads the results. So one sees the other. */
    private final AtomicLong nextCheck = new AtomicLong(NEVER);

    private record Deadline(long due, Runnable late) {}

    Deadlines(Timers timers, TimeSource time) {
        this.timers = timers;
        this.time = time;
        this.origin = time.nanoTime();
    }

    /**
     * Watches a result until it is complete.
     *
     * @param late runs on the clock if it is not complete in time
     */
    void add(CompletableFuture<?> result, Duration timeout, Runnable late) {
        long due = now() + Durations.nanos(timeout);
        open.put(result, new Deadline(due, late));
        UserCode.whenDone(result, (_, _) -> open.remove(result));
        checkAt(due);
    }

    /** Those that are neither complete nor late, as they change. */
    Set<CompletableFuture<?>> results() {
        return open.keySet();
    }

    private long now() {
        return time.nanoTime() - origin;
    }

    private void checkAt(long due) {
        if (due < nextCheck.get() && due < nextCheck.getAndAccumulate(due, Math::min)) {
            timers.after(Duration.ofNanos(Math.max(0, due - now())), () -> check(due));
        }
    }

    @SuppressWarnings("ModifyCollectionInEnhancedForLoop") // the map is concurrent
    private void check(long planned) {
        if (!nextCheck.compareAndSet(planned, NEVER)) {
            return; // an earlier check has taken its place
        }
        long now = now();
        long earliest = NEVER;
        boolean found = false;
        for (Map.Entry<CompletableFuture<?>, Deadline> entry : open.entrySet()) {
            Deadline deadline = entry.getValue();
            if (deadline.due > now) {
                earliest = Math.min(earliest, deadline.due);
            } else if (!time.timesOut()) {
                earliest = Math.min(earliest, now + PAUSE_NANOS);
            } else if (open.remove(entry.getKey(), deadline)) {
                found = true;
                deadline.late.run();
            }
        }
        checkAt(found ? Math.max(earliest, now + PAUSE_NANOS) : earliest);
    }
}
