package io.kay.internal.door;

import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.LockSupport;

import io.kay.internal.lifecycle.Backoff;

/**
 * A lock held only while one message is written. A waiting thread spins, then parks briefly. A lock that
 * puts threads to sleep and wakes them would cost hundreds of times as much as the work it guards. Neither reentrant
 * nor fair.
 */
final class BriefLock {

    private static final int SPINS = 200;
    private static final long REST_NANOS = 50_000;
    private static final long FREE = 0;
    /** Where the owner is, with a cache line of padding on each side: it is written twice for each message. */
    private static final int OWNER = 8;

    /**
     * The id of the thread that holds the lock; a reference would cost the barriers of the garbage collector.
     * Acquired by compare-and-set and released with release semantics, so the next
     * holder sees everything done before.
     */
    private final AtomicLongArray owner = new AtomicLongArray(2 * OWNER);

    /**
     * Acquires the lock; waits while another thread holds it.
     *
     * @throws IllegalStateException if this thread holds it: a message would be written in the middle of another one
     */
    void lock() {
        Thread current = Thread.currentThread();
        if (!owner.compareAndSet(OWNER, FREE, current.threadId())) {
            await(current);
        }
    }

    /** Acquires the lock if it is free. */
    boolean tryLock() {
        return owner.getOpaque(OWNER) == FREE && owner.compareAndSet(OWNER, FREE, Thread.currentThread().threadId());
    }

    /** Releases the lock. Holder only. */
    void unlock() {
        owner.setRelease(OWNER, FREE);
    }

    private void await(Thread current) {
        if (owner.getOpaque(OWNER) == current.threadId()) {
            throw new IllegalStateException(current.getName() + " sends a message while it is writing another one:"
                    + " accessors of a message must not send");
        }
        Backoff waits = new Backoff(SPINS);
        while (!tryLock()) {
            if (!waits.await(false)) {
                LockSupport.parkNanos(this, REST_NANOS);
            }
        }
    }
}
