package io.kay.internal.worker;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

import io.kay.internal.guard.Durations;

/**
 * Counts the broadcasts that have given their worker to others. A broadcast that has begun reaches all instances, so a
 * stop lets the workers run until each is in a turn again. Any thread.
 */
final class InterruptedPasses {

    private static final long PAUSE_NANOS = 100_000;

    // Both volatile: a pass counts itself before it reads the flag, and a stop sets the flag before it reads the count.
    private final AtomicInteger count = new AtomicInteger();
    private volatile boolean closed;

    /** Returns false if the pass must go on, as the workers are about to end. */
    boolean add() {
        count.incrementAndGet();
        if (closed) {
            remove();
            return false;
        }
        return true;
    }

    void remove() {
        count.decrementAndGet();
    }

    /** Takes no further passes, and waits for a while until all have gone on. */
    void close(Duration patience) {
        closed = true;
        long deadline = System.nanoTime() + Durations.nanos(patience);
        while (count.get() > 0 && deadline - System.nanoTime() > 0) {
            LockSupport.parkNanos(this, PAUSE_NANOS);
        }
    }
}
