package io.kay.cluster;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.net.BindException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

import org.jgroups.Address;
import org.jgroups.BytesMessage;
import org.jgroups.JChannel;
import org.jgroups.Message;
import org.jgroups.Receiver;
import org.jgroups.View;
import org.jgroups.protocols.raft.RAFT;
import org.jgroups.raft.Options;
import org.jgroups.raft.RaftHandle;
import org.jgroups.raft.StateMachine;
import org.jgroups.util.ExtendedUUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Agreement by Raft over JGroups. Only classes of this name's beginning know JGroups. */
final class JGroupsConsensus implements Consensus {

    private static final Logger LOG = LoggerFactory.getLogger(JGroupsConsensus.class);
    private static final byte[] INCARNATION = {'k', 'a', 'y'};
    private static final byte[] EMPTY = {0};
    /** After these milliseconds an open proposal is sent again, if nobody took it. */
    private static final int SOON = 100;
    /** The same, if the leader does not answer. */
    private static final int ANSWER = 2_000;
    /** The same, if it was agreed, but this machine has not heard of that. */
    private static final int LATER = 5_000;
    private static final int LOOK_UP = 5_000;
    private static final int GREETING = 500;

    private final ClusterSettings settings;
    private final Peer self;
    private final ScheduledExecutorService timer;
    private final Proposals proposals;
    /** Null until started. Written by the thread that starts, read by any. */
    private volatile @Nullable Connection connection;

    /** What one start consists of. */
    private record Connection(JChannel channel, RaftHandle raft) {}

    JGroupsConsensus(ClusterSettings settings, long incarnation) {
        this.settings = settings;
        self = new Peer(settings.machine(), incarnation);
        timer = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().daemon().name("kay-cluster-proposals").factory());
        proposals = new Proposals(incarnation, timer);
    }

    /** A process of the same name may be about to end, as when this machine was killed and started again at once. */
    @Override
    public void start(Replica replica) {
        JoinAttempts attempts = new JoinAttempts(settings);
        boolean warned = false;
        while (true) {
            try {
                connect(replica);
                return;
            } catch (SecurityException e) {
                String taken = "The cluster has a machine named " + self.name() + " already. ";
                if (attempts.nanosLeft() < 0) {
                    throw new ClusterException(ClusterException.Reason.NAME,
                            taken + "Give this machine another name, or stop the other one", e);
                }
                if (!warned) {
                    LOG.warn("{}Waiting until it has left", taken);
                    warned = true;
                }
                attempts.pause();
            }
        }
    }

    private void connect(Replica replica) {
        JGroupsStack stack = new JGroupsStack(settings);
        JGroupsVoting voting = new JGroupsVoting(settings.voters());
        JChannel channel = null;
        replica.clear();
        try {
            stack.requireKnownFormat(replica);
            if (stack.hasEntries()) {
                voting.allow();
            }
            channel = new JChannel(stack.protocols(voting));
            channel.setName(self.name());
            channel.addAddressGenerator(() -> ExtendedUUID.randomUUID(self.name())
                    .put(INCARNATION, ByteBuffer.allocate(Long.BYTES).putLong(self.incarnation()).array()));
            RaftHandle raft = new RaftHandle(channel, new Applier(replica, voting));
            channel.setReceiver(new Greetings(voting));
            channel.connect(settings.cluster());
            Connection current = new Connection(channel, raft);
            connection = current;
            ScheduledFuture<?> _ = timer.scheduleWithFixedDelay(stack::lookUpSeeds, LOOK_UP, LOOK_UP,
                    TimeUnit.MILLISECONDS);
            ScheduledFuture<?> _ =
                    timer.scheduleWithFixedDelay(() -> greet(current), 0, GREETING, TimeUnit.MILLISECONDS);
        } catch (Exception e) {
            if (channel != null) {
                channel.close();
            }
            throw failure(e);
        }
    }

    private RuntimeException failure(Exception e) {
        if (e instanceof ClusterException refusal) {
            return refusal;
        }
        Throwable cause = e;
        while (cause.getCause() != null && !(cause instanceof SecurityException)) {
            cause = cause.getCause();
        }
        return cause instanceof SecurityException taken ? taken
                : new ClusterException(
                        cause instanceof BindException ? ClusterException.Reason.ADDRESS
                                : ClusterException.Reason.OTHER,
                        self.name() + " cannot take part in a cluster at " + settings.host() + ":"
                                + (settings.port() + 1) + " with the directory " + settings.directory() + ": " + cause,
                        e);
    }

    /** Hands agreed entries to the replica. Called by one thread of JGroups. */
    private final class Applier implements StateMachine {

        private final Replica replica;
        private final JGroupsVoting voting;

        Applier(Replica replica, JGroupsVoting voting) {
            this.replica = replica;
            this.voting = voting;
        }

        @Override
        public byte[] apply(byte[] data, int offset, int length, boolean serialize) {
            proposals.apply(data, offset, length, replica);
            if (!voting.isAllowed() && proposals.isOwn(data, offset)) {
                voting.allow();
            }
            return EMPTY;
        }

        @Override
        public void readContentFrom(DataInput in) throws IOException {
            replica.restore(JGroupsStack.readSnapshot(in));
        }

        @Override
        public void writeContentTo(DataOutput out) throws IOException {
            byte[] snapshot = replica.snapshot();
            out.writeInt(snapshot.length);
            out.write(snapshot);
        }
    }

    /** Hears from machines that have no entries. */
    private record Greetings(JGroupsVoting voting) implements Receiver {

        @Override
        public void receive(Message message) {
            voting.isEmpty(peer(message.src()).name());
        }
    }

    /** Tells the others that this machine has no entries. */
    private static void greet(Connection connection) {
        if (connection.raft.lastApplied() == 0) {
            try {
                connection.channel.send(new BytesMessage(null, EMPTY));
            } catch (Exception e) {
                LOG.debug("Disconnected", e);
            }
        }
    }

    private static Peer peer(Address address) {
        ExtendedUUID parts = (ExtendedUUID) address;
        return new Peer(new String(parts.get(RAFT.raft_id_key), StandardCharsets.UTF_8),
                ByteBuffer.wrap(parts.get(INCARNATION)).getLong());
    }

    @Override
    public CompletableFuture<String> propose(byte[] entry) {
        return proposals.add(entry, number -> send(number, 0));
    }

    private void send(long number, int delay) {
        try {
            ScheduledFuture<?> _ = timer.schedule(() -> attempt(number), delay, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            proposals.fail(closed());
        }
    }

    private void attempt(long number) {
        byte[] bytes = proposals.bytes(number);
        Connection current = connection;
        if (bytes == null) {
            return;
        }
        if (current == null) {
            send(number, SOON);
            return;
        }
        try {
            CompletableFuture<byte[]> _ = current.raft.setAsync(bytes, 0, bytes.length, Options.create(true))
                    .orTimeout(ANSWER, TimeUnit.MILLISECONDS)
                    .whenComplete((_, failure) -> send(number, failure == null ? LATER : SOON));
        } catch (Exception e) {
            LOG.debug("No leader takes an entry", e);
            send(number, SOON);
        }
    }

    /** Tells only RAFT, as REDIRECT would hand the entry to another leader. */
    @Override
    public CompletableFuture<?> decide(byte[] entry) {
        Connection current = connection;
        if (current == null) {
            return CompletableFuture.failedFuture(closed());
        }
        byte[] bytes = proposals.once(entry);
        try {
            return current.raft.raft()
                    .setAsync(bytes, 0, bytes.length, Options.create(true))
                    .orTimeout(ANSWER, TimeUnit.MILLISECONDS);
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private ClusterException closed() {
        return new ClusterException(self.name() + " has left the cluster");
    }

    @Override
    public Set<Peer> reachable() {
        Connection current = connection;
        View view = current == null ? null : current.channel.getView();
        Set<Peer> peers = new HashSet<>();
        if (view != null) {
            Arrays.stream(view.getMembersRaw()).forEach(address -> peers.add(peer(address)));
        }
        return peers;
    }

    @Override
    public Optional<Leader> leader() {
        Connection current = connection;
        if (current == null) {
            return Optional.empty();
        }
        return Optional.ofNullable(current.raft.leader())
                .map(leader -> new Leader(peer(leader).name(), current.raft.currentTerm()));
    }

    @Override
    public void close() {
        timer.shutdownNow();
        Connection current = connection;
        if (current != null) {
            current.channel.close();
        }
        proposals.fail(closed());
    }
}
