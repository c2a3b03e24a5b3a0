package io.kay.spring.boot.health;

import java.util.List;
import java.util.Optional;

import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;

import io.kay.cluster.Cluster;
import io.kay.cluster.ClusterMachine;
import io.kay.cluster.ClusteredSystem;
import io.kay.engine.Engine;
import io.kay.link.LinkView;

/**
 * The health of a machine as a part of its cluster. It is down while no majority of the voters is connected, after the
 * cluster has removed this machine, and while a domain of another machine that runs here is panicked. It is out of service
 * while the machine is joining or leaving.
 */
public final class KayClusterHealthIndicator extends AbstractHealthIndicator {

    private final ClusteredSystem clustered;

    /**
     * Creates an indicator.
     *
     * @param clustered this machine's part of the cluster
     */
    public KayClusterHealthIndicator(ClusteredSystem clustered) {
        super("kay cluster health check failed");
        this.clustered = clustered;
    }

    @Override
    protected void doHealthCheck(Health.Builder builder) {
        Cluster cluster = clustered.cluster();
        List<ClusterMachine> machines = cluster.machines();
        Optional<ClusterMachine> self =
                machines.stream().filter(machine -> machine.name().equals(clustered.machine())).findFirst();
        Optional<String> leader = cluster.leader();
        List<Integer> panicked = clustered.systems()
                .stream()
                .filter(system -> !system.equals(clustered.system()) && system.isPanicked())
                .map(Engine::domain)
                .toList();
        if (leader.isEmpty()) {
            down(builder, "No majority of the voters is connected");
        } else if (self.isEmpty()) {
            down(builder, "The cluster has removed this machine; start it again");
        } else if (self.get().state() != ClusterMachine.State.UP) {
            builder.outOfService();
        } else if (!panicked.isEmpty()) {
            down(builder, "Domains of other machines are panicked here: " + panicked);
        } else {
            builder.up();
        }
        builder.withDetail("machine", clustered.machine())
                .withDetail("state", self.map(machine -> machine.state().name()).orElse("REMOVED"))
                .withDetail("machines", machines.stream().map(ClusterMachine::name).toList());
        leader.ifPresent(name -> builder.withDetail("leader", name));
        List<String> disconnected =
                clustered.links().stream().filter(link -> !link.connected()).map(LinkView::machine).toList();
        if (!disconnected.isEmpty()) {
            builder.withDetail("disconnected", disconnected);
        }
    }

    private static void down(Health.Builder builder, String reason) {
        builder.down().withDetail("reason", reason);
    }
}
