package io.kay.cluster.consensus;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.cluster.ClusterSettings;
import io.kay.cluster.Consensus;
import io.kay.cluster.former.OldRaftLog;
import io.kay.cluster.jgroups.JGroupsNetwork;
import io.kay.cluster.transport.Network;
import io.kay.internal.storage.file.Disk;

/** Consensus of a real machine: gives Raft its network, its file and its threads, and ends them. */
public final class NetworkConsensus implements Consensus {

    private static final Logger LOG = LoggerFactory.getLogger(NetworkConsensus.class);

    private final ClusterSettings settings;
    private final JGroupsNetwork network;
    private final LockedRaftFile file;
    private final ThreadLoop loop = new ThreadLoop("kay-cluster-raft");
    /** Runs what waits for answers, so that it cannot hold up Raft. After the end, the caller runs it. */
    private final ExecutorService answers = new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(), Thread.ofPlatform().daemon().name("kay-cluster-answers").factory(),
            (task, _) -> task.run());
    private final RaftConsensus raft;

    public NetworkConsensus(ClusterSettings settings, long incarnation) {
        this(settings, incarnation, new JGroupsNetwork(settings, incarnation));
    }

    public NetworkConsensus(ClusterSettings settings, long incarnation, JGroupsNetwork network) {
        this.settings = settings;
        this.network = network;
        file = new LockedRaftFile(Disk.REAL, settings.directory(), settings.machine());
        raft = new RaftConsensus(settings, incarnation, network, loop, file, new SecureRandom());
    }

    public Network network() {
        return network;
    }

    /** Connecting waits until an earlier process of this machine has ended. Nothing is written before all is read. */
    @Override
    public void start(Replica replica) {
        if (network.reachable().isEmpty()) {
            network.connect();
        }
        Optional<FormerLog> former = raft.hasGroup(replica) ? Optional.empty()
                : OldRaftLog.read(settings.directory(), settings.machine()).map(NetworkConsensus::offer);
        file.lock();
        raft.start(replica, former, this::retireOldLog);
    }

    private static FormerLog offer(OldRaftLog log) {
        if (!log.intact()) {
            LOG.warn("{}. The table must come from the other voters", log.damage());
        }
        return new FormerLog(log.lastTerm(), log.lastIndex(), log.intact(), log.table().voters(), log.snapshot());
    }

    private void retireOldLog() {
        try {
            OldRaftLog.retire(settings.directory(), settings.machine());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public CompletableFuture<String> propose(byte[] entry) {
        return relayed(raft.propose(entry));
    }

    @Override
    public CompletableFuture<?> decide(byte[] entry) {
        return relayed(raft.decide(entry));
    }

    private <T> CompletableFuture<T> relayed(CompletableFuture<T> inner) {
        CompletableFuture<T> outer = new CompletableFuture<>();
        CompletableFuture<?> _ = inner.handleAsync(
                (answer, failure) -> failure == null ? outer.complete(answer) : outer.completeExceptionally(failure),
                answers);
        CompletableFuture<?> _ = outer.whenComplete((_, _) -> inner.cancel(false));
        return outer;
    }

    @Override
    public Set<Peer> reachable() {
        return raft.reachable();
    }

    @Override
    public Optional<Leader> leader() {
        return raft.leader();
    }

    @Override
    public List<String> voters() {
        return raft.voters();
    }

    @Override
    public void steerVoters(List<String> wanted) {
        raft.steerVoters(wanted);
    }

    @Override
    public String obstacle() {
        return raft.obstacle();
    }

    @Override
    public void close() {
        try {
            raft.handOver().get(RaftConsensus.HAND_OVER_MILLIS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            LOG.debug("{} stops without a successor", settings.machine(), e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        raft.close();
        loop.close();
        answers.shutdown();
        try (network) { // last, as the next process of this name takes the lock as soon as it is connected
            file.close();
        }
    }
}
