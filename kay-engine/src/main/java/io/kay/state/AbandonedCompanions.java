package io.kay.state;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Queue;

import org.jspecify.annotations.Nullable;

/**
 * The companions that instances have given up, until they are closed. A rollback can bring one back, so none is closed
 * while a {@link StateBefore} retains it. Objects are compared by identity. One thread at a time.
 */
final class AbandonedCompanions {

    private final Queue<AutoCloseable> queue = new ArrayDeque<>();
    /** How often each is still to be closed. Entries of the queue beyond that were reclaimed. */
    private final IdentityHashMap<Object, Integer> due = new IdentityHashMap<>();
    /** By how many states each is retained. */
    private final IdentityHashMap<Object, Integer> retained = new IdentityHashMap<>();
    /** Those that were retained when their turn came. */
    private final List<AutoCloseable> postponed = new ArrayList<>();

    /** Its close method is user code: it runs when the turn is over, not while an instance is half removed. */
    void add(@Nullable Object companion) {
        if (companion instanceof AutoCloseable closeable) {
            increment(due, closeable);
            queue.add(closeable);
        }
    }

    /** A companion belongs to an instance again, so it stays open. */
    void reclaim(Object companion) {
        due.remove(companion);
    }

    /** Keeps a companion open until it is {@linkplain #release released}, even if it is given up. */
    void retain(Object companion) {
        increment(retained, companion);
    }

    void release(Object companion) {
        decrement(retained, companion);
        requeue();
    }

    private void requeue() {
        postponed.forEach(queue::add);
        postponed.clear();
    }

    /** Whether {@link #poll} certainly returns null. */
    boolean isEmpty() {
        return queue.isEmpty();
    }

    /** Takes a companion for the caller to close; null if there is none. */
    @Nullable
    AutoCloseable poll() {
        AutoCloseable next;
        while ((next = queue.poll()) != null) {
            if (retained.get(next) != null) {
                postponed.add(next);
            } else if (decrement(due, next)) {
                return next;
            }
        }
        return null;
    }

    /** Takes all for the caller to close, as nothing will be rolled back any longer. */
    List<AutoCloseable> takeAll() {
        retained.clear();
        requeue();
        List<AutoCloseable> all = new ArrayList<>();
        for (AutoCloseable next = poll(); next != null; next = poll()) {
            all.add(next);
        }
        return all;
    }

    private static void increment(IdentityHashMap<Object, Integer> counts, Object companion) {
        Integer count = counts.get(companion);
        counts.put(companion, count == null ? 1 : count + 1);
    }

    /** Returns whether the count was above zero. */
    private static boolean decrement(IdentityHashMap<Object, Integer> counts, Object companion) {
        Integer count = counts.remove(companion);
        if (count != null && count > 1) {
            counts.put(companion, count - 1);
        }
        return count != null;
    }
}
