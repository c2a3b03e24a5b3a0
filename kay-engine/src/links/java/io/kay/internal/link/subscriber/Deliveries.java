package io.kay.internal.link.subscriber;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;

import org.jspecify.annotations.Nullable;

import io.kay.internal.lifecycle.Callbacks;
import io.kay.internal.timer.Timers;

/**
 * Runs the subscribers that have something to take. One thread serves them in turn, as a thread for each would cost more
 * than most deliveries. If the queue stalls because subscribers block, more threads join. Any thread.
 */
final class Deliveries {

    private static final Duration CHECK = Duration.ofMillis(5);

    /** The queue stalls if fewer subscribers than this have had their turn between two checks. */
    private static final int PROGRESS = 16;

    private final Callbacks callbacks;
    private final Timers timers;

    /** The lock of this object guards all that follows. */
    private final ArrayDeque<Subscription<?>> ready = new ArrayDeque<>();

    /** Threads that have been started, and have not yet been given up as blocked. */
    private int threads;

    /** Threads of an earlier round end when their subscriber returns. */
    private int round;
    private long taken;
    private boolean checkPlanned;

    Deliveries(Callbacks callbacks, Timers timers) {
        this.callbacks = callbacks;
        this.timers = timers;
    }

    synchronized void add(Collection<Subscription<?>> subscriptions) {
        ready.addAll(subscriptions);
        if (!ready.isEmpty() && threads == 0) {
            start(1);
            if (ready.size() == 1) {
                return; // nobody waits behind it, so the clock need not wake for a check
            }
        }
        planCheck();
    }

    private void start(int count) {
        int own = ++round;
        threads = count;
        for (int i = 0; i < count; i++) {
            callbacks.run(() -> {
                for (Subscription<?> next; (next = take(own)) != null;) {
                    next.deliver();
                }
            });
        }
    }

    private synchronized @Nullable Subscription<?> take(int ofRound) {
        if (ofRound != round) {
            return null;
        }
        if (ready.isEmpty()) {
            threads--;
        }
        taken++;
        return ready.poll();
    }

    private void planCheck() {
        if (!checkPlanned && !ready.isEmpty()) {
            checkPlanned = true;
            long before = taken;
            timers.after(CHECK, () -> check(before));
        }
    }

    private synchronized void check(long takenBefore) {
        checkPlanned = false;
        if (!ready.isEmpty() && taken - takenBefore < Math.max(PROGRESS, 2L * threads)) {
            start(Math.min(ready.size(), 2 * Math.max(1, threads)));
        }
        planCheck();
    }

    /** The clock has stopped, or is about to, so each subscriber that waits gets a thread. */
    synchronized void flush() {
        if (!ready.isEmpty()) {
            start(ready.size());
        }
    }
}
