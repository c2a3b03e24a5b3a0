package io.kay.gateway;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;

/** Counts the bytes that wait for all pages together. Any thread. */
final class QueueMemory {

    private final long limit;
    private final Runnable exceeded;
    private final LongConsumer charge;
    private final AtomicLong bytes = new AtomicLong();

    /**
     * The memory of all queues.
     *
     * @param exceeded makes room by closing a page; returns at once
     * @param charge tells the budget of all subscribers by how much the heap may have grown
     */
    QueueMemory(long limit, Runnable exceeded, LongConsumer charge) {
        this.limit = limit;
        this.exceeded = exceeded;
        this.charge = charge;
    }

    /** Bytes were added to a queue, whose lock the caller does not hold. */
    void add(long added) {
        if (bytes.addAndGet(added) > limit) {
            exceeded.run();
        }
        if (added > 0) { // a record may get a frame of its own, and a frame may be half empty
            charge.accept(2 * added + SendQueue.FRAME_OVERHEAD);
        }
    }

    /** Bytes left a queue. */
    void remove(long removed) {
        bytes.addAndGet(-removed);
    }

    /** Bytes that wait for all pages. */
    long bytes() {
        return bytes.get();
    }
}
