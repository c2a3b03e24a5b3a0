package io.kay.internal.sample;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the instances that get the most calls, in bounded memory. Any thread.
 *
 * <p>This is Space-Saving (Metwally, Agrawal and El Abbadi, 2005), except that a full table drops its lower half at once
 * instead of one entry for each newcomer, so it needs no order. An instance has had at least the calls that were counted
 * since it entered, and before that at most as many as any that was dropped until then. Each dropping raises that bound
 * at the expense of half the table, so it stays within {@code 2 / CAPACITY} of all calls.
 */
public final class HeavyHitters {

    static final int CAPACITY = 256;
    private static final int STANDARD_DEVIATIONS = 3;

    private final Map<Long, Counter> counters = new HashMap<>();
    /** The most calls that an instance without a counter may have had. */
    private long dropped;
    private long total;
    private int maxWeight = 1;

    private static final class Counter {

        long calls;
        /** The most calls that it may have had besides. */
        long missed;

        Counter(long missed) {
            this.missed = missed;
        }

        long atMost() {
            return calls + missed;
        }
    }

    /** Adds a call that was sampled with the probability {@code 1 / weight}. */
    public synchronized void add(long id, int weight) {
        if (counters.size() == CAPACITY && !counters.containsKey(id)) {
            dropped = counters.values().stream().mapToLong(Counter::atMost).sorted().toArray()[CAPACITY / 2];
            counters.values().removeIf(counter -> counter.atMost() <= dropped);
        }
        counters.computeIfAbsent(id, _ -> new Counter(dropped)).calls += weight;
        total += weight;
        maxWeight = Math.max(maxWeight, weight);
    }

    /** The instances with the most calls in some sketches together. */
    public static Ranking top(List<HeavyHitters> sketches, int limit) {
        HeavyHitters sum = new HeavyHitters();
        sketches.forEach(sketch -> sketch.addTo(sum));
        return Ranking.of(sum.total, 0, limit, sum.counters.entrySet().stream().map(each -> {
            long missed = sum.dropped + each.getValue().missed;
            long calls = each.getValue().calls;
            return new Ranking.Entry(each.getKey(), calls, missed + sum.margin(calls + missed), 0, null);
        }));
    }

    /** In the sum, {@code missed} is relative to {@code dropped}, which also covers sketches that lack the instance. */
    private synchronized void addTo(HeavyHitters sum) {
        counters.forEach((id, counter) -> {
            Counter summed = sum.counters.computeIfAbsent(id, _ -> new Counter(0));
            summed.calls += counter.calls;
            summed.missed += counter.missed - dropped;
        });
        sum.dropped += dropped;
        sum.total += total;
        sum.maxWeight = Math.max(sum.maxWeight, maxWeight);
    }

    /**
     * How far sampling may have moved an estimate: the wider side of a score interval. Each call adds a variance of its
     * weight less one, so the margin is 0 if none was left out.
     */
    private long margin(long estimate) {
        double half = STANDARD_DEVIATIONS * STANDARD_DEVIATIONS * (maxWeight - 1) / 2.0;
        return (long) Math.ceil(half + Math.sqrt(half * half + 2 * half * estimate));
    }
}
