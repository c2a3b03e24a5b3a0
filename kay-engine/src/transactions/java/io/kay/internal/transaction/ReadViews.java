package io.kay.internal.transaction;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.transaction.ReadView.Phase;

/** The read views that are open in one domain, by the numbers that their queries have in all domains. Any thread. */
public final class ReadViews {

    private final Map<Long, ReadView> open = new ConcurrentHashMap<>();
    /** Volatile: replaced under the lock, and read without it at each vote and decision. Never changed in place. */
    private volatile Set<Long> fixed = Set.of();

    /** Those that are held or released. Volatile: replaced at each change of their phases, and read for each block. */
    private volatile List<ReadView> begun = List.of();
    private final TimeSource time;

    ReadViews(TimeSource time) {
        this.time = time;
    }

    /** Returns false if the number has a view already. */
    public boolean open(long number, ReadView view) {
        return open.putIfAbsent(number, view) == null;
    }

    /** Null if it is not open. */
    public @Nullable ReadView find(long number) {
        return open.get(number);
    }

    /** From now on, the partitions of a view's type begin no work, until it is released or closed. */
    public synchronized void hold(long number) {
        ReadView view = open.get(number);
        if (view != null && view.phase == Phase.OPEN) {
            view.phase = Phase.HELD;
            begun = Stream.concat(begun.stream(), Stream.of(view)).toList();
        }
    }

    /** The partitions go on, and keep for a view what the rows were. */
    public void release(long number) {
        ReadView view;
        synchronized (this) {
            view = open.get(number);
            if (view == null || view.phase != Phase.HELD) {
                return;
            }
            view.phase = Phase.RELEASED;
            begun = new ArrayList<>(begun);
        }
        wake(view);
    }

    private void wake(ReadView view) {
        long now = time.nanoTime();
        view.type.mailboxes().forEach(partition -> partition.schedule(now));
    }

    /** It is another list after each change. */
    List<ReadView> begun() {
        return begun;
    }

    /** From now on, a view misses each transaction for which this domain votes or decides. Nothing unless it is open. */
    public void fix(long number) {
        if (!fixed.contains(number)) {
            synchronized (this) {
                if (open.containsKey(number)) {
                    fixed = union(fixed, Set.of(number));
                }
            }
        }
    }

    /** A view that misses a transaction must also miss those that get its locks next. */
    void fix(Set<Long> numbers) {
        if (!numbers.isEmpty()) {
            numbers.forEach(this::fix);
        }
    }

    public void close(long number) {
        ReadView view = remove(number);
        if (view != null && view.phase != Phase.OPEN) { // also so that idle partitions let go of their copies
            wake(view);
            view.closed.complete(true);
        }
    }

    private synchronized @Nullable ReadView remove(long number) {
        ReadView view = open.remove(number);
        if (view != null && view.phase != Phase.OPEN) {
            begun = begun.stream().filter(other -> !other.equals(view)).toList();
        }
        if (fixed.contains(number)) {
            Set<Long> others = new HashSet<>(fixed);
            others.remove(number);
            fixed = others.isEmpty() ? Set.of() : others;
        }
        return view;
    }

    /** The views that would miss a transaction which is decided now. */
    Set<Long> fixed() {
        return fixed;
    }

    /** All that are open. */
    Map<Long, ReadView> all() {
        return open;
    }

    static Set<Long> union(Set<Long> some, Set<Long> others) {
        if (some.isEmpty() || others.isEmpty()) {
            return some.isEmpty() ? others : some;
        }
        Set<Long> both = new HashSet<>(some);
        both.addAll(others);
        return both;
    }
}
