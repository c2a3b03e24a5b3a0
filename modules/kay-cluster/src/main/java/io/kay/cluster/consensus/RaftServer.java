package io.kay.cluster.consensus;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.microraft.RaftConfig;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.RaftNodeStatus;
import io.microraft.executor.RaftNodeExecutor;
import io.microraft.model.message.AppendEntriesFailureResponse;
import io.microraft.model.message.AppendEntriesSuccessResponse;
import io.microraft.model.message.PreVoteResponse;
import io.microraft.model.message.RaftMessage;
import io.microraft.report.RaftTerm;
import io.microraft.statemachine.StateMachine;
import io.microraft.transport.Transport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.cluster.ClusterException;

/** MicroRaft's node of one member, fitted to kay's loop, store and network. Only the thread of the loop. */
final class RaftServer {

    /** Each flush writes all entries since the last snapshot. */
    static final int ENTRIES_PER_SNAPSHOT = 32;

    private static final Logger LOG = LoggerFactory.getLogger(RaftServer.class);
    private static final int ELECTION_MILLIS = 1_000;
    /** With MicroRaft's own 100 ms, candidates on slow disks split the votes again and again. */
    private static final int ELECTION_SPREAD_MILLIS = 2_000;

    static {
        MicroRaftLogging.quiet();
    }

    private final Member self;
    private final FileStore store;
    private final RaftNode node;
    /** Session and number of each proposal that is appended but not committed. */
    private final Set<List<Long>> pending = new HashSet<>();
    private final Set<Proposals.Open> decisions = new LinkedHashSet<>();
    private Confirmations confirmations = new Confirmations();
    private int confirmationsTerm;
    private CompletableFuture<?> change = CompletableFuture.completedFuture(null);
    /** The loop's time at which MicroRaft's clock shows 0. */
    private long origin;
    private int suspectedTerm;
    private boolean yielding;
    private boolean stopped;
    private @Nullable Throwable replicaFailure;

    RaftServer(FileStore store, ReplicatedState state, Peers peers, EventLoop loop, Random random, Duration timeout) {
        this.store = store;
        self = store.self().orElseThrow();
        // MicroRaft takes time 0 for that of a heartbeat, and would refuse to vote until it has timed out.
        origin = loop.millis() - timeout.toMillis();
        InstantSource time = () -> Instant.ofEpochMilli(loop.millis() - origin);
        node = RaftNode.newBuilder()
                .setGroupId(store.group().id())
                .setRestoredState(store.restored(self))
                .setStore(store)
                .setStateMachine(new Applier(state))
                .setTransport(new Sender(peers))
                .setExecutor(new Tasks(loop))
                .setClock(time.withZone(ZoneOffset.UTC))
                .setRandom(new ElectionSpread(random.nextLong()))
                .setConfig(RaftConfig.newBuilder()
                        .setLeaderElectionTimeoutMillis(ELECTION_MILLIS)
                        .setLeaderHeartbeatPeriodSecs(1)
                        .setLeaderHeartbeatTimeoutSecs(timeout.toSeconds())
                        .setCommitCountToTakeSnapshot(ENTRIES_PER_SNAPSHOT)
                        .setTransferSnapshotsFromFollowersEnabled(false)
                        .build())
                .build();
    }

    /** An invited founder leaves the first election to the one that invited it, as all start at the same moment. */
    void start(boolean invited) {
        yielding = invited;
        CompletableFuture<?> _ = node.start().whenComplete((_, _) -> yielding = false);
    }

    /** The node has no resources of its own, so it is enough that none of its tasks runs again. */
    void stop() {
        stopped = true;
        decisions.forEach(this::lose);
    }

    Member self() {
        return self;
    }

    /** MicroRaft only logs what its state machine throws, and ends by itself when the store fails. */
    void requireHealthy() {
        if (replicaFailure != null) {
            throw new IllegalStateException("A committed entry was not applied: " + replicaFailure, replicaFailure);
        }
        if (RaftNodeStatus.isTerminal(node.getStatus())) {
            throw new IllegalStateException("Raft has ended, see the error of io.microraft in the log");
        }
    }

    /** The term in which this member leads, else 0. */
    int leads() {
        RaftTerm term = node.getTerm();
        return self.equals(term.getLeaderEndpoint()) ? term.getTerm() : 0;
    }

    /**
     * Lets the heartbeat of a leader that is gone time out now, by setting the clock forward. No clock bears on Raft's
     * safety, and a leader that a majority still hears survives the pre-vote.
     */
    void suspectLeaderUnless(Predicate<Member> connected) {
        RaftTerm term = node.getTerm();
        if (term.getTerm() > suspectedTerm && term.getLeaderEndpoint() instanceof Member leader
                && !connected.test(leader)) {
            suspectedTerm = term.getTerm();
            origin -= TimeUnit.SECONDS.toMillis(node.getConfig().getLeaderHeartbeatTimeoutSecs());
        }
    }

    Configuration committed() {
        return Configuration.of(node.getCommittedMembers());
    }

    Configuration effective() {
        return Configuration.of(node.getEffectiveMembers());
    }

    private Confirmations confirmations() {
        if (confirmationsTerm != leads()) {
            confirmationsTerm = leads();
            confirmations = new Confirmations();
        }
        return confirmations;
    }

    void handle(RaftMessage message) {
        boolean toLeader = message.getTerm() == leads();
        switch (message) {
            case AppendEntriesSuccessResponse success when toLeader ->
                confirmations().confirm(success, effective(), self).forEach(node::handle);
            case AppendEntriesFailureResponse failure when toLeader && confirmations().denies(failure) ->
                LOG.debug("{} lacks an entry that it has confirmed", failure.getSender());
            case PreVoteResponse refusal when refusal.getTerm() > node.getTerm().getTerm() + 1 -> adoptTerm(refusal);
            default -> node.handle(message);
        }
    }

    /**
     * MicroRaft 0.9 ignores the term of a refused pre-vote. A voter with the newer log and one with the higher term
     * then refuse each other for ever. It does take the term of a request for a vote, here one that no log can grant.
     */
    private void adoptTerm(PreVoteResponse refusal) {
        node.handle(Decoder.MODELS.createVoteRequestBuilder()
                .setGroupId(refusal.getGroupId())
                .setSender(refusal.getSender())
                .setTerm(refusal.getTerm())
                .setLastLogTerm(-1)
                .setSticky(true)
                .build());
    }

    /** Its proposer repeats it if this fails. */
    void append(Proposal proposal) {
        List<Long> key = List.of(proposal.session(), proposal.number());
        if (pending.add(key)) {
            CompletableFuture<?> _ = node.replicate(proposal).whenComplete((_, _) -> pending.remove(key));
        }
    }

    void decide(Proposals.Open decision) {
        decisions.add(decision);
        CompletableFuture<?> _ = node.replicate(decision.proposal()).whenComplete((_, failure) -> {
            decisions.remove(decision);
            if (failure != null) {
                lose(decision);
            }
        });
    }

    private void lose(Proposals.Open decision) {
        decision.fail(new ClusterException(self.name() + " no longer leads, so its decision may be lost"));
    }

    private VoterChanges changes(Map<String, Long> running) {
        Configuration configuration = committed();
        Confirmations known = confirmations();
        return new VoterChanges(configuration, self, running,
                member -> known.indexOf(member) >= Math.max(1, configuration.index()), known::isForgetful);
    }

    private boolean mayChange() {
        return leads() > 0 && change.isDone() && node.getStatus() == RaftNodeStatus.ACTIVE;
    }

    void steer(List<String> wanted, Map<String, Long> running) {
        if (!mayChange()) {
            return;
        }
        VoterChanges changes = changes(running);
        if (changes.configuration().voters().stream().anyMatch(changes.forgetful())) {
            transferTo(changes.successors()); // a new leader finds out anew what each follower has
            return;
        }
        changes.next(wanted).ifPresent(step -> {
            if (step.member().equals(self)) {
                transferTo(changes.successors().filter(voter -> wanted.contains(voter.name())));
            } else {
                change = node.changeMembership(step.member(), step.mode(), changes.configuration().index());
            }
        });
    }

    /** Tries to make another voter the leader. Returns false if the others have no majority without this member. */
    boolean resign(Map<String, Long> running) {
        VoterChanges changes = changes(running);
        boolean possible = changes.configuration().hasMajority(voter -> !voter.equals(self) && changes.runs(voter));
        if (possible && mayChange()) {
            transferTo(changes.successors());
        }
        return possible;
    }

    private void transferTo(Stream<Member> successors) {
        successors.max(Comparator.comparingLong(confirmations()::indexOf))
                .ifPresent(successor -> change = node.transferLeadership(successor));
    }

    private final class Applier implements StateMachine {

        private final ReplicatedState state;

        Applier(ReplicatedState state) {
            this.state = state;
        }

        @Override
        public Object runOperation(long index, Object operation) {
            guarded(() -> state.apply(index, (Proposal) operation));
            return index;
        }

        @Override
        public void takeSnapshot(long index, Consumer<Object> chunks) {
            guarded(() -> chunks.accept(state.snapshot()));
        }

        @Override
        public void installSnapshot(long index, List<Object> chunks) {
            guarded(() -> state.install((ConsensusMessage.Snapshot) chunks.getFirst()));
        }

        @Override
        public Object getNewTermOperation() {
            return Proposal.NO_OP;
        }

        /** A replica that has missed an entry must neither get the next one nor replace the log. */
        private void guarded(Runnable call) {
            requireHealthy();
            try {
                call.run();
            } catch (RuntimeException | Error e) {
                replicaFailure = e;
                throw e;
            }
        }
    }

    private final class Sender implements Transport {

        private final Peers peers;

        Sender(Peers peers) {
            this.peers = peers;
        }

        @Override
        public void send(RaftEndpoint target, RaftMessage message) {
            if (!yielding && target instanceof Member member) {
                peers.send(member.name(), store.group(), new ConsensusMessage.Raft(member, message));
            }
        }

        @Override
        public boolean isReachable(RaftEndpoint endpoint) {
            return peers.names().contains(((Member) endpoint).name());
        }
    }

    private final class Tasks implements RaftNodeExecutor {

        private final EventLoop loop;

        Tasks(EventLoop loop) {
            this.loop = loop;
        }

        @Override
        public void execute(Runnable task) {
            submit(task);
        }

        @Override
        public void submit(Runnable task) {
            schedule(task, 0, TimeUnit.MILLISECONDS);
        }

        @Override
        public void schedule(Runnable task, long delay, TimeUnit unit) {
            loop.schedule(() -> {
                if (!stopped) {
                    task.run();
                }
            }, unit.toMillis(delay));
        }
    }

    /** MicroRaft draws nothing but the spread of its election timeout. */
    private static final class ElectionSpread extends Random {

        private static final long serialVersionUID = 1L;

        ElectionSpread(long seed) {
            super(seed);
        }

        @Override
        public int nextInt(int bound) {
            return super.nextInt(ELECTION_SPREAD_MILLIS);
        }
    }
}
