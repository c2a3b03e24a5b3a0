package io.kay.cluster.hosting;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

import io.kay.SnapshotException;
import io.kay.cluster.Cluster;
import io.kay.cluster.ClusterTable;
import io.kay.cluster.table.FrontLease;
import io.kay.cluster.transport.Links;
import io.kay.engine.Front;
import io.kay.internal.link.stream.Machine;
import io.kay.remote.DomainStore;

/**
 * What a pod does without its database: its front refuses calls, and it finds out whether the others fare better. If
 * they may, it stops serving, so that they get its traffic. If none does, it serves on: its errors tell callers more
 * than a load balancer without pods would.
 *
 * <p>The table cannot say which it is, as it lies in the database. So the links do. One thread at a time, unless a
 * method says otherwise.
 */
final class DatabaseWatch {

    /** Has no request. The response has one byte if the pod reaches the database, else none. */
    private static final String SERVICE = "kay.reaches-database";
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(2);
    private static final long ASK_EVERY = 500_000_000;

    /** Pods notice an outage of all, and its end, at different times. So a sign must last this long. */
    private static final long CONFIRMATION = 2_000_000_000;

    /** A pod that reaches the database again has yet to read that it was removed. */
    private static final long CATCHING_UP = 500_000_000;

    private final String name;
    private final Cluster cluster;
    private final DomainStore store;
    private final Links links;
    private final Front front;

    /** The pods that have said that they reach the database. The threads of calls change it. */
    private final Set<String> reaching = ConcurrentHashMap.newKeySet();

    /** The pods in the table, and those of them to which there has been a link. */
    private final Map<String, Machine> known = new HashMap<>();
    private final Set<String> met = new HashSet<>();
    private long followed = -1;

    private long strangers;
    private long askedAt = System.nanoTime();
    private long withoutSignAt = askedAt;
    private long withoutDatabaseAt = askedAt;

    /** Volatile: written by the steps, read by any thread. */
    private volatile String cutOff = "";

    DatabaseWatch(String name, Cluster cluster, DomainStore store, Links links, Front front) {
        this.name = name;
        this.cluster = cluster;
        this.store = store;
        this.links = links;
        this.front = front;
        front.explainDelaysBy(() -> failure(store, cluster));
        front.endpoint()
                .calls()
                .serve(SERVICE,
                        _ -> CompletableFuture.completedFuture(new byte[failure(store, cluster).isEmpty() ? 1 : 0]));
    }

    /** Missing heartbeats show a silent database before a statement times out. Any thread. */
    private static Optional<SnapshotException> failure(DomainStore store, Cluster cluster) {
        return store.failure()
                .or(() -> cluster.leader().isPresent() ? Optional.empty()
                        : Optional.of(new SnapshotException(cluster.obstacle().isEmpty()
                                ? "The database does not answer. Check it, and the way to it"
                                : cluster.obstacle())));
    }

    /** @param linked the pods to which this one has a link now */
    void step(ClusterTable table, Set<String> linked, long now) {
        tellRemoved(table, linked);
        Optional<SnapshotException> outage = store.outage();
        outage.ifPresentOrElse(front::refuse, front::admitAgain);
        if (outage.isEmpty() && cluster.leader().isPresent()) {
            reaching.clear();
            strangers = links.strangers();
            withoutSignAt = now;
            if (now - withoutDatabaseAt >= CATCHING_UP) {
                cutOff = "";
            }
            return;
        }
        withoutDatabaseAt = now;
        if (now - askedAt >= ASK_EVERY) {
            askedAt = now;
            table.pods().fronts().values().stream().filter(this::isOfAnother).forEach(this::ask);
        }
        Optional<String> sign = signOfOthers(table, linked);
        if (sign.isEmpty()) {
            withoutSignAt = now;
            cutOff = "";
        } else if (now - withoutSignAt >= CONFIRMATION) {
            cutOff = name + " does not reach the database, " + sign.get()
                    + failure(store, cluster).map(failure -> ". " + failure.getMessage()).orElse("");
        }
    }

    private boolean isOfAnother(FrontLease lease) {
        return lease.isHeld() && !lease.machine().equals(name);
    }

    /** A version without the service gives no sign, until it removes this pod and so ends the link. */
    private void ask(FrontLease other) {
        var _ = front.endpoint()
                .calls()
                .call(other.number(), SERVICE, new byte[0], CALL_TIMEOUT)
                .handle((response, failure) -> (failure == null && response.length > 0) ? reaching.add(other.machine())
                        : reaching.remove(other.machine()));
    }

    private Optional<String> signOfOthers(ClusterTable table, Set<String> linked) {
        return reaching.stream()
                .findFirst()
                .map(other -> "but " + other + " does")
                .or(() -> table.machines()
                        .values()
                        .stream()
                        .filter(other -> !other.name().equals(name) && table.isActive(other)
                                && !linked.contains(other.name()))
                        .findFirst()
                        .map(other -> "nor " + other.name() + ", which may have taken over"))
                .or(() -> links.strangers() == strangers ? Optional.empty()
                        : Optional.of("but a pod that has joined since does"));
    }

    /** A pod that has lost the database before this one joined would else never learn that others exist. */
    private void tellRemoved(ClusterTable table, Set<String> linked) {
        met.addAll(linked);
        if (table.version() == followed) {
            return;
        }
        followed = table.version();
        Map<String, Machine> present = new HashMap<>();
        table.topology().machines().forEach(machine -> present.put(machine.name(), machine));
        present.remove(name);
        known.forEach((other, machine) -> {
            if (!machine.equals(present.get(other)) && !met.remove(other) && !present.containsKey(other)) {
                links.knock(machine);
            }
        });
        known.clear();
        known.putAll(present);
    }

    /** As {@link io.kay.cluster.ClusteredSystem#whyNotServing}. Any thread. */
    Optional<String> whyNotServing() {
        return Optional.of(cutOff).filter(reason -> !reason.isEmpty());
    }
}
