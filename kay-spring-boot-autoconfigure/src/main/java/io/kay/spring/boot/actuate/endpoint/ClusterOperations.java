package io.kay.spring.boot.actuate.endpoint;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.Panic;
import io.kay.cluster.Cluster;
import io.kay.cluster.ClusterDomain;
import io.kay.cluster.ClusterException;
import io.kay.cluster.ClusterMachine;
import io.kay.cluster.ClusterSnapshot;
import io.kay.cluster.ClusterSnapshots;
import io.kay.cluster.ClusterTable;
import io.kay.cluster.ClusteredSystem;
import io.kay.engine.Engine;
import io.kay.inspect.SystemView;
import io.kay.internal.guard.Durations;

/** Shows and changes a cluster for {@link KayEndpoint}. Only applications in a cluster have one. */
public final class ClusterOperations {

    private final ClusteredSystem clustered;
    private final RecentDeadLetters deadLetters;
    private final DomainViews views;

    /** Creates the operations of a machine, which count its dead letters but list none. */
    public ClusterOperations(ClusteredSystem clustered) {
        this(clustered, new RecentDeadLetters());
    }

    /**
     * Creates the operations of a machine.
     *
     * @param clustered this machine's part of the cluster
     * @param deadLetters listens to the systems of its domains
     */
    public ClusterOperations(ClusteredSystem clustered, RecentDeadLetters deadLetters) {
        this.clustered = clustered;
        this.deadLetters = deadLetters;
        this.views = new DomainViews(clustered);
    }

    /**
     * Finds where a panic of this machine happened. Any thread.
     *
     * @param panic the panic
     * @return the number of its domain; empty if it has no instance, and no running domain has it
     */
    public Optional<Integer> domainOf(Panic panic) {
        if (!panic.id().isNone() && !panic.id().isAll()) {
            return Optional.of(Id.domain(panic.id().bits()));
        }
        return clustered.systems()
                .stream()
                .filter(system -> system.panics()
                        .stream()
                        .anyMatch(one -> one.number() == panic.number() && one.time().equals(panic.time())))
                .map(Engine::domain)
                .findFirst();
    }

    DomainViews views() {
        return views;
    }

    ClusterDescriptor cluster() {
        Cluster cluster = clustered.cluster();
        ClusterTable table = clustered.table();
        Map<Object, CountsDescriptor> counts = new HashMap<>();
        clustered.systems().forEach(one -> counts.put(one.domain(), CountsDescriptor.of(one)));
        List<ClusterDomain> domains =
                table.domains().values().stream().filter(one -> one.state() != ClusterDomain.State.LOST).toList();
        DomainsDescriptor others =
                views.many(domains.stream().filter(one -> !counts.containsKey(one.number())).toList(),
                        domain -> new ViewRequest(domain, List.of("counts"), QueryParameters.NONE, Viewer.ANONYMOUS),
                        DomainViews.BRIEFLY);
        others.domains().forEach(view -> counts.put(view.get("domain"), CountsDescriptor.of(view)));
        List<String> voters = cluster.voters();
        String obstacle = cluster.obstacle();
        return new ClusterDescriptor(clustered.machine(), cluster.leader().orElse(null),
                obstacle.isEmpty() ? null : obstacle, voters,
                Set.copyOf(voters).equals(Set.copyOf(table.voters())) ? null : table.voters(),
                voters.stream().filter(voter -> !table.machines().containsKey(voter)).toList(),
                table.machines().values().stream().map(one -> describe(one, table, voters)).toList(),
                domains.stream().map(one -> describe(one, table, counts.get(one.number()))).toList(),
                others.unanswered(), clustered.links(), describe(table.snapshots()));
    }

    private static ClusterDescriptor.Machine describe(ClusterMachine machine, ClusterTable table, List<String> voters) {
        String name = machine.name();
        String drain = table.isDrained(name) ? "DRAINED" : table.isDraining(name) ? "DRAINING" : null;
        return new ClusterDescriptor.Machine(name, machine.host(), machine.port(), voters.contains(name),
                machine.state().name(), drain);
    }

    private static ClusterDescriptor.Snapshots describe(ClusterSnapshots snapshots) {
        return new ClusterDescriptor.Snapshots(snapshots.newest().map(ClusterSnapshot::time).orElse(null),
                snapshots.isUnderWay(), snapshots.failure().isEmpty() ? null : snapshots.failure(),
                snapshots.rollingBack());
    }

    private static ClusterDescriptor.Domain describe(ClusterDomain domain, ClusterTable table,
            @Nullable CountsDescriptor counts) {
        return new ClusterDescriptor.Domain(domain.number(), domain.home(), domain.owner(),
                domain.target().isEmpty() ? null : domain.target(), domain.state().name(), domain.epoch(),
                domain.incarnation(), table.whyNotRunning(domain.number()).orElse(null),
                table.whyNotMoved(domain.number()).orElse(null), counts == null ? null : counts.instances(),
                counts == null ? null : counts.panics(), counts == null ? null : counts.deadLetters(),
                counts == null ? null : counts.load());
    }

    CountsDescriptor counts(int domain) {
        return CountsDescriptor.of(system(domain));
    }

    /** Adds the complete list of the last dead letters to their samples. */
    DeadLettersDescriptor deadLetters(int domain, int limit, DeadLettersDescriptor sampled) {
        List<DeadLettersDescriptor.Letter> last = deadLetters.of(domain).stream().limit(limit).toList();
        return new DeadLettersDescriptor(sampled.total(), sampled.notCounted(), sampled.groups(), last);
    }

    boolean hasFronts() {
        return clustered.table().hasFronts();
    }

    List<SystemView> localViews() {
        return clustered.systems().stream().map(system -> system.inspector().system()).toList();
    }

    String machine() {
        return clustered.machine();
    }

    /** The machine of one domain, or for null of each, by their numbers. */
    SortedMap<Integer, String> owners(@Nullable Integer only) {
        SortedMap<Integer, String> owners = new TreeMap<>();
        (only == null ? domains() : List.of(views.require(only))).forEach(one -> owners.put(one.number(), one.owner()));
        return owners;
    }

    List<ClusterDomain> domains() {
        return clustered.cluster().domains();
    }

    /** A text that changes whenever a domain gets a new incarnation. */
    String incarnations() {
        return domains().stream().map(one -> one.number() + "." + one.incarnation()).sorted().toList().toString();
    }

    /** All domains that the application's own system does not run. */
    List<ClusterDomain> otherDomains() {
        return domains().stream()
                .filter(domain -> !running(domain.number()).equals(Optional.of(clustered.system())))
                .toList();
    }

    boolean isOtherDomain(int number) {
        return otherDomains().stream().anyMatch(domain -> domain.number() == number);
    }

    boolean runsHere(int domain) {
        return running(domain).isPresent();
    }

    private Optional<Engine> running(int domain) {
        return clustered.systems().stream().filter(system -> system.domain() == domain).findFirst();
    }

    /** The system of a domain that this machine runs. */
    Engine system(int domain) {
        return running(domain).orElseThrow(() -> {
            ClusterDomain known = views.require(domain);
            return KayEndpointException.notFound("This machine does not run a domain with this number; "
                    + (known.isRunning() && !known.owner().equals(clustered.machine())
                            ? "send the request to " + known.owner()
                            : "it starts, moves or waits for a machine, see cluster"));
        });
    }

    ClusterDescriptor changeDomain(int domain, @Nullable String action, @Nullable String to) {
        views.require(domain);
        boolean giveUp = "give-up".equals(action);
        if (to != null && !giveUp) {
            change(() -> clustered.cluster().move(domain, to));
        } else if (to == null && giveUp) {
            change(() -> clustered.cluster().giveUp(domain));
        } else {
            throw new IllegalArgumentException("machine must name the machine that is to run the domain. Or, without a"
                    + " machine, action must be give-up, which loses its instances for good");
        }
        return cluster();
    }

    ClusterDescriptor changeMachine(String name, @Nullable String action) {
        boolean member = clustered.table().machines().containsKey(name);
        if (!member && !("drain".equals(action) && domains().stream().anyMatch(one -> one.home().equals(name)))) {
            throw KayEndpointException.notFound("There is no machine with this name; see cluster");
        }
        switch (action) {
            case "remove" -> change(() -> clustered.cluster().remove(name));
            case "drain" -> change(() -> clustered.cluster().drain(name));
            case null, default -> throw new IllegalArgumentException("action must be remove or drain");
        }
        return cluster();
    }

    ClusterDescriptor changeVoters(String names, @Nullable String action) {
        if (!"change".equals(action)) {
            throw new IllegalArgumentException("action must be change");
        }
        change(() -> clustered.cluster().changeVoters(List.of(names.split(",", -1))));
        return cluster();
    }

    /** A snapshot that takes longer than the timeout continues, and the result shows it as under way. */
    ClusterDescriptor act(@Nullable String action, Duration timeout) {
        switch (action) {
            case "snapshot" -> change(() -> awaitSnapshot(timeout));
            case "roll-back" -> change(clustered.cluster()::rollBack);
            case null, default -> throw new IllegalArgumentException("action must be snapshot or roll-back");
        }
        return cluster();
    }

    private void awaitSnapshot(Duration timeout) {
        if (clustered.cluster().leader().isEmpty()) {
            throw KayEndpointException.unavailable("No majority of the voters is connected");
        }
        try {
            clustered.cluster()
                    .snapshot()
                    .copy()
                    .completeOnTimeout(ClusterSnapshot.NONE, Durations.nanos(timeout), TimeUnit.NANOSECONDS)
                    .join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof ClusterException failure ? failure : e;
        }
    }

    private static void change(Runnable change) {
        try {
            change.run();
        } catch (ClusterException e) {
            String message = String.valueOf(e.getMessage());
            if (e.reason() == ClusterException.Reason.REFUSED) {
                throw new IllegalArgumentException(message, e);
            }
            throw KayEndpointException.unavailable(message);
        }
    }
}
