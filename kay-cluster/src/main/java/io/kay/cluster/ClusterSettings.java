package io.kay.cluster;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

import io.kay.api.Internal;
import io.kay.guard.Durations;
import io.kay.lifecycle.EngineModule;

/**
 * How a machine takes part in a cluster.
 *
 * @param cluster name of the cluster; machines of another one are ignored
 * @param machine its name, unique in the cluster; the same one at each start
 * @param voters names of the machines that decide, the same on all machines and for the life of the cluster. With 1, none
 *            may fail; with 3, one; with 5, two
 * @param host IP address or host name of this machine, at which the others reach it
 * @param port port for links; {@code port + 1} is for membership
 * @param discovery how it finds the others
 * @param tls current certificate and trusted authorities, asked at each connection; empty for connections without TLS. The
 *            other side needs a certificate of a trusted authority, too. Who has one may send any message to any actor
 * @param directory where it keeps what was agreed; used by one machine at a time
 * @param joinTimeout how long it tries to join
 * @param detection after this time without a sign of life a machine counts as unreachable
 * @param patience how much longer an unreachable machine still belongs to the cluster
 * @param failover whether domains of machines that leave or fail resume on others; needs storage that all of them reach
 * @param snapshotInterval time from the end of one snapshot of the whole cluster to the start of the next; zero for none
 * @param recovery what goes back to a snapshot when a machine fails. {@link Recovery#CLUSTER} needs an interval
 */
public record ClusterSettings(String cluster, String machine, List<String> voters, String host, int port,
        Discovery discovery, Optional<Supplier<SSLContext>> tls, Path directory, Duration joinTimeout,
        Duration detection, Duration patience, boolean failover, Duration snapshotInterval, Recovery recovery) {

    /** The default name of a cluster. */
    public static final String CLUSTER = "kay";
    /** The default time to join. */
    public static final Duration JOIN_TIMEOUT = Duration.ofSeconds(60);
    /** The default time without a sign of life. */
    public static final Duration DETECTION = Duration.ofSeconds(8);
    /** The default patience. */
    public static final Duration PATIENCE = Duration.ofSeconds(2);

    static {
        EngineModule.shareWith(ClusterSettings.class);
    }

    private static final Duration MAX = Duration.ofDays(1);
    private static final Duration SHORTEST_DETECTION = Duration.ofSeconds(2);

    /** Checks the values. */
    public ClusterSettings {
        if (cluster.isBlank()) {
            throw new IllegalArgumentException("The name of the cluster is blank");
        }
        if (!machine.matches("[\\w.-]{1,100}")) {
            throw new IllegalArgumentException("The machine name \"" + machine
                    + "\" is not valid; use letters, digits, dots, hyphens and underscores, 100 at most");
        }
        voters = List.copyOf(voters);
        if (voters.size() % 2 == 0 || new HashSet<>(voters).size() < voters.size()) {
            throw new IllegalArgumentException("The voters are " + voters + "; name 1, 3 or 5 different machines");
        }
        if (port < 1 || port > 65_534) {
            throw new IllegalArgumentException("The port is " + port + "; use 1 to 65534");
        }
        Durations.requirePositive("The join timeout", joinTimeout, MAX);
        Durations.requirePositive("The detection time", detection, MAX);
        if (detection.compareTo(SHORTEST_DETECTION) < 0) {
            throw new IllegalArgumentException("The detection time is " + detection + "; use 2 s or more");
        }
        Durations.requirePositive("The patience", patience, MAX);
        if (!snapshotInterval.isZero() || recovery == Recovery.CLUSTER) {
            Durations.requirePositive("The snapshot interval", snapshotInterval, MAX);
        }
    }

    /**
     * Settings with the default name and times, without TLS and failover.
     *
     * @param machine as {@link #machine()}
     * @param voters as {@link #voters()}
     * @param host as {@link #host()}
     * @param port as {@link #port()}
     * @param discovery as {@link #discovery()}
     * @param directory as {@link #directory()}
     * @return the settings
     */
    public static ClusterSettings of(String machine, List<String> voters, String host, int port, Discovery discovery,
            Path directory) {
        return new ClusterSettings(CLUSTER, machine, voters, host, port, discovery, Optional.empty(), directory,
                JOIN_TIMEOUT, DETECTION, PATIENCE, false, Duration.ZERO, Recovery.DOMAIN);
    }

    /**
     * Changes the name of the cluster.
     *
     * @param value as {@link #cluster()}
     * @return a copy with this value
     */
    public ClusterSettings cluster(String value) {
        return new ClusterSettings(value, machine, voters, host, port, discovery, tls, directory, joinTimeout,
                detection, patience, failover, snapshotInterval, recovery);
    }

    /**
     * Protects all connections.
     *
     * @param context as {@link #tls()}
     * @return a copy with this value
     */
    public ClusterSettings tls(Supplier<SSLContext> context) {
        return new ClusterSettings(cluster, machine, voters, host, port, discovery, Optional.of(context), directory,
                joinTimeout, detection, patience, failover, snapshotInterval, recovery);
    }

    /**
     * Changes the times.
     *
     * @param join as {@link #joinTimeout()}
     * @param detect as {@link #detection()}
     * @param wait as {@link #patience()}
     * @return a copy with these values
     */
    public ClusterSettings times(Duration join, Duration detect, Duration wait) {
        return new ClusterSettings(cluster, machine, voters, host, port, discovery, tls, directory, join, detect, wait,
                failover, snapshotInterval, recovery);
    }

    /**
     * Changes whether domains resume on other machines.
     *
     * @param value as {@link #failover()}
     * @return a copy with this value
     */
    public ClusterSettings failover(boolean value) {
        return new ClusterSettings(cluster, machine, voters, host, port, discovery, tls, directory, joinTimeout,
                detection, patience, value, snapshotInterval, recovery);
    }

    /**
     * Lets the whole cluster take snapshots.
     *
     * @param interval as {@link #snapshotInterval()}
     * @param afterFailure as {@link #recovery()}
     * @return a copy with these values
     */
    public ClusterSettings snapshots(Duration interval, Recovery afterFailure) {
        return new ClusterSettings(cluster, machine, voters, host, port, discovery, tls, directory, joinTimeout,
                detection, patience, failover, interval, afterFailure);
    }

    /** How long a machine waits for a decision, in nanoseconds. After that time a silent machine is removed. */
    @Internal
    @SuppressWarnings("doclint:missing")
    public long decisionNanos() {
        return Durations.nanos(detection.plus(patience));
    }
}
