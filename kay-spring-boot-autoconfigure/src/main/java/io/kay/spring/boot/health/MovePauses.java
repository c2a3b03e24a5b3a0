package io.kay.spring.boot.health;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

import io.kay.cluster.Cluster;
import io.kay.cluster.ClusterDomain;
import io.kay.cluster.ClusterTable;

/**
 * Tells the short pause of an orderly move from a domain that is stuck. Messages wait out that pause, so it must not
 * raise an alarm on all machines. Any thread.
 */
final class MovePauses implements Cluster.Listener {

    /** Well below the default timeout of a question. */
    static final Duration GRACE = Duration.ofSeconds(2);

    private final LongSupplier nanoClock;
    /** Since when each domain has not run, by number. A further attempt gets no new grace. */
    private final Map<Integer, Long> stopped = new ConcurrentHashMap<>();

    MovePauses(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    @Override
    public void changed(ClusterTable table) {
        for (ClusterDomain domain : table.domains().values()) {
            if (domain.isRunning()) {
                stopped.remove(domain.number());
            } else {
                stopped.putIfAbsent(domain.number(), nanoClock.getAsLong());
            }
        }
    }

    /** Whether the domain was saved a moment ago, and may soon resume. A pod lets one wait only if nobody took it. */
    boolean isBrief(ClusterDomain domain, ClusterTable table) {
        long now = nanoClock.getAsLong();
        boolean orderly = domain.state() == ClusterDomain.State.RESTORING
                || (domain.state() == ClusterDomain.State.SAVED && !table.hasFronts());
        return orderly // the listener may not have heard of it yet
                && now - stopped.computeIfAbsent(domain.number(), _ -> now) < GRACE.toNanos();
    }
}
