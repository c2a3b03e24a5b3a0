package io.kay.cluster;

import java.io.DataInput;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

import org.jgroups.PhysicalAddress;
import org.jgroups.protocols.FD_ALL3;
import org.jgroups.protocols.FRAG4;
import org.jgroups.protocols.JDBC_PING2;
import org.jgroups.protocols.MERGE3;
import org.jgroups.protocols.MFC;
import org.jgroups.protocols.TCP;
import org.jgroups.protocols.TCPPING;
import org.jgroups.protocols.UFC;
import org.jgroups.protocols.UNICAST3;
import org.jgroups.protocols.VERIFY_SUSPECT2;
import org.jgroups.protocols.dns.DNS_PING;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.protocols.pbcast.NAKACK2;
import org.jgroups.protocols.pbcast.STABLE;
import org.jgroups.protocols.raft.ELECTION2;
import org.jgroups.protocols.raft.FileBasedLog;
import org.jgroups.protocols.raft.NO_DUPES;
import org.jgroups.protocols.raft.PersistentState;
import org.jgroups.protocols.raft.RAFT;
import org.jgroups.protocols.raft.REDIRECT;
import org.jgroups.stack.IpAddress;
import org.jgroups.stack.Protocol;
import org.jgroups.util.ByteArrayDataInputStream;
import org.jgroups.util.DefaultSocketFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The protocols of a JGroups channel, from the network up. */
final class JGroupsStack {

    private static final Logger LOG = LoggerFactory.getLogger(JGroupsStack.class);
    private static final int CONNECT_TIMEOUT = 300;
    /** Far more than a table. Longer messages are refused before memory is taken for them. */
    private static final int MAX_MESSAGE = 64 << 20;
    private static final int HEARTBEATS = 8;
    /** Milliseconds in which a machine that finds no cluster waits for others that start at the same time. */
    private static final int TOGETHER = 3_000;
    /** The same for a machine that knows of no others. */
    private static final int ALONE = 500;
    private static final int RESEND_INTERVAL = 50;

    private final ClusterSettings settings;
    /** JGroups reads it at each search for members, so it always has current addresses. */
    private final Collection<PhysicalAddress> seeds = new CopyOnWriteArraySet<>();

    private final NetworkProblems problems;

    JGroupsStack(ClusterSettings settings) {
        this(settings, new NetworkProblems(System::nanoTime));
    }

    JGroupsStack(ClusterSettings settings, NetworkProblems problems) {
        this.settings = settings;
        this.problems = problems;
    }

    /** Without flow control, which would make a sender wait for a frozen machine. */
    Protocol[] protocols() throws IOException {
        return new Protocol[] {
                transport(),
                new JGroupsDiscovery(settings, problems),
                new JGroupsJoinFilter(),
                new MERGE3().setMinInterval(1_000).setMaxInterval(4_000),
                new FD_ALL3().setTimeout(settings.detection().toMillis()).setInterval(heartbeat()),
                new VERIFY_SUSPECT2().setTimeout(1_000),
                new NAKACK2().logDiscardMessages(false), // a joiner's first messages may overtake the view
                new UNICAST3(),
                new STABLE(),
                new GMS().setJoinTimeout(isAlone() ? ALONE : TOGETHER).printLocalAddress(false),
                new FRAG4().setFragSize(60_000)};
    }

    Protocol[] protocols(JGroupsVoting voting) throws IOException {
        List<Protocol> stack = new ArrayList<>(List.of(
                transport(),
                discovery(),
                new MERGE3().setMinInterval(1_000).setMaxInterval(4_000),
                new FD_ALL3().setTimeout(settings.detection().toMillis()).setInterval(heartbeat()),
                new VERIFY_SUSPECT2().setTimeout(1_000),
                new NAKACK2(),
                new UNICAST3(),
                new STABLE(),
                new NO_DUPES(),
                new GMS().setJoinTimeout(isAlone() ? ALONE : TOGETHER).printLocalAddress(false),
                new UFC(),
                new MFC(),
                new FRAG4().setFragSize(60_000),
                voting,
                new ELECTION2(),
                raft(),
                new REDIRECT()));
        return stack.toArray(Protocol[]::new);
    }

    /** Milliseconds between signs of life. */
    private long heartbeat() {
        return settings.detection().toMillis() / HEARTBEATS;
    }

    private TCP transport() throws IOException {
        TCP tcp = new JGroupsTransport(heartbeat());
        tcp.setBindAddress(InetAddress.getByName(settings.host()));
        tcp.setBindPort(settings.port() + 1);
        tcp.setPortRange(0);
        tcp.disableDiagnostics();
        tcp.setSockConnTimeout(CONNECT_TIMEOUT);
        tcp.tcpNodelay(true); // else the news that an entry is agreed may wait 40 ms for an acknowledgement
        tcp.setMaxLength(MAX_MESSAGE);
        tcp.nonBlockingSends(true).maxSendQueue(4_096);
        tcp.logAcceptError(false);
        settings.tls().ifPresent(context -> tcp.setSocketFactory(new TlsSockets(context)));
        return tcp;
    }

    private Protocol discovery() throws UnknownHostException {
        return switch (settings.discovery()) {
            case Discovery.Seeds _ -> {
                lookUpSeeds();
                seeds.add(new IpAddress(InetAddress.getByName(settings.host()), settings.port() + 1));
                yield new TCPPING().setInitialHosts2(seeds).setPortRange(0);
            }
            case Discovery.Dns dns -> new DNS_PING().setDNSQuery(dns.name());
            case Discovery.Jdbc jdbc -> new JDBC_PING2().setDataSource(jdbc.dataSource());
        };
    }

    private boolean isAlone() {
        return settings.voters().equals(List.of(settings.machine()))
                && settings.discovery() instanceof Discovery.Seeds(List<InetSocketAddress> addresses)
                && addresses.stream().allMatch(this::isOwn);
    }

    private boolean isOwn(InetSocketAddress seed) {
        return seed.getPort() == settings.port() + 1
                && (seed.getHostString().equals(settings.host()) || seed.getHostString().equals(settings.machine()));
    }

    /** Looks up the host names of the seeds again. One that is unknown now may be known later. */
    void lookUpSeeds() {
        if (settings.discovery() instanceof Discovery.Seeds(List<InetSocketAddress> addresses)) {
            for (InetSocketAddress address : addresses) {
                try {
                    seeds.add(new IpAddress(InetAddress.getByName(address.getHostString()), address.getPort()));
                } catch (UnknownHostException e) {
                    LOG.debug("The seed {} is unknown now", address, e);
                }
            }
        }
    }

    /** Whether the directory has entries from an earlier start. */
    boolean hasEntries() throws Exception {
        try (FileBasedLog log = new FileBasedLog()) {
            log.init(logDirectory().toString(), Map.of());
            return log.lastAppended() > 0;
        }
    }

    /** Shows the replica all that the directory has. Once Raft runs, it writes there whatever the replica says. */
    void requireKnownFormat(Consensus.Replica replica) throws Exception {
        try (FileBasedLog log = new FileBasedLog()) {
            log.init(logDirectory().toString(), Map.of());
            ByteBuffer snapshot = log.getSnapshot();
            if (snapshot != null) {
                ByteArrayDataInputStream in = new ByteArrayDataInputStream(snapshot);
                new PersistentState().readFrom(in); // Raft's own part comes first
                replica.requireKnownFormat(logDirectory().resolve("state_snapshot.raft"), readSnapshot(in));
            }
            Path entries = logDirectory().resolve("entries.raft");
            log.forEach((entry, _) -> {
                if (entry != null && !entry.internal() && entry.length() > 0) {
                    replica.requireKnownFormat(entries,
                            Proposals.entry(entry.command(), entry.offset(), entry.length()));
                }
            });
        }
    }

    /** Reads the replica's part of a snapshot of Raft. */
    static byte[] readSnapshot(DataInput in) throws IOException {
        byte[] snapshot = new byte[in.readInt()];
        in.readFully(snapshot);
        return snapshot;
    }

    private Path logDirectory() {
        return settings.directory().toAbsolutePath().resolve(settings.machine() + ".log");
    }

    private RAFT raft() {
        RAFT raft = new JGroupsRaft();
        raft.raftId(settings.machine());
        raft.members(settings.voters());
        raft.logClass(FileBasedLog.class.getName());
        raft.logDir(settings.directory().toAbsolutePath().toString());
        raft.logUseFsync(true); // else a power cut could undo what was agreed, and a domain had two owners
        // Machines get the entries that they lack after the leader was idle for this long.
        raft.resendInterval(RESEND_INTERVAL);
        return raft;
    }

    /** All sockets of a channel, with TLS. */
    private final class TlsSockets extends DefaultSocketFactory {

        private final Supplier<SSLContext> context;

        TlsSockets(Supplier<SSLContext> context) {
            this.context = context;
        }

        @Override
        public Socket createSocket(String service) {
            return new TlsSocket(context, problems);
        }

        @Override
        public ServerSocket createServerSocket(String service) throws IOException {
            return new TlsSocket.Server(context, problems);
        }
    }
}
