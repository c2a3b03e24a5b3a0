package io.kay.internal.transaction;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;

/** The read views that are open in one domain, by the numbers that their queries have in all domains. Any thread. */
public final class ReadViews {

    private final Map<Long, ReadView> open = new ConcurrentHashMap<>();
    /** Volatile: replaced under the lock, and read without it at each vote and decision. Never changed in place. */
    private volatile Set<Long> fixed = Set.of();

    ReadViews() {}

    /** Returns false if the number has a view already. */
    public boolean open(long number, ReadView view) {
        return open.putIfAbsent(number, view) == null;
    }

    /** Null if it is not open. */
    public @Nullable ReadView find(long number) {
        return open.get(number);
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

    public synchronized void close(long number) {
        open.remove(number);
        if (fixed.contains(number)) {
            Set<Long> others = new HashSet<>(fixed);
            others.remove(number);
            fixed = others.isEmpty() ? Set.of() : others;
        }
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
