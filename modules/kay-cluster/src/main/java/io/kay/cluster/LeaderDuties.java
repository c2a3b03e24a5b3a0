package io.kay.cluster;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import io.kay.cluster.ClusterEntry.BeginSnapshot;
import io.kay.cluster.ClusterEntry.Move;
import io.kay.cluster.ClusterEntry.Restore;
import io.kay.cluster.Consensus.Peer;
import io.kay.internal.guard.Durations;

/** What the leader of a cluster proposes by itself. One thread; the caller gives the time. */
final class LeaderDuties {

    private final ClusterSettings settings;
    /** When each unreachable machine was first missed, in nanoseconds. */
    private final Map<Peer, Long> missed = new HashMap<>();
    private boolean leading;
    /** After a restart of all machines, the numbers of the domains whose machines are not back yet. */
    private final Set<Integer> awaited = new HashSet<>();
    /** Until then, in nanoseconds, these domains wait for their own machines. */
    private long patientUntil;
    /** Since then, in nanoseconds, this leader has seen no snapshot under way. */
    private long lastSnapshot;

    /** What pods have reported, and since when in nanoseconds. */
    private Map<String, List<String>> deadLinks = Map.of();
    private long deadSince;

    LeaderDuties(ClusterSettings settings) {
        this.settings = settings;
    }

    /** Another machine leads. A later term begins anew. */
    void rest() {
        leading = false;
        missed.clear();
        awaited.clear();
        deadLinks = Map.of();
    }

    List<ClusterEntry> due(ClusterTable table, Set<Peer> reachable, long now) {
        if (table.hasFronts()) {
            return dueForPods(table, reachable, now);
        }
        if (!leading) {
            leading = true;
            lastSnapshot = now;
            patientUntil = now + Durations.nanos(settings.joinTimeout());
            if (isRestarted(table, reachable)) {
                awaited.addAll(table.domains().keySet());
            }
        }
        for (ClusterDomain domain : table.domains().values()) {
            if (now - patientUntil >= 0 || isBack(domain.home(), table, reachable)
                    || isBack(domain.owner(), table, reachable)) {
                awaited.remove(domain.number());
            }
        }
        List<ClusterEntry> due = new ArrayList<>(removals(table, reachable, now));
        if (due.isEmpty()) {
            due.addAll(returns(table));
        }
        if (due.isEmpty()) {
            due.addAll(Placement.drains(table));
        }
        if (due.isEmpty() && settings.failover()) {
            due.addAll(Placement.changes(table));
            due.removeIf(entry -> entry instanceof Restore restore && awaited.contains(restore.domain()));
        }
        if (due.isEmpty() && missed.isEmpty()) {
            snapshot(table, now).ifPresent(due::add);
        }
        return due;
    }

    /**
     * Gives machines their own domains back. That waits for no other move or failover: until then a machine cannot finish
     * its start, and so cannot take another domain either.
     */
    private static List<Move> returns(ClusterTable table) {
        return table.living()
                .stream()
                .filter(domain -> domain.state() == ClusterDomain.State.RUNNING && !domain.owner().equals(domain.home())
                        && table.isFit(domain.home(), domain)
                        && table.ownDomain(domain.home()).equals(Optional.of(domain)))
                .map(domain -> new Move(domain.number(), domain.epoch(), domain.home(), false))
                .toList();
    }

    private List<ClusterEntry> dueForPods(ClusterTable table, Set<Peer> reachable, long now) {
        List<ClusterEntry> removals = removals(table, reachable, now);
        if (!removals.isEmpty()) {
            return removals;
        }
        if (!deadLinks.equals(table.pods().deadLinks())) {
            deadLinks = table.pods().deadLinks();
            deadSince = now;
        }
        PodPlacement placement = new PodPlacement(table, pod -> reachable.contains(peer(pod)));
        // The first report does not tell which of its two ends is cut off, so the others get time for theirs.
        return placement.mostCutOff()
                .filter(_ -> now - deadSince >= settings.decisionNanos() / 2)
                .map(pod -> List.<ClusterEntry>of(new ClusterEntry.Remove(pod.name(), pod.incarnation(), false)))
                .orElseGet(placement::changes);
    }

    private Optional<ClusterEntry> snapshot(ClusterTable table, long now) {
        if (table.snapshots().isUnderWay()) {
            lastSnapshot = now;
        }
        if (settings.snapshotInterval().isZero() || now - lastSnapshot < Durations.nanos(settings.snapshotInterval())) {
            return Optional.empty();
        }
        BeginSnapshot begin = BeginSnapshot.after(table.snapshots());
        if (!table.apply(begin).accepted()) {
            return Optional.empty();
        }
        lastSnapshot = now;
        return Optional.of(begin);
    }

    /**
     * Whether all machines were started again. They then come back one by one, and the first ones must not take the domains
     * of all.
     */
    private static boolean isRestarted(ClusterTable table, Set<Peer> reachable) {
        return table.machines()
                .values()
                .stream()
                .noneMatch(machine -> machine.state() != ClusterMachine.State.JOINING
                        && reachable.contains(peer(machine)));
    }

    private static boolean isBack(String name, ClusterTable table, Set<Peer> reachable) {
        ClusterMachine machine = table.machines().get(name);
        return machine != null && reachable.contains(peer(machine));
    }

    private List<ClusterEntry> removals(ClusterTable table, Set<Peer> reachable, long now) {
        List<ClusterMachine> missing =
                table.machines().values().stream().filter(machine -> !reachable.contains(peer(machine))).toList();
        missed.keySet().retainAll(missing.stream().map(LeaderDuties::peer).toList());
        long patience = Durations.nanos(settings.patience());
        return missing.stream()
                .filter(machine -> now - missed.computeIfAbsent(peer(machine), _ -> now) >= patience)
                .map(machine -> settings.recovery().removal(machine, table))
                .toList();
    }

    private static Peer peer(ClusterMachine machine) {
        return new Peer(machine.name(), machine.incarnation());
    }
}
