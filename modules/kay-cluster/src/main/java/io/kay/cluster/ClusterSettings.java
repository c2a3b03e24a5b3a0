package io.kay.cluster;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

import io.kay.api.Internal;
import io.kay.internal.guard.Durations;
import io.kay.internal.lifecycle.EngineModule;

/**
 * How a machine takes part in a cluster.
 *
 * <p>All machines need the same byte order, and the same actor classes to resume each other's domains. A cluster gives
 * out 8,192 numbers of domains. A machine that has no domain takes a new one, and without a snapshot directory it does
 * so at each start.
 *
 * <h2>Membership with voters</h2>
 *
 * <p>All machines share one table, which says who belongs to the cluster and which machine runs which domain. They
 * replicate it with Raft, by MicroRaft over JGroups. Both run inside the application, so there is no server to install.
 * Messages of actors do not pass through them, but through kay's own links. Both ports use TCP and the same
 * certificate.
 *
 * <p>The voters elect a leader, and a change of the table is committed when a majority of them has it on disk. Other
 * machines follow the table and run domains, but do not vote. The leader removes unreachable machines, assigns domains
 * at a failover, and begins periodic cluster snapshots. Without a majority, domains keep running and exchanging
 * messages, but no machine joins or is removed, and no domain moves.
 *
 * <p>The first start needs all voters, and later starts need a majority. A leader that stops hands over first. After
 * its crash, an election begins when it is unreachable, or was silent for half of the {@link #detection()} time and at
 * least 3 s. Heartbeats are sent eight times in each detection time. They have platform threads of their own, so a
 * machine stays in the cluster while your code occupies all virtual threads or the common pool.
 *
 * <p>kay limits the logger {@code io.microraft} to errors with Logback, Log4j 2, {@code java.util.logging} and
 * slf4j-simple. Set it to {@code DEBUG} to see more.
 *
 * <h2>The Raft log</h2>
 *
 * <p>Each machine has one file, {@code <machine>.raft}, in its {@link #directory()}. Never restore it from a backup;
 * start without it instead.
 *
 * <ul>
 * <li>If it is missing on a minority of the voters, the machine catches up, votes again, and only then joins.
 * <li>If it is missing on a majority, nothing is decided, and the error names the way out. No new cluster is founded
 *     while a connected machine remembers the old one. But a machine that names only itself as a voter founds a new
 *     cluster if it has lost its file and finds no other machine.
 * <li>If it is damaged, newer, another machine's or in use, the start is refused, and the file stays as it is.
 * <li>If it is from another cluster, the machines ignore each other, with a warning.
 * <li>If it cannot be written, as on a full disk, a running machine logs an error and follows without voting. It tries
 *     again each second.
 * </ul>
 *
 * <p>The table records for each domain its epoch, its newest snapshot, and whether it has a journal or commit log. It
 * hears of a snapshot within about a second, and only while it has a majority. The file {@code domain.properties} in
 * the domain's folder names the cluster and the epoch, and lists all domains.
 *
 * <p>If all machines start without their Raft logs, the new table waits for all voters and is rebuilt from those files.
 * Domains keep their numbers and keys, also those whose machines come later, and resume as after a crash. Cluster
 * snapshots, drains and changes of the voters are forgotten.
 *
 * <h2>Failover</h2>
 *
 * <p>Nothing is lost if the network cuts a machine off for less than the detection time. After that and the
 * {@link #patience()}, the leader removes it. It runs until it hears of that, and then stops. After a restart of all
 * machines, a failover waits up to the {@link #joinTimeout()} for the machine of each domain, so that the first ones do
 * not take the domains of all. Move the domain to end that wait.
 *
 * <p>With commits, the next machine takes a domain even from a removed one that still holds the lock of its folder. An
 * owner changes the folder only through a symbolic link beside it, {@code .domain-N.fence-...}. The successor removes
 * that link, and replaces the lock, the log and {@code ids} by new files, which needs room for a copy of the log. So a
 * former owner that wakes changes nothing there.
 *
 * <p>The owner looks for its link after each flush, before anything leaves. Reads wait for such a look too, so they
 * wait for a slow handler or a commit under way. A deposed owner fails all calls with a
 * {@link io.kay.commits.CommitException}.
 *
 * <ul>
 * <li>If the file system has no symbolic links, kay warns at the start, and the lock of a frozen owner blocks the
 *     failover. So does a process that freezes while it restores the domain.
 * <li>Network storage must show the current names of a directory once that is opened, as NFS does unless it is mounted
 *     with {@code nocto}. This fencing is tested on local file systems only.
 * </ul>
 *
 * <h2>Missing or older state</h2>
 *
 * <p>The voters record what each domain has stored. Each start, failover and move compares that with the folder
 * {@code domain-N}. If they differ, kay refuses, names the folder and changes nothing.
 *
 * <table class="striped">
 * <caption>Missing or older state</caption>
 * <tr><th>the folder</th> <th>way out</th> <th>last resort</th></tr>
 * <tr><td>is missing or empty, or {@code kay.snapshot.directory} is not set</td> <td>Mount the volume, or copy the
 *     folder while the domain is stopped.</td> <td>Give the domain up, or accept the loss of its instances.</td></tr>
 * <tr><td>is older, or lacks its newest snapshot, its journal or {@code domain.properties}</td> <td>The same.</td>
 *     <td>Accept the loss. The domain resumes from what is there, and may give out ids again.</td></tr>
 * <tr><td>belongs to another cluster or domain</td> <td>Mount the right volume, or move the folder away.</td>
 *     <td></td></tr>
 * <tr><td>is newer than the voters' record</td> <td>Follow "Lost majority" in the manual.</td> <td></td></tr>
 * </table>
 *
 * <p>To accept a loss, start with the refusal's token in {@code kay.cluster.accept-loss}; separate several by commas. A
 * token accepts that one loss only.
 *
 * <p>kay cannot notice a copy that has the newest known snapshot but a shorter log. So copy a folder only while its
 * domain is stopped. If all voters start without both their directories, they begin a new cluster. It refuses the old
 * volumes until you take the steps for a lost majority.
 *
 * <h2>A frozen machine</h2>
 *
 * <p>Without commits, a machine that is frozen or cut off keeps the lock of its domain's folder, so no other can resume
 * the domain. After {@code kay.cluster.patience}, the health of all machines and the log of the waiting one name the
 * owner and its process id. Kill that process, and the domain resumes.
 *
 * <p>With commits, the next machine takes the domain anyway, by removing the owner's symbolic link
 * {@code .domain-N.fence-…}. Never remove that link yourself: the domain would refuse all work until its machine
 * restarts. Backups do not need the links.
 *
 * <h2>Switching between one process and a cluster</h2>
 *
 * <ul>
 * <li>A single process refuses the state of a cluster with several domains. But it cannot know of domains that began on
 *     other disks after its own last ran, and starts without those.
 * <li>A cluster that has begun without a single process's state refuses it. Begin a new cluster with that machine as a
 *     voter.
 * <li>Both refuse a directory with a single process's state beside folders of domains. Move one of the two away.
 * </ul>
 *
 * @param cluster name of the cluster; machines of another one are ignored
 * @param machine its name, unique in the cluster; the same one at each start
 * @param voters names of the machines that decide, the same on all machines. With 1, none may fail; with 3, one; with
 *            5, two. A new value takes effect once all machines were started with it and all that it names have joined;
 *            {@link Cluster#changeVoters} needs no restart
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
     * <p>On both ports, each side verifies the other's authority. A link also verifies the name of the host that it
     * dials. Membership dials IP addresses, and relies on each machine checking its own certificate before either port
     * shows it.
     *
     * <p>That check fails the start if there is no private key, or if the certificate does not name the
     * {@link #host()}. Unless it is self-signed, the certificate must also not have expired, and its extended key usage
     * must not lack {@code serverAuth} or {@code clientAuth}. In Spring, a missing or empty trust store fails the start
     * too. At a reload, these mistakes log an error, and the previous bundle stays in use.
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
