package io.kay.internal.door;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;

/**
 * The limit that all queues in one kind of memory have in common: outside the heap, or on it. It keeps no sum, so a
 * queue counts its bytes as suits it best, and they are added up only for a queue that is beyond its share. Any thread.
 *
 * <p>Half of the total goes to whichever queue comes first. The other half is divided into shares, so a flooded queue
 * leaves room for all others, and the total holds although each queue is checked alone.
 */
public final class QueueLimit {

    /** Each kind of queue has 1/8 of the total for its shares, so there may be four kinds. */
    private static final int SHARED_PART = 8;

    private final long total;
    private final List<LongSupplier> queues = new CopyOnWriteArrayList<>();
    private final LongSupplier elsewhere;

    /**
     * A limit of so many bytes.
     *
     * @param elsewhere gives the bytes of other systems that count against it
     */
    QueueLimit(long total, LongSupplier elsewhere) {
        this.total = total;
        this.elsewhere = elsewhere;
    }

    /** Charges the bytes of some queues from now on. Any thread may ask for them, also a worker or one with a lock. */
    public void count(LongSupplier bytes) {
        queues.add(bytes);
    }

    /** The bytes that each of so many queues of one kind may hold, whatever all others hold. */
    public long share(int siblings) {
        return total / SHARED_PART / Math.max(1, siblings);
    }

    /** Whether a queue that holds some bytes may take new work. It is one of so many of its kind. */
    public boolean hasRoom(long held, int siblings) {
        return held < share(siblings) || isHalfFree();
    }

    /** Whether a queue may grow beyond its share. */
    boolean isHalfFree() {
        return bytes() < total / 2;
    }

    /** Whether so many bytes leave only what the shares of other queues need. */
    boolean isNearlyFull(long bytes) {
        return bytes >= total / 4 * 3;
    }

    /** Why a queue may not grow beyond its share, for error messages. */
    String whyFull() {
        return "and all queues together hold " + bytes() + "; one may grow beyond its share only while they hold less"
                + " than half of their total limit, " + total;
    }

    /** What all queues hold. */
    public long bytes() {
        return ownBytes() + elsewhere.getAsLong();
    }

    /** What the queues of this system hold. */
    long ownBytes() {
        long bytes = 0;
        for (LongSupplier queue : queues) {
            bytes += queue.getAsLong();
        }
        return bytes;
    }

    /** The limit in bytes. */
    public long total() {
        return total;
    }
}
