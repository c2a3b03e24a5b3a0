package io.kay.internal.row;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;

import org.jspecify.annotations.Nullable;

/**
 * The companions that instances have given up, until they are closed. A rollback can bring one back, so none is closed
 * while a {@link StateBefore} of its instance retains it. One thread at a time.
 */
final class AbandonedCompanions {

    private final Queue<Owned> queue = new ArrayDeque<>();
    /** How often each is still to be closed. Entries of the queue beyond that were reclaimed. */
    private final Map<Owned, Integer> due = new HashMap<>();
    /** By how many states each is retained. */
    private final Map<Owned, Integer> retained = new HashMap<>();
    /** Those that were retained when their turn came. */
    private final List<Owned> postponed = new ArrayList<>();

    /** An object as the companion of one instance. Comparing it runs no user code. */
    private record Owned(long instance, Object companion) {

        @Override
        @SuppressWarnings("ReferenceEquality") // an equal object may be another socket
        public boolean equals(@Nullable Object other) {
            return other instanceof Owned owned && instance == owned.instance && companion == owned.companion;
        }

        @Override
        public int hashCode() {
            return Long.hashCode(instance) ^ System.identityHashCode(companion);
        }
    }

    /** Its close method is user code: it runs when the turn is over, not while an instance is half removed. */
    void add(long instance, @Nullable Object companion) {
        if (companion instanceof AutoCloseable) {
            Owned owned = new Owned(instance, companion);
            increment(due, owned);
            queue.add(owned);
        }
    }

    /** An instance has a companion, so it stays open even if that instance has given it up before. */
    void reclaim(long instance, Object companion) {
        if (!due.isEmpty()) {
            due.remove(new Owned(instance, companion));
        }
    }

    /** Keeps a companion open until it is {@linkplain #release released}, even if it is given up. */
    void retain(long instance, Object companion) {
        increment(retained, new Owned(instance, companion));
    }

    void release(long instance, Object companion) {
        decrement(retained, new Owned(instance, companion));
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
        Owned next;
        while ((next = queue.poll()) != null) {
            if (retained.get(next) != null) {
                postponed.add(next);
            } else if (decrement(due, next)) {
                return (AutoCloseable) next.companion;
            }
        }
        if (StateInvariants.areChecked()) {
            StateInvariants.require(due.size() <= postponed.size(), "each abandoned companion waits for its turn");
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

    private static void increment(Map<Owned, Integer> counts, Owned owned) {
        counts.put(owned, counts.getOrDefault(owned, 0) + 1);
    }

    /** Returns whether the count was above zero. */
    private static boolean decrement(Map<Owned, Integer> counts, Owned owned) {
        Integer count = counts.remove(owned);
        if (count != null && count > 1) {
            counts.put(owned, count - 1);
        }
        return count != null;
    }
}
