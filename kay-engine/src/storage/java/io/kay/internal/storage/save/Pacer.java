package io.kay.internal.storage.save;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * What the snapshots of all domains of a process share, as they share its cores and its disk: the queue in which they
 * follow each other, and the load that they must not disturb. Any thread.
 */
public final class Pacer {

    /** A snapshot that has made no step for so long goes to the end of the queue. */
    static final long HANGS_AFTER_NANOS = 10_000_000_000L;

    final LongSupplier clock;
    final LongConsumer sleep;
    private final List<Load> loads = new CopyOnWriteArrayList<>();
    /** Guarded by this object, as is the time at which the first one was last heard of. */
    private final Deque<Object> queue = new ArrayDeque<>();
    private long heardAt;

    /** Counts what a domain does: its calls of handlers, the bytes of its commits, and the commits that were slow. */
    record Load(LongSupplier calls, LongSupplier loggedBytes, LongSupplier slowCommits) {}

    public Pacer() {
        this(System::nanoTime, LockSupport::parkNanos);
    }

    Pacer(LongSupplier clock, LongConsumer sleep) {
        this.clock = clock;
        this.sleep = sleep;
    }

    void add(Load load) {
        loads.add(load);
    }

    void remove(Load load) {
        loads.remove(load);
    }

    /** The sum of one count over all domains. */
    long total(Function<Load, LongSupplier> count) {
        return loads.stream().map(count).mapToLong(LongSupplier::getAsLong).sum();
    }

    /** Puts a snapshot into the queue unless it is there, and returns whether it is the first. */
    synchronized boolean isFirst(Object snapshot) {
        long now = clock.getAsLong();
        if (!queue.contains(snapshot)) {
            queue.add(snapshot);
        }
        if (!snapshot.equals(queue.getFirst()) && now - heardAt > HANGS_AFTER_NANOS) {
            leave(queue.getFirst());
        }
        boolean first = snapshot.equals(queue.getFirst());
        heardAt = first ? now : heardAt;
        return first;
    }

    synchronized void leave(Object snapshot) {
        if (snapshot.equals(queue.peek())) {
            heardAt = clock.getAsLong();
        }
        queue.remove(snapshot);
    }
}
