package io.kay.spring.boot.health;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.health.actuate.endpoint.StatusAggregator;
import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;

import io.kay.PanicScope;
import io.kay.api.Internal;
import io.kay.cluster.Cluster;
import io.kay.cluster.ClusterException;
import io.kay.cluster.ClusterMachine;
import io.kay.cluster.ClusterTable;
import io.kay.cluster.ClusteredSystem;
import io.kay.engine.Engine;
import io.kay.internal.guard.Durations;

/**
 * The health of a machine as a part of its cluster. The detail {@code reason} names all that is wrong, the worst first.
 * <ul>
 * <li>It is down while no majority of the voters is connected, after the cluster has removed this machine, and while a
 * domain that it has taken over is panicked or cannot save its state.</li>
 * <li>It is out of service while the machine joins or leaves, and while its own domain does not run on it.</li>
 * <li>It is {@link #DEGRADED} while any domain does not run, the link to a machine that is up is not connected, messages
 * wait for another version, or this machine's Raft log cannot be written.</li>
 * </ul>
 * With PostgreSQL, the database takes the place of the voters, and all domains that the pod runs are judged here.
 * A pod is also down while it refuses calls after an outage of the database.
 */
@Internal
public final class KayClusterHealthIndicator extends AbstractHealthIndicator {

    /** This machine serves, but a part of the cluster does not work. */
    public static final Status DEGRADED = ClusterFindings.DEGRADED;

    private final ClusteredSystem clustered;
    private final @Nullable Duration oldestSnapshot;
    private final StatusAggregator aggregator;
    private final PanicScope smallestScope;
    private final MovePauses pauses = new MovePauses(System::nanoTime);
    private final ExpectedLinks expected = new ExpectedLinks(System::nanoTime);

    /**
     * Creates an indicator for Spring's default order of statuses, so it is down instead of degraded.
     *
     * @param clustered this machine's part of the cluster
     */
    public KayClusterHealthIndicator(ClusteredSystem clustered) {
        this(clustered, null, StatusAggregator.getDefault());
    }

    /**
     * Creates an indicator.
     *
     * @param clustered this machine's part of the cluster
     * @param oldestSnapshot the age above which the last snapshot of a domain that was taken over is too old, more than
     *     zero; null for any age
     * @param aggregator that of the application. If it ignores {@link #DEGRADED}, the indicator is down instead
     */
    public KayClusterHealthIndicator(ClusteredSystem clustered, @Nullable Duration oldestSnapshot,
            StatusAggregator aggregator) {
        this(clustered, oldestSnapshot, aggregator, PanicScope.TYPE);
    }

    /**
     * Creates an indicator that may be that of a pod.
     *
     * @param clustered this machine's part of the cluster
     * @param oldestSnapshot the age above which a domain's last snapshot is too old, more than zero; null for any age
     * @param aggregator that of the application. If it ignores {@link #DEGRADED}, the indicator is down instead
     * @param smallestScope the smallest scope of a panic in a pod's domains that takes the health down
     */
    public KayClusterHealthIndicator(ClusteredSystem clustered, @Nullable Duration oldestSnapshot,
            StatusAggregator aggregator, PanicScope smallestScope) {
        super("kay cluster health check failed");
        this.smallestScope = smallestScope;
        this.clustered = clustered;
        this.oldestSnapshot =
                oldestSnapshot == null ? null : Durations.requirePositive("oldestSnapshot", oldestSnapshot);
        this.aggregator = aggregator;
        clustered.cluster().addListener(pauses);
        clustered.cluster().addListener(expected);
    }

    @Override
    protected void doHealthCheck(Health.Builder builder) {
        Cluster cluster = clustered.cluster();
        ClusterTable table = clustered.table();
        Optional<ClusterMachine.State> state = state(cluster);
        ClusterFindings findings = new ClusterFindings();
        if (table.hasFronts()) {
            findings.database(cluster.leader(), cluster.obstacle());
            findings.pod(state, clustered.whyNotServing());
        } else {
            findings.leader(cluster.leader(), cluster.obstacle());
            findings.self(state, clustered.whyNotServing());
        }
        for (Engine system : clustered.systems()) {
            if (table.hasFronts()) {
                findings.hosted(system.domain(),
                        new KayHealthIndicator(system.inspector(), oldestSnapshot, smallestScope).health());
            } else if (!system.equals(clustered.system())) {
                findings.takenOver(system.domain(),
                        new KayHealthIndicator(system.inspector(), oldestSnapshot, PanicScope.INSTANCE).health());
            }
        }
        if (table.hasFronts()) {
            clustered.system().endpoint().refusal().ifPresent(findings::refusedCalls);
        }
        if (state.isPresent()) { // a removed machine's table is out of date
            findings.domains(table, pauses);
            findings.links(expected.among(clustered.links(), table));
            findings.heldUp(clustered.streamsHeldUp());
            findings.voters(cluster.voters(), table);
        }
        builder.withDetail("machine", clustered.machine())
                .withDetail("machines", List.copyOf(table.machines().keySet()));
        long parked = clustered.systems().stream().map(Engine::inspector).mapToLong(KayHealthIndicator::parked).sum();
        if (parked > 0) {
            builder.withDetail("parked", parked);
        }
        findings.report(builder, aggregator);
    }

    /** The name alone could be that of a later start of this machine. */
    private static Optional<ClusterMachine.State> state(Cluster cluster) {
        try {
            return Optional.of(cluster.self().state());
        } catch (ClusterException _) {
            return Optional.empty();
        }
    }
}
