package io.kay.spring.boot.metrics;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.stream.DoubleStream;

import io.kay.inspect.Inspector;

/** The systems that share one set of meters: in a cluster, the domains that a machine runs. Any thread. */
final class MeteredSystems {

    private final Set<Inspector> systems = new LinkedHashSet<>();
    private final List<Total> totals = new ArrayList<>();

    synchronized void add(Inspector system) {
        systems.add(system);
    }

    synchronized void remove(Inspector system) {
        if (systems.remove(system)) {
            totals.forEach(total -> total.ofRemoved += total.count.applyAsLong(system));
        }
    }

    /** The figure of each system that has one; NaN means that it has none. */
    synchronized DoubleStream each(ToDoubleFunction<Inspector> figure) {
        return List.copyOf(systems).stream().mapToDouble(figure).filter(value -> !Double.isNaN(value));
    }

    synchronized Total total(ToLongFunction<Inspector> count) {
        Total total = new Total(count);
        totals.add(total);
        return total;
    }

    /** A sum that keeps the counts of removed systems: monitoring takes a counter that falls for a restart. */
    final class Total {

        private final ToLongFunction<Inspector> count;
        private long ofRemoved;

        private Total(ToLongFunction<Inspector> count) {
            this.count = count;
        }

        long get() {
            synchronized (MeteredSystems.this) {
                return ofRemoved + systems.stream().mapToLong(count).sum();
            }
        }
    }
}
