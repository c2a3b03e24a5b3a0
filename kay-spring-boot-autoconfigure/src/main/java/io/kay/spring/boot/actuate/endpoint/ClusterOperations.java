package io.kay.spring.boot.actuate.endpoint;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;

import io.kay.cluster.Cluster;
import io.kay.cluster.ClusterDomain;
import io.kay.cluster.ClusterException;
import io.kay.cluster.ClusterSnapshot;
import io.kay.cluster.ClusterSnapshots;
import io.kay.cluster.ClusteredSystem;
import io.kay.engine.Engine;
import io.kay.guard.Durations;
import io.kay.inspect.TypeView;

/** Shows and changes a cluster for {@link KayEndpoint}. Only applications in a cluster have one. */
public final class ClusterOperations {

    private final ClusteredSystem clustered;

    /** Creates the operations of a machine. */
    public ClusterOperations(ClusteredSystem clustered) {
        this.clustered = clustered;
    }

    ClusterDescriptor cluster() {
        Cluster cluster = clustered.cluster();
        return new ClusterDescriptor(clustered.machine(), cluster.leader().orElse(null),
                cluster.machines()
                        .stream()
                        .map(one -> new ClusterDescriptor.Machine(one.name(), one.host(), one.port(),
                                one.voter(), one.state().name()))
                        .toList(),
                cluster.domains().stream().map(this::describe).toList(), clustered.links(),
                describe(cluster.snapshots()));
    }

    private static ClusterDescriptor.Snapshots describe(ClusterSnapshots snapshots) {
        return new ClusterDescriptor.Snapshots(snapshots.newest().map(ClusterSnapshot::time).orElse(null),
                snapshots.isUnderWay(), snapshots.failure().isEmpty() ? null : snapshots.failure(),
                snapshots.rollingBack());
    }

    private ClusterDescriptor.Domain describe(ClusterDomain domain) {
        Engine here = running(domain.number()).orElse(null);
        return new ClusterDescriptor.Domain(domain.number(), domain.home(), domain.owner(),
                domain.target().isEmpty() ? null : domain.target(), domain.state().name(), domain.epoch(),
                domain.incarnation(), here == null ? null : instances(here),
                here == null ? null : here.panics().size());
    }

    private static long instances(Engine system) {
        return system.inspector()
                .types()
                .stream()
                .map(TypeView::counters)
                .mapToLong(TypeView.Counters::instances)
                .sum();
    }

    private Optional<Engine> running(int domain) {
        return clustered.systems().stream().filter(system -> system.domain() == domain).findFirst();
    }

    /** The system of a domain that this machine runs. */
    Engine system(int domain) {
        return running(domain).orElseThrow(() -> KayEndpointException
                .notFound("This machine does not run a domain with this number; see cluster for who does"));
    }

    ClusterDescriptor move(int domain, @Nullable String to) {
        if (clustered.cluster().domains().stream().noneMatch(known -> known.number() == domain)) {
            throw KayEndpointException.notFound("There is no domain with this number; see cluster");
        }
        if (to == null) {
            throw new IllegalArgumentException("machine must name the machine that is to run the domain");
        }
        change(() -> clustered.cluster().move(domain, to));
        return cluster();
    }

    ClusterDescriptor remove(String name, @Nullable String action) {
        if (clustered.cluster().machines().stream().noneMatch(known -> known.name().equals(name))) {
            throw KayEndpointException.notFound("There is no machine with this name; see cluster");
        }
        if (!"remove".equals(action)) {
            throw new IllegalArgumentException("action must be remove");
        }
        change(() -> clustered.cluster().remove(name));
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
