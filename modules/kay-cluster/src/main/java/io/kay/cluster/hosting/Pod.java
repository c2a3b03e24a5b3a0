package io.kay.cluster.hosting;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

import io.kay.cluster.ClusterDomain;
import io.kay.cluster.ClusterEntry;
import io.kay.cluster.ClusterEntry.Leave;
import io.kay.cluster.ClusterEntry.Up;
import io.kay.cluster.ClusterException;
import io.kay.cluster.ClusterMachine;
import io.kay.cluster.ClusterSettings;
import io.kay.cluster.ClusterTable;
import io.kay.cluster.PodEntry.DeadLinks;
import io.kay.cluster.PodEntry.Enter;
import io.kay.cluster.hosting.LocalDomain.Goal;
import io.kay.cluster.hosting.LocalDomain.Step;
import io.kay.internal.guard.Durations;
import io.kay.internal.lifecycle.Pauses;

/**
 * The decisions of one start of a pod. It has no thread and no clock, and never waits. One thread at a time, unless a
 * method says otherwise.
 *
 * <p>A pod that finds itself removed drops its domains and enters again. It is up only once it has links to all active
 * pods, so one that stays cut off disturbs nobody a second time.
 */
public final class Pod {

    private static final long SECOND = 1_000_000_000;

    /** The longest pause before declined domains are tried again, if one of them runs nowhere. */
    private static final long URGENT_BACKOFF = 16 * SECOND;
    private static final Pauses PAUSES = Pauses.doubling(Duration.ofSeconds(1), Duration.ofMinutes(10));

    private final ClusterSettings settings;
    private final Enter entry;
    private final String name;
    private final PodRuntime runtime;
    private final PodMemory memory;
    private final PendingEntries entries;
    private final Map<Integer, PodDomain> domains = new TreeMap<>();

    /** Since when each active pod has had no link. */
    private final Map<String, Long> unlinked = new TreeMap<>();
    private long backoff = SECOND;
    private long fitAt;
    private boolean retrying;

    // Volatile: written by any thread, read by the steps.
    private volatile boolean started;
    private volatile boolean leaving;
    private volatile boolean stopping;
    private volatile String isolation = "";

    /** A pod that the table has admitted by this entry. */
    public Pod(ClusterSettings settings, Enter entry, PodRuntime runtime,
            Function<ClusterEntry, CompletableFuture<String>> propose) {
        this.settings = settings;
        this.entry = entry;
        this.name = entry.machine();
        this.runtime = runtime;
        this.memory = new PodMemory(name, runtime);
        this.entries = new PendingEntries(propose);
    }

    /** Lets handlers run. Any thread. */
    public void start() {
        started = true;
    }

    /** Hands the domains over, and stops those that no other pod can take. Any thread. */
    public void leave() {
        leaving = true;
    }

    /** Leaves without waiting for other pods. Any thread. */
    public void stop() {
        leaving = true;
        stopping = true;
    }

    /** Ends the domains for good, as this pod cannot follow the cluster any longer. Any thread. */
    public void isolate(String reason) {
        isolation = reason;
    }

    /**
     * Does what the newest table asks.
     *
     * @param linked the pods to which this one has a link now
     * @return whether another step is due at once
     */
    public boolean step(ClusterTable table, Set<String> linked, long now) {
        ClusterMachine self = self(table).orElse(null);
        boolean changed = false;
        for (ClusterDomain domain : table.living()) {
            changed |=
                    domains.computeIfAbsent(domain.number(), key -> new PodDomain(key, name, runtime, memory, entries))
                            .step(new Step(table, domain, self == null ? Goal.ISOLATE : goal(domain, table), now));
        }
        if (self != null) {
            watchLinks(self, table, linked, now);
            announce(self, table, now);
            memory.relief(table).ifPresent(move -> entries.want(move, now));
        } else if (!leaving && isolation.isEmpty()) {
            unlinked.clear();
            entries.want(entry.returning(), now);
        }
        entries.endStep();
        return changed;
    }

    private Goal goal(ClusterDomain domain, ClusterTable table) {
        if (!leaving) {
            return started ? Goal.RUN : Goal.PREPARE;
        }
        boolean handsOver = started && !stopping && domain.isRunning() && domain.owner().equals(name)
                && table.machines()
                        .keySet()
                        .stream()
                        .anyMatch(other -> !other.equals(name) && table.isFit(other, domain));
        return handsOver ? Goal.RUN : Goal.STOP;
    }

    private void watchLinks(ClusterMachine self, ClusterTable table, Set<String> linked, long now) {
        List<String> missing = table.machines()
                .values()
                .stream()
                .filter(other -> !other.equals(self) && table.isActive(other) && !linked.contains(other.name()))
                .map(ClusterMachine::name)
                .toList();
        unlinked.keySet().retainAll(missing);
        List<String> dead = missing.stream()
                .filter(other -> now - unlinked.computeIfAbsent(other, _ -> now)
                        >= Durations.nanos(settings.detection()))
                .toList();
        if (!dead.equals(table.pods().deadLinksOf(name))) {
            entries.want(new DeadLinks(name, entry.incarnation(), dead), now);
        }
    }

    private void announce(ClusterMachine self, ClusterTable table, long now) {
        if (self.state() == ClusterMachine.State.LEAVING) {
            return;
        }
        boolean retries = isRetryDue(self, table, now);
        if (leaving) {
            entries.want(new Leave(name, entry.incarnation()), now);
        } else if (self.state() == ClusterMachine.State.UP ? retries : started && isLinked() && !isStarting()) {
            entries.want(new Up(name, entry.incarnation()), now);
        }
    }

    private boolean isRetryDue(ClusterMachine self, ClusterTable table, long now) {
        if (memory.hasRoomAgain(self, table, now)) {
            return true;
        }
        if (memory.explainsAll(self.unfit())) {
            backoff = retrying ? PAUSES.next(backoff) : failure().isEmpty() ? SECOND : backoff;
            fitAt = now;
        }
        boolean urgent = table.living().stream().anyMatch(ClusterDomain::isVacant);
        retrying = now - fitAt >= (urgent ? Math.min(backoff, URGENT_BACKOFF) : backoff);
        return retrying;
    }

    /** This pod in a table. Any thread. */
    Optional<ClusterMachine> self(ClusterTable table) {
        return table.machine(name, entry.incarnation()).filter(_ -> isolation.isEmpty());
    }

    /** Whether it had links to all active pods at the last step. */
    boolean isLinked() {
        return unlinked.isEmpty();
    }

    boolean isStarting() {
        return domains.values().stream().anyMatch(PodDomain::isStarting);
    }

    /** Why it could not take a domain, or cannot follow the cluster. */
    Optional<Throwable> failure() {
        return !isolation.isEmpty() ? Optional.of(new ClusterException(isolation))
                : domains.values().stream().flatMap(domain -> domain.failure().stream()).findFirst();
    }

    /** Whether it leaves, and all its systems have ended. */
    public boolean hasStopped() {
        return leaving && domains.values().stream().allMatch(PodDomain::hasStopped);
    }

    /** Whether the table knows that too, so that the pod may have itself removed. */
    public boolean hasLeft(ClusterTable table) {
        return hasStopped() && self(table).filter(table::isActive).isEmpty();
    }

    /** As {@link io.kay.cluster.ClusteredSystem#whyNotServing}. Any thread. */
    public Optional<String> whyNotServing(ClusterTable table) {
        if (!isolation.isEmpty()) {
            return Optional.of(isolation);
        }
        if (leaving) {
            return Optional.of(name + " is leaving the cluster, or has left it");
        }
        if (!started) {
            return Optional.of(name + " has not started yet");
        }
        return self(table).filter(self -> self.state() != ClusterMachine.State.JOINING).isPresent() ? Optional.empty()
                : Optional.of(name + " joins the cluster, and serves once it reaches the database and all machines");
    }
}
