package io.kay.spring.boot.health;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

import io.kay.cluster.Cluster;
import io.kay.cluster.ClusterMachine;
import io.kay.cluster.ClusterTable;
import io.kay.link.LinkView;

/**
 * Tells the links that should be connected from those to machines that come or go. Such a machine reports its own
 * trouble, and must not raise an alarm on all others. Any thread.
 */
final class ExpectedLinks implements Cluster.Listener {

    /** A machine with voters is up before it is linked, and attempts to connect have pauses. */
    static final Duration GRACE = Duration.ofSeconds(2);

    private final LongSupplier nanoClock;
    /** Since when each machine is known to be up, by name. */
    private final Map<String, Long> up = new ConcurrentHashMap<>();

    ExpectedLinks(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    @Override
    public void changed(ClusterTable table) {
        up.keySet().removeIf(name -> !isUp(name, table));
        table.machines()
                .keySet()
                .stream()
                .filter(name -> isUp(name, table))
                .forEach(name -> up.putIfAbsent(name, nanoClock.getAsLong()));
    }

    List<LinkView> among(List<LinkView> links, ClusterTable table) {
        long now = nanoClock.getAsLong();
        return links.stream()
                .filter(link -> isUp(link.machine(), table)
                        && now - up.getOrDefault(link.machine(), now) >= GRACE.toNanos())
                .toList();
    }

    private static boolean isUp(String name, ClusterTable table) {
        ClusterMachine machine = table.machines().get(name);
        return machine != null && machine.state() == ClusterMachine.State.UP;
    }
}
