package io.kay.cluster;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

import io.kay.cluster.ClusterEntry.Leave;
import io.kay.cluster.ClusterEntry.Remove;
import io.kay.cluster.ClusterEntry.Up;
import io.kay.cluster.ClusterTable.Outcome;
import io.kay.cluster.PodEntry.DeadLinks;
import io.kay.cluster.PodEntry.Enter;
import io.kay.cluster.table.DomainFacts;
import io.kay.cluster.table.DomainFacts.Knowledge;
import io.kay.cluster.table.FrontLease;
import io.kay.cluster.table.StateMark;
import io.kay.internal.route.Fronts;
import io.kay.internal.route.GuestIncarnations;

/**
 * How pods enter and leave a table.
 *
 * <p>Each has a front, whose number is the one that has been free for the longest time. So the table and the streams
 * of all domains stay bounded, and a pod that was removed by mistake finds its number free when it returns.
 */
record PodRules(ClusterTable table) {

    /** Empty if an entry means the same as in any other table. */
    Optional<Outcome> special(ClusterEntry entry) {
        return Optional.ofNullable(switch (entry) {
            case Up up -> table.ofMachine(up.machine(), up.incarnation(), this::up);
            case Leave leave -> table.ofMachine(leave.machine(), leave.incarnation(), this::leave);
            case Remove remove -> table.machine(remove.machine(), remove.incarnation())
                    .map(this::without)
                    .orElse(table)
                    .accepted();
            case ClusterEntry.Join _,HostEntry.Arrive _,OperatorEntry.ChangeVoters _ ->
                table.refused("A cluster with kay.cluster.domains has no voters, as its database decides");
            case ClusterEntry.Lost _,OperatorEntry.GiveUp _ -> table.refused("With kay.cluster.domains, no domain can"
                    + " be given up. Start a version that reads its state, or restore the database");
            case ClusterEntry.BeginSnapshot _,ClusterEntry.RollBack _ -> table.refused("A cluster with"
                    + " kay.cluster.domains has no snapshots of its own. Back up and restore its database instead");
            default -> null;
        });
    }

    Outcome enter(Enter enter) {
        String name = enter.machine();
        if (table.domains().isEmpty() && !enter.domains().isEmpty()) {
            return new PodRules(founded(enter)).enter(enter);
        }
        if (!table.hasFronts()) {
            return table.refused(name + " has kay.cluster.domains, but the cluster has voters. Remove that property");
        }
        if (enter.domains().size() != table.domains().size()) {
            return table.refused(table.whyNotOfSize(enter.domains().size()));
        }
        ClusterMachine known = table.machines().get(name);
        if (known != null) {
            return Admission.repeated(table, known, enter.incarnation());
        }
        Optional<FrontLease> lease = lease(enter);
        if (lease.isEmpty()) {
            return table.refused(enter.again() ? "Another machine has had the front of " + name + ". Start it again"
                    : "The cluster has " + table.domains().size() + " domains and " + table.machines().size()
                            + " machines, together as many as it can have. Run fewer machines");
        }
        try {
            return table.with(table.numbers().with(enter.names()))
                    .with(table.facts().with(table.pods().with(lease.get())))
                    .with(new ClusterMachine(name, enter.incarnation(), enter.host(), enter.port(), false, true,
                            ClusterMachine.State.JOINING, Set.of()))
                    .accepted();
        } catch (AgreedNumbers.ConflictException e) {
            return table.refused(name + " cannot join: " + e.getMessage() + ". Check kay.store.jdbc.schema");
        }
    }

    private ClusterTable founded(Enter enter) {
        String name = enter.machine();
        ClusterTable next = table.with(table.facts().founded(enter.incarnation() | 1, false, List.of()));
        for (Map.Entry<Integer, Integer> domain : enter.domains().entrySet()) {
            next = next.with(new ClusterDomain(domain.getKey(), name, name, "", 0, enter.incarnationFloor(),
                    ClusterDomain.State.SAVED, domain.getValue()))
                    .with(domain.getKey(), DomainFacts.of("", Knowledge.NEW));
        }
        return next;
    }

    private Optional<FrontLease> lease(Enter enter) {
        Optional<FrontLease> own = table.pods().frontOf(enter.machine(), enter.incarnation());
        if (own.isPresent() || enter.again()) {
            return own.map(last -> after(last, enter, last.incarnation()));
        }
        Set<Integer> taken = table.pageShares();
        return IntStream.range(Fronts.FIRST, Fronts.FIRST + GuestIncarnations.DOMAINS)
                .filter(number -> !taken.contains(GuestIncarnations.shareOfDomain(number)))
                .mapToObj(number -> table.pods()
                        .fronts()
                        .getOrDefault(number, new FrontLease(number, "", 0, 0, enter.incarnationFloor(), -1)))
                .filter(last -> !last.isHeld())
                .min(Comparator.comparingLong(FrontLease::endedAt))
                .map(last -> after(last, enter, last.incarnation() + 1));
    }

    private static FrontLease after(FrontLease last, Enter enter, int incarnation) {
        return new FrontLease(last.number(), enter.machine(), enter.incarnation(), last.epoch() + 1, incarnation, 0);
    }

    /** A pod that is up already offers to try again the domains that it has declined. */
    private Outcome up(ClusterMachine pod) {
        if (pod.state() == ClusterMachine.State.LEAVING) {
            return table.refused(pod.name() + " is leaving the cluster");
        }
        ClusterTable next = table.with(pod.with(ClusterMachine.State.UP).fitFor(List.copyOf(pod.unfit())));
        for (int domain : table.domains().keySet()) {
            next = next.with(domain, table.factsOf(domain).with(Knowledge.RECORDED, StateMark.NONE));
        }
        return next.accepted();
    }

    private Outcome leave(ClusterMachine pod) {
        return table.with(pod.with(ClusterMachine.State.LEAVING))
                .withDomains(table.living()
                        .stream()
                        .filter(domain -> domain.target().equals(pod.name()))
                        .map(ClusterDomain::withdrawn)
                        .toList())
                .accepted();
    }

    private ClusterTable without(ClusterMachine pod) {
        ClusterTable next = table.without(pod, false);
        return next.with(next.facts()
                .withDrained(pod.name(), false)
                .with(next.pods().without(pod.name(), pod.incarnation(), table.version())));
    }

    Outcome deadLinks(DeadLinks dead) {
        List<String> peers = dead.peers().stream().filter(peer -> table.machines().containsKey(peer)).toList();
        return table.ofMachine(dead.machine(), dead.incarnation(),
                pod -> table.with(table.facts().with(table.pods().withDeadLinks(pod.name(), peers))).accepted());
    }
}
