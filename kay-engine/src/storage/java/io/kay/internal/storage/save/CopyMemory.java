package io.kay.internal.storage.save;

import java.lang.foreign.MemorySegment;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

import io.kay.internal.guard.Durations;
import io.kay.internal.memory.ChunkStorage;

/**
 * The memory of the copies that a snapshot makes. When the system may take no more, an owner waits until an earlier copy
 * has been written: a snapshot of a nearly full system slows its handlers down instead of failing. Any thread.
 */
final class CopyMemory {

    private static final long HEAP_BYTES = 8 << 20;
    /** Nothing signals that another domain of the machine has released a copy. */
    private static final long POLL_NANOS = 10_000_000;

    private final ChunkStorage storage;
    private final long patienceNanos;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition released = lock.newCondition();
    /** Number of copies that still take memory. */
    private int copies;
    /** A copy may lie on the heap while this is positive. */
    private long heapLeft;
    /** The owners that wait for memory. */
    private final AtomicInteger waiting = new AtomicInteger();

    /**
     * Memory for the copies of one snapshot.
     *
     * @param patience how long a copy waits for an earlier one
     */
    CopyMemory(ChunkStorage storage, Duration patience) {
        this.storage = storage;
        this.patienceNanos = Durations.nanos(patience);
    }

    /** Lets a few copies lie on the heap when the limit is reached. Before the cut. */
    void allowHeap() {
        heapLeft = HEAP_BYTES;
    }

    /**
     * Memory for one more copy.
     *
     * @param wanted whether the snapshot is still in progress; after a change, {@link #wake} must be called
     * @throws OutOfMemoryError if there is none, and no earlier copy gives its memory back in time
     */
    MemorySegment take(long bytes, BooleanSupplier wanted) {
        lock.lock();
        try {
            long left = patienceNanos;
            while (true) {
                try {
                    MemorySegment copy = storage.allocateCopy(bytes);
                    copies++;
                    return copy;
                } catch (OutOfMemoryError e) {
                    if (heapLeft > 0) {
                        return onHeap(bytes);
                    }
                    if ((copies == 0 && !storage.sharesWithCopies()) || left <= 0 || !wanted.getAsBoolean()) {
                        throw e;
                    }
                    long pause = storage.sharesWithCopies() ? Math.min(left, POLL_NANOS) : left;
                    waiting.incrementAndGet();
                    try {
                        left -= pause - released.awaitNanos(pause);
                    } finally {
                        waiting.decrementAndGet();
                    }
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new OutOfMemoryError("Interrupted while waiting for memory for a copy of " + bytes + " bytes");
        } finally {
            lock.unlock();
        }
    }

    /** Whether an owner waits for memory. */
    boolean isAwaited() {
        return waiting.get() > 0;
    }

    private MemorySegment onHeap(long bytes) {
        MemorySegment copy = MemorySegment.ofArray(new byte[Math.toIntExact(bytes)]);
        heapLeft -= bytes;
        copies++;
        return copy;
    }

    /** Takes back the memory of a copy. */
    void release(MemorySegment copy) {
        if (copy.isNative()) {
            storage.releaseCopy(copy);
        }
        lock.lock();
        try {
            copies--;
            heapLeft += copy.isNative() ? 0 : copy.byteSize();
            released.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Has all who wait see whether the snapshot is still in progress. */
    void wake() {
        lock.lock();
        try {
            released.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
