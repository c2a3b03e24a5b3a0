package io.kay.internal.route;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

import io.kay.Id;

/**
 * When the handlers of one partition have last sent to each other partition, and to each type in another domain. Their
 * calls must not overtake these messages. Times are {@linkplain io.kay.internal.lifecycle.TimeSource#sequence() sequence
 * numbers}. Nothing is recorded for a partition that makes no calls. Owner only, unless a method says otherwise.
 */
public final class RecentSends {

    private static final long[] NONE = {};

    /** Not volatile: another thread that sees it late only leaves out a hint. */
    private long[] byPartition = NONE;
    private final Map<Integer, Long> byDomainAndType = new HashMap<>(0);
    /** What was sent before this is not known, also by an earlier process. So it counts as sent then. */
    private long since;

    RecentSends() {}

    /** Any thread. */
    public boolean areRecorded() {
        return byPartition.length > 0;
    }

    /** Begins to record, unless it has begun. */
    public void record(int partitions, long now) {
        if (!areRecorded()) {
            since = now;
            byPartition = new long[partitions];
            Arrays.fill(byPartition, now);
        }
    }

    /** A partition is named by its lane for user messages. */
    public void add(int partition, long now) {
        byPartition[partition] = now;
    }

    public void add(int domain, int type, long now) {
        byDomainAndType.put(name(domain, type), now);
    }

    public long lastTo(int partition) {
        return byPartition[partition];
    }

    public long lastTo(int domain, int type) {
        return byDomainAndType.getOrDefault(name(domain, type), since);
    }

    private static int name(int domain, int type) {
        return domain * (Id.MAX_TYPE + 1) + type;
    }
}
