package io.kay.internal.guard;

import java.util.HashMap;
import java.util.Map;

/** Allows each key a number of events in a period. Times are in nanoseconds. Any thread. */
public final class Quota<K> {

    private final int most;
    private final long period;
    /** The events of this period. */
    private final Map<K, Integer> counts = new HashMap<>();
    private long began;

    public Quota(int most, long period, long now) {
        this.most = most;
        this.period = period;
        this.began = now;
    }

    /** Counts an event, and tells whether it is allowed. */
    public synchronized boolean enter(K key, long now) {
        if (now - began >= period) {
            counts.clear();
            began = now;
        }
        return counts.merge(key, 1, Integer::sum) <= most;
    }
}
