package io.kay.cluster;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

import io.kay.api.Internal;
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
import io.kay.cluster.HostEntry.Arrive;
import io.kay.cluster.HostEntry.Blocked;
import io.kay.cluster.HostEntry.CallOff;
import io.kay.cluster.HostEntry.Ready;
import io.kay.cluster.HostEntry.Released;
import io.kay.cluster.HostEntry.Stored;
import io.kay.cluster.OperatorEntry.Assign;
import io.kay.cluster.OperatorEntry.ChangeVoters;
import io.kay.cluster.OperatorEntry.Drain;
import io.kay.cluster.OperatorEntry.GiveUp;
import io.kay.cluster.table.DomainFacts;
import io.kay.cluster.table.DomainFolder;
import io.kay.cluster.table.PodFacts;
import io.kay.cluster.table.StateMark;
import io.kay.cluster.table.StoredDomain;
import io.kay.cluster.table.StoredDomain.Other;
import io.kay.internal.link.stream.Location;
import io.kay.internal.link.stream.Topology;
import io.kay.internal.route.GuestIncarnations;

/**
 * Who belongs to a cluster, and which machine runs which domain. All machines apply the same entries in the same order,
 * so all have the same table. Immutable.
 *
 * @param version raised with each change
 * @param voters names of the machines that are to vote. The consensus follows a change step by step
 * @param machines all machines that belong to the cluster, by name
 * @param domains all domains that ever existed, by number
 * @param numbers the numbers of actor types and traits
 * @param snapshots the snapshots of the whole cluster
 * @param facts what only kay reads, such as how far the stored state of each domain has come
 */
public record ClusterTable(long version, List<String> voters, SortedMap<String, ClusterMachine> machines,
        SortedMap<Integer, ClusterDomain> domains, AgreedNumbers numbers, ClusterSnapshots snapshots,
        @Internal ClusterFacts facts) {

    /** The table before the first machine joins. */
    public static final ClusterTable EMPTY =
            new ClusterTable(0, List.of(), new TreeMap<>(), new TreeMap<>(), AgreedNumbers.NONE, ClusterSnapshots.NONE);

    /** Copies the collections. */
    @Internal
    public ClusterTable {
        voters = List.copyOf(voters);
        machines = Collections.unmodifiableSortedMap(new TreeMap<>(machines));
        domains = Collections.unmodifiableSortedMap(new TreeMap<>(domains));
    }

    /**
     * A table that knows nothing of what its domains have stored.
     *
     * @param version as {@link #version()}
     * @param voters as {@link #voters()}
     * @param machines as {@link #machines()}
     * @param domains as {@link #domains()}
     * @param numbers as {@link #numbers()}
     * @param snapshots as {@link #snapshots()}
     */
    public ClusterTable(long version, List<String> voters, SortedMap<String, ClusterMachine> machines,
            SortedMap<Integer, ClusterDomain> domains, AgreedNumbers numbers, ClusterSnapshots snapshots) {
        this(version, voters, machines, domains, numbers, snapshots, ClusterFacts.NONE);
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
        Outcome outcome = hasFronts() ? new PodRules(this).special(entry).orElseGet(() -> draft(entry)) : draft(entry);
        if (!outcome.accepted() || outcome.table.equals(this)) {
            return new Outcome(this, outcome.refusal);
        }
        ClusterTable next = new Drains(outcome.table).withoutStuck();
        assert TableInvariants.hold(this, next);
        boolean undisturbed = next.machines.equals(machines) && next.domains.equals(domains);
        return new ClusterTable(version + 1, next.voters, next.machines, next.domains, next.numbers,
                undisturbed ? next.snapshots : next.snapshots.disturbed(), next.facts).accepted();
    }

    /** The rules build on this table and leave its version alone. What they built before a refusal is dropped. */
    private Outcome draft(ClusterEntry entry) {
        Handovers handovers = new Handovers(this);
        SnapshotRules rules = new SnapshotRules(this);
        return switch (entry) {
            case Arrive arrive -> Arrival.outcome(this, arrive);
            case PodEntry.Enter enter -> new PodRules(this).enter(enter);
            case PodEntry.DeadLinks dead -> new PodRules(this).deadLinks(dead);
            case Join join -> new Admission(this, join).outcome();
            case Up up -> ofMachine(up.machine(), up.incarnation(), this::up);
            case Leave leave -> ofMachine(leave.machine(), leave.incarnation(),
                    machine -> with(machine.with(ClusterMachine.State.LEAVING)).accepted());
            case Remove remove -> remove(remove);
            case ChangeVoters change -> VoterSettings.change(this, change);
            case Drain drain -> new Drains(this).begin(drain.machine());
            case Assign assign -> handovers.assign(assign);
            case Move move -> handovers.move(move);
            case Restore restore -> handovers.restore(restore);
            case Ready ready -> handovers.ready(ready);
            case Released released -> handovers.release(released);
            case Moved moved -> handovers.take(moved.domain(), moved.epoch(), moved.by());
            case Restored restored -> handovers.take(restored.domain(), restored.epoch(), restored.by());
            case Stored stored -> handovers.stored(stored);
            case Blocked blocked -> handovers.block(blocked);
            case Abort abort -> handovers.abort(abort);
            case CallOff off -> handovers.callOff(off);
            case Lost lost -> handovers.lose(lost);
            case GiveUp giveUp -> handovers.giveUp(giveUp);
            case BeginSnapshot begin -> rules.begin(begin);
            case SnapshotStep step -> with(snapshots.after(step)).accepted();
            case SnapshotFailed failed -> with(snapshots.failed(failed.number(), failed.reason())).accepted();
            case RollBack all -> rules.rollBack(all);
            case RollBackDomain one -> ofMachine(one.machine(), one.incarnation(), _ -> rules.rollBack(one));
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
    @Internal
    public Topology topology() {
        Map<Integer, Location> locations = new HashMap<>();
        living().forEach(domain -> locations.put(domain.number(), domain.location()));
        pods().fronts().forEach((number, front) -> locations.put(number, front.location()));
        return new Topology(version, machines.values().stream().map(ClusterMachine::machine).toList(), locations);
    }

    /**
     * Tells why the instances of a domain are unavailable.
     *
     * @param number of the domain
     * @return the reason with the way out; empty if the domain runs, is lost or never existed
     */
    public Optional<String> whyNotRunning(int number) {
        ClusterDomain domain = domains.get(number);
        if (domain != null && waitsForRoom(domain)) {
            return Optional.of(new WaitingDomains(this).explain(domain));
        }
        String obstacle = facts.of(number).obstacle();
        if (!obstacle.isEmpty()) {
            return Optional.of(obstacle);
        }
        if (domain != null && domain.isRestoring()) {
            return Optional.of(domain.target() + " is resuming domain " + number);
        }
        return Optional.ofNullable(domain)
                .filter(ClusterDomain::isVacant)
                .map(vacant -> hasFronts() ? "Domain " + number + " waits for a machine that can take it"
                        : "No machine runs domain " + number + ". Start " + vacant.home() + " with its volume, or"
                                + " move the domain to a machine that has the folder " + DomainFolder.name(number)
                                + " of "
                                + vacant.owner()
                                + ", shared or copied. If its state is gone for good, give the domain up");
    }

    /**
     * Tells why a domain has stayed where it was.
     *
     * @param number of the domain
     * @return why its last move or failover was called off; empty if it was not
     */
    public Optional<String> whyNotMoved(int number) {
        return Optional.of(facts.of(number).transfer().failure()).filter(reason -> !reason.isEmpty());
    }

    /**
     * {@return whether the domains of a machine are leaving it for good}
     *
     * @param machine its name
     */
    public boolean isDraining(String machine) {
        return facts.drained().contains(machine) && !isDrained(machine);
    }

    /**
     * {@return whether a machine was drained, and no domain depends on it any longer}
     *
     * @param machine its name
     */
    public boolean isDrained(String machine) {
        return facts.drained().contains(machine) && whyNotDrained(machine).isEmpty();
    }

    /**
     * {@return which domain still depends on a machine, with the way out; empty if none does}
     *
     * @param machine its name
     */
    public Optional<String> whyNotDrained(String machine) {
        return new Drains(this).whyNotDrained(machine);
    }

    /** The label for the directory of a domain. */
    @Internal
    @SuppressWarnings("doclint:missing")
    public StoredDomain label(ClusterDomain domain, StateMark mark) {
        List<Other> others = domains.values()
                .stream()
                .filter(other -> other.number() != domain.number())
                .map(other -> new Other(other.number(), other.home(), facts.of(other.number()).mark().epoch(),
                        other.incarnation(), other.sharesKeysSince(),
                        other.state() == ClusterDomain.State.LOST || endsWithOwner(other)))
                .toList();
        return new StoredDomain(domain.number(), domain.home(), domain.incarnation(), numbers.types(), numbers.traits(),
                facts.id(), facts.of(domain.number()).origin(), mark, domain.sharesKeysSince(), others);
    }

    /** Throws, with the place and the way out, unless a folder has the state of a domain. */
    @Internal
    @SuppressWarnings("doclint:missing")
    public void requireState(ClusterDomain domain, String root, DomainFolder folder) {
        DirectoryVerdict verdict = DirectoryVerdict.of(this, domain, root, List.of(folder));
        if (!verdict.isIntact()) {
            String lastResort = domain.isRunning() ? ""
                    : verdict.kind() == DirectoryVerdict.Kind.MISSING
                            ? ". If its state is gone for good, give the domain up"
                            : verdict.lastResort();
            throw new ClusterException(ClusterException.Reason.REFUSED, verdict.refusal() + lastResort, null);
        }
    }

    /** What only kay reads of a domain. */
    @Internal
    @SuppressWarnings("doclint:missing")
    public DomainFacts factsOf(int domain) {
        return facts.of(domain);
    }

    /** The numbers of the domains that began together, from the first ones to the last. */
    @Internal
    @SuppressWarnings("doclint:missing")
    public List<List<Integer>> keyShares() {
        SortedMap<Integer, List<Integer>> begun = new TreeMap<>();
        for (ClusterDomain domain : living()) {
            if (domain.sharesKeysSince() != ClusterDomain.NOT_YET) {
                begun.computeIfAbsent(domain.sharesKeysSince(), _ -> new ArrayList<>()).add(domain.number());
            }
        }
        return List.copyOf(begun.values());
    }

    /** The domains that are not lost. */
    @Internal
    @SuppressWarnings("doclint:missing")
    public List<ClusterDomain> living() {
        return domains.values().stream().filter(domain -> domain.state() != ClusterDomain.State.LOST).toList();
    }

    /** The domain of a machine's application: the last one created for it, even if others settled there. */
    @Internal
    @SuppressWarnings("doclint:missing")
    public Optional<ClusterDomain> ownDomain(String machine) {
        return living().stream()
                .filter(domain -> domain.home().equals(machine))
                .reduce((one, later) -> facts.of(later.number()).origin().equals(machine) ? later : one);
    }

    /** {@return whether the cluster has {@link FixedDomains}, which no machine calls its own} */
    public boolean hasFronts() {
        return voters.isEmpty() && facts.id() != StoredDomain.NO_ID;
    }

    /** The fronts and links of such a cluster. */
    @Internal
    @SuppressWarnings("doclint:missing")
    public PodFacts pods() {
        return facts.pods();
    }

    /** Whether others need a link to a pod. */
    @Internal
    @SuppressWarnings("doclint:missing")
    public boolean isActive(ClusterMachine pod) {
        return pod.state() == ClusterMachine.State.UP
                || living().stream().anyMatch(domain -> domain.isRunning() && domain.owner().equals(pod.name()));
    }

    /** Whether all fixed domains run on pods that are up, and none is about to move. */
    @Internal
    @SuppressWarnings("doclint:missing")
    public boolean isSpread() {
        return living().stream().allMatch(one -> one.state() == ClusterDomain.State.RUNNING && canTake(one.owner()))
                && new PodPlacement(this, _ -> true).changes().isEmpty();
    }

    /** As {@link #isSpread}, but domains may wait for room. */
    @Internal
    @SuppressWarnings("doclint:missing")
    public boolean isSettled() {
        return living().stream()
                .allMatch(one -> waitsForRoom(one)
                        || (one.state() == ClusterDomain.State.RUNNING && canTake(one.owner())))
                && new PodPlacement(this, _ -> true).changes().isEmpty();
    }

    /** Whether a fixed domain runs nowhere, because it fits the memory of no pod. */
    @Internal
    @SuppressWarnings("doclint:missing")
    public boolean waitsForRoom(ClusterDomain domain) {
        return new WaitingDomains(this).contains(domain);
    }

    /** How many more pods the domains need that wait for room; without those that are too large for any. */
    @Internal
    @SuppressWarnings("doclint:missing")
    public int missingPods() {
        return new WaitingDomains(this).missingPods();
    }

    /** A move that takes one of these domains off a pod, the earlier the better; empty if no other pod may take any. */
    @Internal
    @SuppressWarnings("doclint:missing")
    public Optional<ClusterEntry> relief(List<ClusterDomain> ofOnePod) {
        return new PodPlacement(this, _ -> true).relief(ofOnePod);
    }

    /** The one pod that gives domains away to make room for a waiting one. */
    @Internal
    @SuppressWarnings("doclint:missing")
    public Optional<String> roomMaker() {
        return new PodPlacement(this, _ -> true).roomMaker();
    }

    /** The refusal of another number of fixed domains. */
    @Internal
    @SuppressWarnings("doclint:missing")
    public String whyNotOfSize(int count) {
        return "kay.cluster.domains is " + count + ", but the cluster began with " + domains.size() + ", and ids and"
                + " keys depend on that number. Nothing was changed. Set it to " + domains.size()
                + ", or begin anew in another kay.store.jdbc.schema";
    }

    /** The voters that must still arrive before the table admits anybody. */
    List<String> awaitedVoters() {
        return facts.founders()
                .values()
                .stream()
                .flatMap(founder -> founder.voters().stream())
                .filter(voter -> !facts.founders().containsKey(voter))
                .distinct()
                .toList();
    }

    /** Whether the target of a move sees the domain's directory. */
    @Internal
    @SuppressWarnings("doclint:missing")
    public boolean isTargetReady(int domain) {
        return facts.of(domain).transfer().ready();
    }

    /** The incarnations that the living domains give to pages. No two domains may give the same. */
    Set<Integer> pageShares() {
        return living().stream()
                .map(domain -> GuestIncarnations.shareOfDomain(domain.number()))
                .collect(Collectors.toSet());
    }

    /** Whether a domain runs on a machine that keeps no state. */
    boolean endsWithOwner(ClusterDomain domain) {
        ClusterMachine owner = machines.get(domain.owner());
        return domain.isRunning() && owner != null && !owner.keepsState();
    }

    /** Whether a machine can take domains. */
    @Internal
    @SuppressWarnings("doclint:missing")
    public boolean canTake(String name) {
        ClusterMachine machine = machines.get(name);
        return machine != null && machine.keepsState() && machine.state() == ClusterMachine.State.UP
                && !facts.drained().contains(name);
    }

    /** Whether a machine can take domains, and has not failed with this one. */
    @Internal
    @SuppressWarnings("doclint:missing")
    public boolean isFit(String name, ClusterDomain domain) {
        ClusterMachine machine = machines.get(name);
        return machine != null && canTake(name) && !machine.unfit().contains(domain.number());
    }

    private Outcome up(ClusterMachine machine) {
        return switch (machine.state()) {
            case JOINING -> with(machine.with(ClusterMachine.State.UP)).withDomains(KeyShares.begin(this)).accepted();
            case UP -> accepted();
            case LEAVING -> refused(machine.name() + " is leaving the cluster");
        };
    }

    private Outcome remove(Remove remove) {
        return machine(remove.machine(), remove.incarnation())
                .map(machine -> VoterSettings.follow(without(machine, remove.saved())))
                .orElse(this)
                .accepted();
    }

    ClusterTable without(ClusterMachine machine, boolean saved) {
        SortedMap<String, ClusterMachine> remaining = new TreeMap<>(machines);
        remaining.remove(machine.name());
        List<ClusterDomain> changed = new ArrayList<>();
        for (ClusterDomain domain : domains.values()) {
            if (domain.isRunning() && domain.owner().equals(machine.name())) {
                changed.add(machine.keepsState() ? domain.vacant(saved) : domain.lost());
            } else if (domain.target().equals(machine.name())) {
                changed.add(domain.withdrawn());
            }
        }
        return new ClusterTable(version, voters, remaining, domains, numbers, snapshots, facts).withDomains(changed);
    }

    Outcome ofMachine(String name, long incarnation, Function<ClusterMachine, Outcome> change) {
        return machine(name, incarnation).map(change)
                .orElseGet(() -> refused("This start of " + name + " does not belong to the cluster; start it again"));
    }

    Outcome ofDomain(int number, int epoch, Function<ClusterDomain, Outcome> change) {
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

    Outcome accepted() {
        return new Outcome(this, "");
    }

    ClusterTable withVoters(List<String> next) {
        SortedMap<String, ClusterMachine> all = new TreeMap<>(machines);
        all.replaceAll((name, machine) -> machine.voting(next.contains(name)));
        return new ClusterTable(version, next, all, domains, numbers, snapshots, facts);
    }

    ClusterTable withMachine(String name, UnaryOperator<ClusterMachine> change) {
        ClusterMachine machine = machines.get(name);
        return machine == null ? this : with(change.apply(machine));
    }

    ClusterTable withDomains(Collection<ClusterDomain> changed) {
        SortedMap<Integer, ClusterDomain> all = new TreeMap<>(domains);
        ClusterFacts next = facts;
        for (ClusterDomain domain : changed) {
            next = next.after(all.getOrDefault(domain.number(), domain), domain);
            all.put(domain.number(), domain);
        }
        return new ClusterTable(version, voters, machines, all, numbers, snapshots, next);
    }

    ClusterTable with(ClusterMachine machine) {
        SortedMap<String, ClusterMachine> all = new TreeMap<>(machines);
        all.put(machine.name(), machine);
        return new ClusterTable(version, voters, all, domains, numbers, snapshots, facts);
    }

    ClusterTable with(ClusterDomain domain) {
        return withDomains(List.of(domain));
    }

    ClusterTable with(int domain, DomainFacts next) {
        return with(facts.with(domain, next));
    }

    ClusterTable with(ClusterFacts next) {
        return new ClusterTable(version, voters, machines, domains, numbers, snapshots, next);
    }

    ClusterTable with(AgreedNumbers next) {
        return new ClusterTable(version, voters, machines, domains, next, snapshots, facts);
    }

    ClusterTable with(ClusterSnapshots next) {
        return new ClusterTable(version, voters, machines, domains, numbers, next, facts);
    }
}
