package io.kay.cluster;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

import io.kay.cluster.ClusterEntry.Abort;
import io.kay.cluster.ClusterEntry.BeginSnapshot;
import io.kay.cluster.ClusterEntry.Join;
import io.kay.cluster.ClusterEntry.Leave;
import io.kay.cluster.ClusterEntry.Lost;
import io.kay.cluster.ClusterEntry.Move;
import io.kay.cluster.ClusterEntry.Moved;
import io.kay.cluster.ClusterEntry.Remove;
import io.kay.cluster.ClusterEntry.Restore;
import io.kay.cluster.ClusterEntry.Restored;
import io.kay.cluster.ClusterEntry.RollBack;
import io.kay.cluster.ClusterEntry.RollBackDomain;
import io.kay.cluster.ClusterEntry.SnapshotFailed;
import io.kay.cluster.ClusterEntry.SnapshotStep;
import io.kay.cluster.ClusterEntry.Up;
import io.kay.link.Location;
import io.kay.link.Topology;

/**
 * Who belongs to a cluster, and which machine runs which domain. All machines apply the same entries in the same order,
 * so all have the same table. Immutable.
 *
 * @param version raised with each change
 * @param voters names of the machines that vote, fixed by the first one that joined
 * @param machines all machines that belong to the cluster, by name
 * @param domains all domains that ever existed, by number
 * @param numbers the numbers of actor types and traits
 * @param snapshots the snapshots of the whole cluster
 */
public record ClusterTable(long version, List<String> voters, SortedMap<String, ClusterMachine> machines,
        SortedMap<Integer, ClusterDomain> domains, AgreedNumbers numbers, ClusterSnapshots snapshots) {

    /** The table before the first machine joins. */
    public static final ClusterTable EMPTY =
            new ClusterTable(0, List.of(), new TreeMap<>(), new TreeMap<>(), AgreedNumbers.NONE, ClusterSnapshots.NONE);

    /** Copies the collections. */
    public ClusterTable {
        voters = List.copyOf(voters);
        machines = Collections.unmodifiableSortedMap(new TreeMap<>(machines));
        domains = Collections.unmodifiableSortedMap(new TreeMap<>(domains));
    }

    /**
     * What an entry led to.
     *
     * @param table the table after it, the same one if nothing changed
     * @param refusal why the entry did not fit, with the way out; empty if it did
     */
    public record Outcome(ClusterTable table, String refusal) {

        /** {@return whether what the entry wanted now holds} */
        public boolean accepted() {
            return refusal.isEmpty();
        }
    }

    /**
     * Applies an entry. One that does not fit changes nothing.
     *
     * @param entry the next agreed entry
     * @return the table after it, or the reason for a refusal
     */
    public Outcome apply(ClusterEntry entry) {
        return switch (entry) {
            case Join join -> new Admission(this, join).outcome();
            case Up up -> up(up);
            case Leave leave -> leave(leave);
            case Remove remove -> remove(remove);
            case Move move -> move(move);
            case Moved moved -> take(moved.domain(), moved.epoch(), moved.by());
            case Abort abort -> abort(abort);
            case Restore restore -> restore(restore);
            case Restored restored -> take(restored.domain(), restored.epoch(), restored.by());
            case Lost lost -> lost(lost);
            case BeginSnapshot begin -> beginSnapshot(begin);
            case SnapshotStep step -> changed(snapshots.after(step));
            case SnapshotFailed failed -> changed(snapshots.failed(failed.number(), failed.reason()));
            case RollBack all -> rollBack(all);
            case RollBackDomain one -> ofMachine(one.machine(), one.incarnation(), _ -> rollBackDomain(one));
        };
    }

    /**
     * Finds a machine.
     *
     * @param name its name
     * @param incarnation its incarnation
     * @return the machine, or empty if this start of it does not belong to the cluster
     */
    public Optional<ClusterMachine> machine(String name, long incarnation) {
        return Optional.ofNullable(machines.get(name)).filter(machine -> machine.incarnation() == incarnation);
    }

    /** {@return the same as links see it} */
    public Topology topology() {
        Map<Integer, Location> locations = new HashMap<>();
        living().forEach(domain -> locations.put(domain.number(), domain.location()));
        return new Topology(version, machines.values().stream().map(ClusterMachine::machine).toList(), locations);
    }

    private Outcome up(Up up) {
        return ofMachine(up.machine(), up.incarnation(), machine -> switch (machine.state()) {
            case JOINING -> changed(machine.with(ClusterMachine.State.UP), KeyShares.begin(this));
            case UP -> unchanged();
            case LEAVING -> refused(machine.name() + " is leaving the cluster");
        });
    }

    private Outcome leave(Leave leave) {
        return ofMachine(leave.machine(), leave.incarnation(),
                machine -> machine.state() == ClusterMachine.State.LEAVING
                        ? unchanged()
                        : changed(machine.with(ClusterMachine.State.LEAVING), List.of()));
    }

    private Outcome remove(Remove remove) {
        ClusterMachine machine = machines.get(remove.machine());
        if (machine == null || machine.incarnation() != remove.incarnation()) {
            return unchanged();
        }
        SortedMap<String, ClusterMachine> remaining = new TreeMap<>(machines);
        remaining.remove(remove.machine());
        List<ClusterDomain> changed = new ArrayList<>();
        for (ClusterDomain domain : domains.values()) {
            if (domain.isRunning() && domain.owner().equals(remove.machine())) {
                changed.add(machine.keepsState() ? domain.vacant(remove.saved()) : domain.lost());
            } else if (domain.target().equals(remove.machine())) {
                changed.add(domain.withdrawn());
            }
        }
        return changed(remaining, changed, numbers);
    }

    private Outcome move(Move move) {
        return ofDomain(move.domain(), move.epoch(), domain -> {
            if (domain.state() == ClusterDomain.State.MOVING && domain.target().equals(move.to())) {
                return unchanged();
            }
            if (domain.state() != ClusterDomain.State.RUNNING) {
                return refused("Domain " + domain.number() + " cannot move: it is " + domain.state());
            }
            if (domain.owner().equals(move.to())) {
                return refused(move.to() + " runs domain " + domain.number() + " already");
            }
            ClusterMachine owner = machines.get(domain.owner());
            if (owner != null && !owner.keepsState()) {
                return refused("Domain " + domain.number() + " cannot move: " + domain.owner() + " keeps no state");
            }
            ClusterDomain settled = move.settles() ? domain.home(move.to()) : domain;
            return canTake(move.to()) ? changed(settled.moving(move.to())) : unableToTake(move.to());
        });
    }

    private Outcome restore(Restore restore) {
        return ofDomain(restore.domain(), restore.epoch(), domain -> {
            if (domain.isRestoring() && domain.target().equals(restore.to())) {
                return unchanged();
            }
            if (!domain.isVacant()) {
                return refused("Domain " + domain.number() + " cannot be restored: it is " + domain.state());
            }
            return canTake(restore.to()) ? changed(domain.restoring(restore.to())) : unableToTake(restore.to());
        });
    }

    private Outcome take(int number, int epoch, String by) {
        ClusterDomain known = domains.get(number);
        if (known != null && known.epoch() == epoch + 1 && known.isRunning() && known.owner().equals(by)) {
            return unchanged();
        }
        return ofDomain(number, epoch,
                domain -> domain.target().equals(by)
                        ? changed(domain.runBy(by))
                        : refused("Domain " + number + " was not given to " + by + "; it is " + domain.state()));
    }

    private Outcome abort(Abort abort) {
        return ofDomain(abort.domain(), abort.epoch(), domain -> {
            SortedMap<String, ClusterMachine> next = new TreeMap<>(machines);
            next.computeIfPresent(domain.target(), (_, machine) -> machine.unfitFor(domain.number()));
            return domain.target().isEmpty() ? unchanged() : changed(next, List.of(domain.withdrawn()), numbers);
        });
    }

    private Outcome lost(Lost lost) {
        return ofDomain(lost.domain(), lost.epoch(), domain -> {
            if (domain.state() == ClusterDomain.State.LOST) {
                return unchanged();
            }
            return domain.isVacant()
                    ? changed(domain.lost())
                    : refused("Domain " + domain.number() + " cannot be given up: it is " + domain.state());
        });
    }

    private Outcome beginSnapshot(BeginSnapshot begin) {
        if (begin.number() <= snapshots.attempt().number()) {
            return unchanged();
        }
        String obstacle = obstacleToSnapshot();
        return obstacle.isEmpty() ? changed(snapshots.begun(begin, livingNumbers()))
                : refused("The cluster cannot take a snapshot: " + obstacle);
    }

    private String obstacleToSnapshot() {
        if (living().isEmpty()) {
            return "it has no domains";
        }
        for (ClusterMachine machine : machines.values()) {
            if (!canTake(machine.name())) {
                return machine.name() + (machine.keepsState() ? " is " + machine.state() + ". Try again later"
                        : " keeps no state. Set kay.snapshot.directory on all machines");
            }
        }
        for (ClusterDomain domain : living()) {
            if (domain.state() != ClusterDomain.State.RUNNING || snapshots.rollingBack().contains(domain.number())) {
                return "domain " + domain.number() + " is " + domain.state() + ". Try again when all domains run";
            }
        }
        return snapshots.isUnderWay() ? "another one is under way. Try again later" : "";
    }

    private Outcome rollBack(RollBack all) {
        if (machine(all.machine(), all.incarnation()).isEmpty()) {
            return unchanged();
        }
        if (snapshots.newest().isEmpty()) {
            return refused("The cluster cannot roll back, as it has no snapshot. Take one first");
        }
        ClusterTable stopped = this;
        for (ClusterMachine machine : machines.values()) {
            stopped = stopped.remove(new Remove(machine.name(), machine.incarnation(), false)).table();
        }
        // Also a domain that was saved resumes from an older state, so it needs a new incarnation.
        List<ClusterDomain> crashed = stopped.living().stream().map(domain -> domain.vacant(false)).toList();
        return stopped.next(voters, stopped.machines, crashed, numbers)
                .changed(stopped.snapshots.rollBack(stopped.livingNumbers()));
    }

    private Outcome rollBackDomain(RollBackDomain one) {
        if (one.done()) {
            return changed(snapshots.rolledBack(one.domain()));
        }
        return snapshots.rollingBack().contains(one.domain()) ? unchanged()
                : refused("Domain " + one.domain() + " has rolled back already");
    }

    /** The domains that are not lost. */
    List<ClusterDomain> living() {
        return domains.values().stream().filter(domain -> domain.state() != ClusterDomain.State.LOST).toList();
    }

    private List<Integer> livingNumbers() {
        return living().stream().map(ClusterDomain::number).toList();
    }

    private boolean canTake(String name) {
        ClusterMachine machine = machines.get(name);
        return machine != null && machine.keepsState() && machine.state() == ClusterMachine.State.UP;
    }

    private Outcome unableToTake(String name) {
        ClusterMachine machine = machines.get(name);
        return refused(name + " cannot take a domain: it "
                + (machine == null ? "does not belong to the cluster"
                        : machine.keepsState() ? "is " + machine.state() : "keeps no state"));
    }

    private Outcome ofMachine(String name, long incarnation, Function<ClusterMachine, Outcome> change) {
        return machine(name, incarnation).map(change)
                .orElseGet(() -> refused("This start of " + name + " does not belong to the cluster; start it again"));
    }

    private Outcome ofDomain(int number, int epoch, Function<ClusterDomain, Outcome> change) {
        ClusterDomain domain = domains.get(number);
        if (domain == null) {
            return refused("Domain " + number + " does not exist");
        }
        return domain.epoch() == epoch
                ? change.apply(domain)
                : refused("Domain " + number + " has changed its machine: its epoch is " + domain.epoch() + ", not "
                        + epoch);
    }

    Outcome refused(String reason) {
        return new Outcome(this, reason);
    }

    Outcome unchanged() {
        return new Outcome(this, "");
    }

    private Outcome changed(ClusterMachine machine, Collection<ClusterDomain> changed) {
        SortedMap<String, ClusterMachine> next = new TreeMap<>(machines);
        next.put(machine.name(), machine);
        return changed(next, changed, numbers);
    }

    private Outcome changed(ClusterSnapshots next) {
        return next.equals(snapshots) ? unchanged()
                : new Outcome(new ClusterTable(version + 1, voters, machines, domains, numbers, next), "");
    }

    private Outcome changed(ClusterDomain domain) {
        return changed(machines, List.of(domain), numbers);
    }

    private Outcome changed(SortedMap<String, ClusterMachine> nextMachines, Collection<ClusterDomain> changed,
            AgreedNumbers nextNumbers) {
        return new Outcome(next(voters, nextMachines, changed, nextNumbers), "");
    }

    ClusterTable next(List<String> nextVoters, SortedMap<String, ClusterMachine> nextMachines,
            Collection<ClusterDomain> changed, AgreedNumbers nextNumbers) {
        SortedMap<Integer, ClusterDomain> nextDomains = new TreeMap<>(domains);
        changed.forEach(domain -> nextDomains.put(domain.number(), domain));
        return new ClusterTable(version + 1, nextVoters, nextMachines, nextDomains, nextNumbers, snapshots.disturbed());
    }
}
