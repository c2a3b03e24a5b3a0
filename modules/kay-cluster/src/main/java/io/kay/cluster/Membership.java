package io.kay.cluster;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.cluster.ClusterEntry.Remove;
import io.kay.cluster.ClusterException.Reason;
import io.kay.cluster.Consensus.Peer;
import io.kay.internal.guard.Durations;

/**
 * The life of one start of a machine in its cluster. It has no thread, reads no clock and never blocks, so a simulation
 * runs it just as {@link ClusterMember} does.
 *
 * <pre>
 * OUTSIDE ⇄ JOINING → MEMBER → LEAVING → LEFT
 *                       ↓
 *                    REMOVED
 * </pre>
 *
 * <p>One thread at a time calls {@link #step}, any thread the other methods. It takes no lock, as a consensus may hold
 * its own while it applies entries.
 */
final class Membership {

    /** The time between two steps. */
    static final int TICK_MILLIS = 200;

    private static final Logger LOG = LoggerFactory.getLogger(ClusterMember.class);

    enum State {
        /** It has not asked to join, or has given up. */
        OUTSIDE,
        /** It asks to join. Tables may be old ones, which the log replays, so nobody is told of them. */
        JOINING,
        /** It is in the table, or is a pod that may return there. */
        MEMBER,
        /** It has asked for its own removal. */
        LEAVING,
        /** It was removed as it had asked. */
        LEFT,
        /** The others have removed it, or it cannot follow them any longer. Its domains must stop. */
        REMOVED
    }

    private final ClusterSettings settings;
    private final Peer self;
    private final Consensus consensus;
    private final Cluster.Listener listener;
    private final TableReplica replica = new TableReplica(this::changed, this::failed);
    private final Leadership leadership;
    /** Volatile accesses by the threads that join, step, apply entries and leave. */
    private final AtomicReference<State> state = new AtomicReference<>(State.OUTSIDE);
    private volatile @Nullable JoinRequest request; // written by the thread that joins, read by the others
    private volatile String failure = ""; // written by the thread that applies entries, read by any

    /** @param listener is called by the thread that applies entries, and must not block */
    Membership(ClusterSettings settings, long incarnation, Consensus consensus, Cluster.Listener listener) {
        this.settings = settings;
        this.consensus = consensus;
        this.listener = listener;
        self = new Peer(settings.machine(), incarnation);
        leadership = new Leadership(settings, consensus, replica);
    }

    State state() {
        return state.get();
    }

    /** What the consensus is to be started with. */
    Consensus.Replica replica() {
        return replica;
    }

    ClusterTable table() {
        return replica.table();
    }

    /**
     * Asks to join, after the consensus was started.
     *
     * @param entries gives the entry of each attempt, as what is on disk may change. What it throws ends the join
     * @param since when the join timeout began, in nanoseconds
     * @return done when this machine is in the table; fails with the reason why it is not
     */
    CompletableFuture<Void> join(Supplier<? extends ClusterEntry> entries, long since) {
        JoinRequest next = new JoinRequest(entries, since + Durations.nanos(settings.joinTimeout()));
        request = next;
        if (!state.compareAndSet(State.OUTSIDE, State.JOINING)) {
            throw new ClusterException(self.name() + " cannot join: it is " + state() + ". Make a new member");
        }
        next.ask();
        return next.admitted;
    }

    /** Does what is due at a time, in nanoseconds. */
    void step(long now) {
        JoinRequest joining = request;
        if (state() == State.JOINING && joining != null) {
            joining.step(now);
        }
        // A voter can be elected in any state. If it did not lead then, nobody would.
        if (failure.isEmpty()) {
            leadership.step(now);
        }
    }

    /** Proposes an entry until it is committed. The result is the reason for a refusal, or empty. */
    CompletableFuture<String> propose(ClusterEntry entry) {
        return failure.isEmpty() ? consensus.propose(ClusterCodec.write(entry))
                : CompletableFuture.failedFuture(new ClusterException(failure));
    }

    /** Asks for the removal of this machine, if it is in the table. The result is as that of {@link #propose}. */
    CompletableFuture<String> leave(boolean saved) {
        giveUpJoining(new ClusterException(self.name() + " has left the cluster"));
        state.compareAndSet(State.MEMBER, State.LEAVING);
        return isIn(table()) ? propose(new Remove(self.name(), self.incarnation(), saved))
                : CompletableFuture.completedFuture("");
    }

    /** As {@link Cluster#voters}. */
    List<String> voters() {
        List<String> voting = consensus.voters();
        List<String> wanted = table().voters();
        return !voting.isEmpty() ? voting : !wanted.isEmpty() || table().hasFronts() ? wanted : settings.voters();
    }

    /** As {@link Cluster#obstacle}. */
    String obstacle() {
        return failure.isEmpty() ? consensus.obstacle() : failure;
    }

    /** The error for a proposal without an answer. It says who was seen, as that tells where to look. */
    ClusterException unanswered() {
        String obstacle = obstacle();
        if (!obstacle.isEmpty()) {
            return new ClusterException(Reason.MAJORITY, obstacle, null);
        }
        if (table().hasFronts()) {
            return new ClusterException(Reason.MAJORITY,
                    "The database does not answer " + self.name() + " in time. Check it, and the way to it", null);
        }
        List<String> voters = voters();
        List<String> seen = consensus.reachable().stream().map(Peer::name).sorted().toList();
        List<String> missing = voters.stream().filter(voter -> !seen.contains(voter)).toList();
        String others = seen.stream().filter(name -> !name.equals(self.name())).collect(Collectors.joining(", "));
        return new ClusterException(Reason.MAJORITY, "The cluster does not answer " + self.name() + ". Connected: "
                + (others.isEmpty() ? "nobody" : others) + ". Missing voters: "
                + (missing.isEmpty() ? "none" : String.join(", ", missing)) + ". Check that a majority of the voters "
                + String.join(", ", voters) + " is running, at the first start all of them. Then check "
                + settings.discovery() + ", the membership port " + (settings.port() + 1) + " and the certificates",
                null);
    }

    private ClusterException unfounded(List<String> awaited) {
        return new ClusterException(Reason.MAJORITY, self.name() + " was not admitted within " + settings.joinTimeout()
                + (awaited.isEmpty() ? ". Set a longer kay.cluster.join-timeout"
                        : ". Missing voters: " + String.join(", ", awaited) + ". The cluster's table is empty, and is"
                                + " built from the directories of all voters. Start them all"),
                null);
    }

    /** The error for a proposal that the consensus has ended. */
    ClusterException abandoned(@Nullable Throwable cause) {
        return cause instanceof ClusterException known
                ? new ClusterException(known.reason(), String.valueOf(known.getMessage()), known)
                : new ClusterException(self.name() + " has left the cluster", cause);
    }

    private boolean isIn(ClusterTable table) {
        return table.machine(self.name(), self.incarnation()).isPresent();
    }

    private void changed(ClusterTable table) {
        if (isIn(table)) {
            if (!admit(table) && state() != State.OUTSIDE) {
                listener.changed(table);
            }
        } else if (state() == State.MEMBER && table.pods().frontOf(self.name(), self.incarnation()).isPresent()) {
            listener.changed(table); // a pod enters again, unless another one has had its front
        } else if (state.compareAndSet(State.MEMBER, State.REMOVED)) {
            listener.changed(table);
            String why = table.snapshots().rollingBack().isEmpty() ? "" : ", which rolls back";
            listener.removed(self.name() + " was removed from the cluster" + why + ". Start it again");
        } else if (state.compareAndSet(State.LEAVING, State.LEFT)) {
            listener.changed(table);
        }
    }

    /** @return whether this machine was still joining */
    private boolean admit(ClusterTable table) {
        JoinRequest joining = request;
        if (joining == null || !state.compareAndSet(State.JOINING, State.MEMBER)) {
            return false;
        }
        if (!table.hasFronts() && !Set.copyOf(settings.voters()).equals(Set.copyOf(table.voters()))) {
            LOG.warn(
                    "kay.cluster.voters of {} is {}, but the voters of the cluster are {}. A new value takes effect when"
                            + " all machines were started with it",
                    self.name(), settings.voters(), table.voters());
        }
        listener.changed(table);
        joining.admitted.complete(null);
        return true;
    }

    private void failed(String reason) {
        failure = reason;
        giveUpJoining(new ClusterException(reason));
        if (state.compareAndSet(State.MEMBER, State.REMOVED)) {
            listener.removed(reason);
        }
    }

    private void giveUpJoining(RuntimeException reason) {
        JoinRequest joining = request;
        if (joining != null && state.compareAndSet(State.JOINING, State.OUTSIDE)) {
            joining.answer.cancel(false);
            joining.admitted.completeExceptionally(reason);
        }
    }

    /** Proposes the entry that admits this machine, and again while that has to wait for other machines. */
    private final class JoinRequest {

        private final Supplier<? extends ClusterEntry> entries;
        private final long deadline;
        private final CompletableFuture<Void> admitted = new CompletableFuture<>();
        /** Volatile: first written by the thread that joins, then by the one that steps. */
        private volatile CompletableFuture<String> answer = new CompletableFuture<>();
        private @Nullable String lastAnswer;
        private boolean nameWasFree;

        JoinRequest(Supplier<? extends ClusterEntry> entries, long deadline) {
            this.entries = entries;
            this.deadline = deadline;
        }

        void ask() {
            try {
                answer = propose(entries.get());
            } catch (RuntimeException e) {
                giveUpJoining(e);
            }
        }

        void step(long now) {
            boolean late = now - deadline >= 0;
            switch (answer.state()) {
                case RUNNING -> {
                    if (late && lastAnswer != null && consensus.leader().isPresent()) {
                        answered(lastAnswer, true);
                    } else if (late) {
                        giveUpJoining(unanswered());
                    }
                }
                case SUCCESS -> answered(answer.resultNow(), late);
                case FAILED -> giveUpJoining(abandoned(answer.exceptionNow()));
                case CANCELLED -> giveUpJoining(abandoned(null));
            }
        }

        private void answered(String refusal, boolean late) {
            lastAnswer = refusal;
            ClusterTable table = table();
            if (isIn(table)) { // by an earlier request that timed out, so this one changed nothing
                admit(table);
                return;
            }
            if (refusal.isEmpty()) { // an empty table admits nobody before all voters have asked
                if (late) {
                    giveUpJoining(unfounded(table.awaitedVoters()));
                } else {
                    ask();
                }
                return;
            }
            // The leader may have removed the former process since the refusal. So only a refusal after the name was
            // free has another reason.
            boolean taken = table.machines().containsKey(self.name());
            if (late || (!taken && nameWasFree)) {
                giveUpJoining(new ClusterException(taken ? Reason.NAME : Reason.REFUSED, refusal, null));
            } else {
                nameWasFree = !taken;
                // In a database each request would outdate the leader's decision to remove the former process.
                if (!taken || !table.hasFronts()) {
                    ask();
                }
            }
        }
    }
}
