package io.kay.spring.boot.autoconfigure;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.validation.Errors;
import org.springframework.validation.Validator;

import io.kay.cluster.FixedDomains;
import io.kay.cluster.Recovery;

/**
 * Properties of a cluster. They validate themselves, as {@link KayProperties} do.
 *
 * @param enabled Whether this process is part of a cluster. Needs kay-cluster.
 * @param name Name of the cluster. Processes of another one are ignored.
 * @param machine Name of this process, unique in the cluster. With voters, it must be the same at each start. Defaults
 *     to the host name.
 * @param voters Names of the 1, 3 or 5 machines that decide, the same on all machines. Other machines only follow.
 *     Defaults to this machine alone.
 * @param host Host name or IP address at which the others reach this process.
 * @param port Port for messages, 1 to 65534. With voters, the next port is for membership.
 * @param discovery How this machine finds the others.
 * @param sslBundle Bundle in spring.ssl.bundle that protects all connections within the cluster. Needed except on
 *     loopback.
 * @param insecure Whether hosts other than loopback may connect without TLS.
 * @param directory Directory of this machine's Raft log. It must survive a restart.
 * @param joinTimeout Timeout for joining the cluster at the start, up to 1d.
 * @param detection Time without a heartbeat after which a process counts as unreachable, 2s to 1d.
 * @param patience How much longer an unreachable process belongs to the cluster, up to 1d.
 * @param failover Whether other machines resume the domains of one that leaves or fails. Needs a kay.snapshot.directory
 *     that all machines share.
 * @param snapshotInterval Pause between two snapshots of the whole cluster, up to 1d. With 0, none is scheduled. Needs
 *     kay.snapshot.directory.
 * @param recovery What rolls back to a snapshot when a machine fails: its domain, or the whole cluster. The latter
 *     needs kay.cluster.snapshot-interval, and a restart of all machines afterwards.
 * @param acceptLoss Tokens from a refused start, separated by commas. Each lets the machine start despite that one loss
 *     of state.
 * @param domains Number of domains that spread over the pods, 1 to 62. Needed with kay.store.type=jdbc, and fixed at
 *     the first start.
 */
@ConfigurationProperties("kay.cluster")
record KayClusterProperties(@DefaultValue("false") boolean enabled, @DefaultValue("kay") String name,
        @Nullable String machine, @DefaultValue List<String> voters, @DefaultValue("127.0.0.1") String host,
        @DefaultValue("7400") int port, @DefaultValue Discovery discovery, @Nullable String sslBundle,
        @DefaultValue("false") boolean insecure, @DefaultValue("kay-cluster") Path directory,
        @DefaultValue("60s") Duration joinTimeout, @DefaultValue("8s") Duration detection,
        @DefaultValue("2s") Duration patience, @DefaultValue("false") boolean failover,
        @DefaultValue("0") Duration snapshotInterval, @DefaultValue("domain") Recovery recovery,
        @Nullable String acceptLoss, @Nullable Integer domains) implements Validator {

    private static final int MAX_PORT = 65_534;
    private static final int MOST_VOTERS = 5;
    private static final String MACHINE = "[\\w.-]{1,100}";
    private static final String SEED = ".+:\\d{1,5}";
    private static final Duration DAY = Duration.ofDays(1);
    private static final Duration SHORTEST_DETECTION = Duration.ofSeconds(2);

    @Override
    public boolean supports(Class<?> type) {
        return type == KayClusterProperties.class;
    }

    @Override
    public void validate(Object target, Errors errors) {
        ((KayClusterProperties) target).validate(new Ranges(errors));
    }

    private void validate(Ranges ranges) {
        ranges.check("name", !name.isBlank(), "must not be blank");
        ranges.check("machine", machine == null || machine.matches(MACHINE),
                "must be 1 to 100 letters, digits, dots, hyphens and underscores");
        if (domains != null) {
            String unset = "must not be set with kay.cluster.domains: ";
            ranges.check("domains", domains >= 1 && domains <= FixedDomains.MAX, "must be 1 to " + FixedDomains.MAX);
            ranges.check("voters", voters.isEmpty(), unset + "the database decides");
            ranges.check("discovery", discovery.isEmpty(), unset + "machines find each other in the database");
            ranges.check("snapshot-interval", snapshotInterval.isZero(), unset + "back the database up instead");
        }
        ranges.check("voters", voters.isEmpty() || isOddNumberOfNames(), "must be 1, 3 or 5 different machines");
        ranges.check("voters", !voters.isEmpty() || discovery.isEmpty() || domains != null,
                "must name the 1, 3 or 5 machines that decide, as there are others to discover");
        ranges.check("host", !host.isBlank(), "must not be blank");
        ranges.check("port", port >= 1 && port <= MAX_PORT, "must be 1 to " + MAX_PORT);
        ranges.check("discovery.seeds", discovery.seeds.stream().allMatch(seed -> seed.matches(SEED)),
                "must each be host:port, with the membership port of a machine");
        ranges.check("discovery", discovery.count() <= 1, "must be one of seeds, dns and jdbc");
        ranges.check("join-timeout", isUpToADay(joinTimeout), "must be more than 0, up to 1d");
        ranges.check("detection", isUpToADay(detection) && detection.compareTo(SHORTEST_DETECTION) >= 0,
                "must be 2s to 1d");
        ranges.check("patience", isUpToADay(patience), "must be more than 0, up to 1d");
        ranges.check("snapshot-interval", snapshotInterval.isZero() || isUpToADay(snapshotInterval), "must be 0 to 1d");
        ranges.check("recovery", recovery == Recovery.DOMAIN || !snapshotInterval.isZero(),
                "must be domain, unless kay.cluster.snapshot-interval is set");
    }

    private boolean isOddNumberOfNames() {
        return voters.size() % 2 == 1 && voters.size() <= MOST_VOTERS
                && new HashSet<>(voters).size() == voters.size()
                && voters.stream().allMatch(voter -> voter.matches(MACHINE));
    }

    private static boolean isUpToADay(Duration value) {
        return value.isPositive() && value.compareTo(DAY) <= 0;
    }

    /**
     * How a machine finds the others. At most one way can be set. By default, the names of the voters are looked up as host
     * names.
     *
     * @param seeds Machines as host:port, with the port after their kay.cluster.port. Defaults to the voters as host
     *     names.
     * @param dns DNS name of all machines, such as a headless service of Kubernetes.
     * @param jdbc Whether machines find each other by a table in the application's database. A silent login or
     *     statement is given up after 10s; a Hikari pool needs the driver's loginTimeout to survive that.
     */
    record Discovery(@DefaultValue List<String> seeds, @Nullable String dns,
            @DefaultValue("false") boolean jdbc) {

        private int count() {
            return (seeds.isEmpty() ? 0 : 1) + (dns == null ? 0 : 1) + (jdbc ? 1 : 0);
        }

        private boolean isEmpty() {
            return count() == 0;
        }
    }
}
