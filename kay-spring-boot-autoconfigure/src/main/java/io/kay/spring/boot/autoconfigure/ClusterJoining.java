package io.kay.spring.boot.autoconfigure;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.ssl.SslBundles;

import io.kay.cluster.ClusterException;
import io.kay.cluster.ClusterSettings;
import io.kay.cluster.ClusteredSystem;
import io.kay.cluster.Consensus;
import io.kay.cluster.Discovery;
import io.kay.cluster.FixedDomains;
import io.kay.cluster.Recovery;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.internal.storage.copy.StateCopy;
import io.kay.jdbc.JdbcConsensus;
import io.kay.jdbc.JdbcStore;
import io.kay.link.DomainIdentity;
import io.kay.remote.DomainStore;
import io.kay.spring.boot.actuate.endpoint.RecentDeadLetters;

/** Joins the cluster that the properties describe. */
final class ClusterJoining {

    private final KayClusterProperties cluster;
    private final KayProperties properties;
    private final ActorSystemFactory factory;
    private final @Nullable RecentDeadLetters deadLetters;

    ClusterJoining(KayClusterProperties cluster, KayProperties properties, ActorSystemFactory factory,
            @Nullable RecentDeadLetters deadLetters) {
        this.cluster = cluster;
        this.properties = properties;
        this.factory = factory;
        this.deadLetters = deadLetters;
    }

    ClusteredSystem join(ObjectProvider<SslBundles> bundles, ObjectProvider<DataSource> dataSource,
            @Nullable DomainStore store) {
        if (store instanceof StateCopy copy) {
            return ClusteredSystem.ofCopy(copy, factory.inBrowser(), this::builderOnStore);
        }
        if (properties.snapshot().dryRun() && store != null) {
            throw new DryRunException(PodDryRun.of(store, () -> factory.builder(Path.of(""))));
        }
        if (properties.snapshot().dryRun()) {
            throw new ClusterStartException("A machine of a cluster cannot make a dry run, as joining is a change.",
                    "Set kay.cluster.enabled to false for it, and kay.snapshot.directory to that of one domain.");
        }
        checkSnapshots();
        String machine = machine();
        List<String> voters = cluster.voters().isEmpty() ? List.of(machine) : cluster.voters();
        ClusterSettings settings = new ClusterSettings(cluster.name(), machine, voters, cluster.host(), cluster.port(),
                discovery(voters, dataSource), certificates(bundles), cluster.directory(), cluster.joinTimeout(),
                cluster.detection(), cluster.patience(), cluster.failover(), cluster.snapshotInterval(),
                cluster.recovery());
        if (store != null || cluster.domains() != null) {
            return joinAsPod(settings, store);
        }
        try {
            return ClusteredSystem.join(settings, factory.builder(null).actorTypes(), factory.inBrowser(),
                    Optional.ofNullable(properties.snapshot().directory()), properties.shutdown().drainTimeout(),
                    this::build, Objects.requireNonNullElse(cluster.acceptLoss(), ""));
        } catch (ClusterException e) {
            throw explained(e);
        }
    }

    private ClusteredSystem joinAsPod(ClusterSettings settings, @Nullable DomainStore store) {
        Integer count = cluster.domains();
        if (store == null) {
            throw new ClusterStartException("kay.cluster.domains is " + count + ", but no database keeps the domains.",
                    "Set kay.store.type to jdbc, or remove kay.cluster.domains.");
        }
        if (count == null) {
            throw new ClusterStartException("A cluster with kay.store.type=jdbc needs a fixed number of domains.",
                    "Set kay.cluster.domains to the most machines that will ever share the work, such as 8.");
        }
        return ClusteredSystem.joinLater(settings, factory.builder(null).actorTypes(), factory.inBrowser(),
                properties.shutdown().drainTimeout(),
                new FixedDomains(count, store, InDatabase.consensus(store, settings), this::builderOnStore));
    }

    /** Apart, as kay-jdbc is optional. */
    private static final class InDatabase {

        static LongFunction<Consensus> consensus(DomainStore store, ClusterSettings settings) {
            return incarnation -> new JdbcConsensus((JdbcStore) store, settings, incarnation);
        }
    }

    private synchronized ActorSystemBuilder builderOnStore(int domain) {
        ActorSystemBuilder builder = factory.builder(Path.of("")); // a store replaces the directory with its cache
        return deadLetters == null ? builder : builder.deadLetters(deadLetters.begin(domain));
    }

    static ClusterStartException explainedForPod(ClusterException failure) {
        return new ClusterStartException(String.valueOf(failure.getMessage()),
                "Follow the description above, and start again.", failure);
    }

    private Engine build(DomainIdentity identity, Optional<Path> directory) {
        ActorSystemBuilder builder = factory.builder(directory.orElse(null)).domain(identity);
        if (deadLetters != null) {
            builder.deadLetters(deadLetters.begin(identity.number()));
        }
        return builder.build();
    }

    private void checkSnapshots() {
        if (cluster.snapshotInterval().isPositive() && properties.snapshot().directory() == null) {
            throw new ClusterStartException("kay.cluster.snapshot-interval is set, but this machine keeps no state.",
                    "Set kay.snapshot.directory, or remove kay.cluster.snapshot-interval.");
        }
        if (cluster.recovery() == Recovery.CLUSTER && properties.commits().enabled()) {
            throw new ClusterStartException("kay.cluster.recovery is cluster, which would undo acknowledged commits.",
                    "Set kay.cluster.recovery to domain: with commits, a crash leaves the domains consistent with each"
                            + " other. Or set kay.commits.enabled to false.");
        }
    }

    /** Adds which property to set. */
    static ClusterStartException explained(ClusterException failure) {
        String action = switch (failure.reason()) {
            case ADDRESS ->
                "Set kay.cluster.host to an address of this machine, and kay.cluster.port to a free port whose"
                        + " next one is free, too.";
            case NAME -> "Set kay.cluster.machine to a name that no other machine has, or stop the other one.";
            case MAJORITY -> "Follow the description above, if it names a way out. Start a majority of"
                    + " kay.cluster.voters, at the first start all of them. If they are running, check"
                    + " kay.cluster.discovery, kay.cluster.name and kay.cluster.ssl-bundle. If they are slow, set a"
                    + " longer kay.cluster.join-timeout.";
            case REFUSED -> String.valueOf(failure.getMessage()).contains("kay.cluster.accept-loss")
                    ? "Mount the volume with the newest state of this machine at kay.snapshot.directory, and start"
                            + " again. Only if that state is gone for good, set kay.cluster.accept-loss as described"
                            + " above; that cannot be undone."
                    : "Follow the description above, and start again. Keep what is in kay.snapshot.directory and"
                            + " kay.cluster.directory until the machine runs.";
            case OTHER ->
                "Follow the description above. kay.cluster.directory must be a directory that this machine can"
                        + " write and that no other machine uses.";
        };
        return new ClusterStartException(String.valueOf(failure.getMessage()), action, failure);
    }

    private String machine() {
        if (cluster.machine() != null) {
            return cluster.machine();
        }
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            throw new ClusterStartException("This machine does not know its own host name: " + e.getMessage(),
                    "Set kay.cluster.machine to a name that no other machine of the cluster has.", e);
        }
    }

    private Discovery discovery(List<String> voters, ObjectProvider<DataSource> dataSource) {
        KayClusterProperties.Discovery discovery = cluster.discovery();
        if (discovery.dns() != null) {
            return new Discovery.Dns(discovery.dns());
        }
        if (discovery.jdbc()) {
            DataSource found = dataSource.getIfUnique();
            if (found == null) {
                throw new ClusterStartException(
                        "kay.cluster.discovery.jdbc is true, but there is no single or primary DataSource bean.",
                        "Configure spring.datasource.url, or set kay.cluster.discovery.seeds instead.");
            }
            return new Discovery.Jdbc(found);
        }
        return Discovery.seeds(discovery.seeds().isEmpty()
                ? voters.stream().map(voter -> voter + ":" + (cluster.port() + 1)).toList()
                : discovery.seeds());
    }

    private Optional<Supplier<SSLContext>> certificates(ObjectProvider<SslBundles> bundles) {
        String bundle = cluster.sslBundle();
        if (bundle == null) {
            if (!cluster.insecure() && !isLoopback()) {
                throw new ClusterStartException(
                        "Other hosts could connect to " + cluster.host() + ", but kay.cluster.ssl-bundle is not set."
                                + " Without TLS, any computer that reaches this one can send any message to any actor.",
                        "Set kay.cluster.ssl-bundle to the name of a bundle in spring.ssl.bundle, or kay.cluster.host to"
                                + " 127.0.0.1. In a network that you trust, set kay.cluster.insecure to true.");
            }
            return Optional.empty();
        }
        try {
            return Optional.of(new ClusterCertificates(bundles.getObject(), bundle, cluster.host()));
        } catch (RuntimeException e) {
            throw new ClusterStartException("The SSL bundle " + bundle + " is unusable: " + e.getMessage(),
                    "Set kay.cluster.ssl-bundle to a bundle in spring.ssl.bundle that has a certificate with its private"
                            + " key, and the authority that signed those of the other machines.",
                    e);
        }
    }

    /** An unknown host is reported when it is bound. */
    private boolean isLoopback() {
        try {
            return InetAddress.getByName(cluster.host()).isLoopbackAddress();
        } catch (UnknownHostException _) {
            return false;
        }
    }
}
