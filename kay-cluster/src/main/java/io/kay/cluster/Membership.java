package io.kay.cluster;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.kay.cluster.ClusterEntry.Remove;
import io.kay.cluster.ClusterException.Reason;
import io.kay.cluster.Consensus.Peer;
import io.kay.guard.Durations;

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

    enum State {
        /** It has not asked to join, or has given up. */
        OUTSIDE,
        /** It asks to join. Tables may be old ones, which the log replays, so nobody is told of them. */
        JOINING,
        /** It is in the table. */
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
     * @param entry admits this machine
     * @param since when the join timeout began, in nanoseconds
     * @return done when this machine is in the table; fails with a {@link ClusterException}
     */
    CompletableFuture<Void> join(ClusterEntry entry, long since) {
        JoinRequest next = new JoinRequest(entry, since + Durations.nanos(settings.joinTimeout()));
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
        return !voting.isEmpty() ? voting : !wanted.isEmpty() ? wanted : settings.voters();
    }

    /** As {@link Cluster#obstacle}. */
    String obstacle() {
        return failure.isEmpty() ? consensus.obstacle() : failure;
    }

    /** The error for a proposal without an answer. It says who was seen, as that tells where to look. */
    ClusterException unanswered() {
        List<String> voters = voters();
        List<String> seen = consensus.reachable().stream().map(Peer::name).sorted().toList();
        List<String> missing = voters.stream().filter(voter -> !seen.contains(voter)).toList();
        String others = seen.stream().filter(name -> !name.equals(self.name())).collect(Collectors.joining(", "));
        String obstacle = obstacle();
        String advice = !obstacle.isEmpty() ? obstacle
                : "Check that a majority of the voters " + String.join(", ", voters)
                        + " is running, at the first start all of them";
        if (obstacle.isEmpty() || !missing.isEmpty()) {
            advice += ". Then check " + settings.discovery() + ", the membership port " + (settings.port() + 1)
                    + " and the certificates";
        }
        return new ClusterException(Reason.MAJORITY, "The cluster does not answer " + self.name() + ". Connected: "
                + (others.isEmpty() ? "nobody" : others) + ". Missing voters: "
                + (missing.isEmpty() ? "none" : String.join(", ", missing)) + ". " + advice, null);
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

    private void giveUpJoining(ClusterException reason) {
        JoinRequest joining = request;
        if (joining != null && state.compareAndSet(State.JOINING, State.OUTSIDE)) {
            joining.answer.cancel(false);
            joining.admitted.completeExceptionally(reason);
        }
    }

    /** Proposes the entry that admits this machine, and again while its former process is in the table. */
    private final class JoinRequest {

        private final ClusterEntry entry;
        private final long deadline;
        private final CompletableFuture<Void> admitted = new CompletableFuture<>();
        /** Volatile: first written by the thread that joins, then by the one that steps. */
        private volatile CompletableFuture<String> answer = new CompletableFuture<>();
        private boolean nameWasFree;

        JoinRequest(ClusterEntry entry, long deadline) {
            this.entry = entry;
            this.deadline = deadline;
        }

        void ask() {
            answer = propose(entry);
        }

        void step(long now) {
            boolean late = now - deadline >= 0;
            switch (answer.state()) {
                case RUNNING -> {
                    if (late) {
                        giveUpJoining(unanswered());
                    }
                }
                case SUCCESS -> answered(answer.resultNow(), late);
                case FAILED -> giveUpJoining(abandoned(answer.exceptionNow()));
                case CANCELLED -> giveUpJoining(abandoned(null));
            }
        }

        private void answered(String refusal, boolean late) {
            ClusterTable table = table();
            if (isIn(table)) { // by an earlier request that timed out, so this one changed nothing
                admit(table);
                return;
            }
            if (refusal.isEmpty()) { // a Raft snapshot brought both its admission and its removal
                giveUpJoining(new ClusterException(self.name() + " was removed while it joined. Start it again"));
                return;
            }
            // The leader may have removed the former process since the refusal. So only a refusal after the name was
            // free has another reason.
            boolean taken = table.machines().containsKey(self.name());
            if (late || (!taken && nameWasFree)) {
                giveUpJoining(new ClusterException(taken ? Reason.NAME : Reason.REFUSED, refusal, null));
            } else {
                nameWasFree = !taken;
                ask();
            }
        }
    }
}
