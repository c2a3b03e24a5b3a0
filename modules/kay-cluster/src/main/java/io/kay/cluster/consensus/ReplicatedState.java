package io.kay.cluster.consensus;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Consumer;

import io.kay.cluster.Consensus;
import io.kay.cluster.consensus.ConsensusMessage.Committed;

/**
 * Hands each committed proposal to the replica once. Only the thread of the loop.
 *
 * <p>Entries come from this machine's Raft node or, while it does not vote, from the leader. So the state may be
 * ahead of the node. That is safe: a snapshot names its own index, and its reader skips the entries up to there.
 */
final class ReplicatedState {

    /** A repetition is recognised until so many other starts of machines have proposed something. */
    private static final int SESSIONS = 256;
    /** A machine that lacks more entries gets a snapshot. */
    private static final int RECENT = 64;

    private final Consensus.Replica replica;
    private final Consumer<Session> answered;
    private final SequencedMap<Long, Session> sessions = new LinkedHashMap<>();
    private final Deque<Committed> recent = new ArrayDeque<>();
    private long applied;

    /** @param answered gets each session that may have new answers */
    ReplicatedState(Consensus.Replica replica, Consumer<Session> answered) {
        this.replica = replica;
        this.answered = answered;
    }

    void begin(Group group) {
        if (group.origin().length > 0) {
            replica.restore(group.origin());
        }
    }

    long applied() {
        return applied;
    }

    boolean isClosed(Proposal proposal) {
        return sessionOf(proposal).isClosed(proposal.number());
    }

    private Session sessionOf(Proposal proposal) {
        return sessions.getOrDefault(proposal.session(), new Session(proposal.session(), 0, List.of()));
    }

    void apply(long index, Proposal proposal) {
        if (index <= applied) {
            return;
        }
        if (!proposal.isNoOp() && !isClosed(proposal)) {
            Session session = sessionOf(proposal).after(proposal, replica.apply(proposal.entry()));
            sessions.putLast(session.id(), session);
            if (sessions.size() > SESSIONS) {
                sessions.pollFirstEntry();
            }
            answered.accept(session);
        }
        recent.addLast(new Committed(applied, index, proposal));
        if (recent.size() > RECENT) {
            recent.removeFirst();
        }
        applied = index;
    }

    ConsensusMessage.Snapshot snapshot() {
        return new ConsensusMessage.Snapshot(applied, List.copyOf(sessions.values()), replica.snapshot());
    }

    void install(ConsensusMessage.Snapshot snapshot) {
        if (snapshot.index() <= applied) {
            return;
        }
        replica.restore(snapshot.state());
        applied = snapshot.index();
        recent.clear();
        sessions.clear();
        snapshot.sessions().forEach(session -> sessions.put(session.id(), session));
        snapshot.sessions().forEach(answered);
    }

    /** What a machine lacks that has applied the entries up to an index. */
    Optional<ConsensusMessage> after(long index) {
        if (index >= applied) {
            return Optional.empty();
        }
        List<Committed> lacking = recent.stream().dropWhile(entry -> entry.previous() != index).toList();
        return Optional.of(lacking.isEmpty() ? snapshot() : new ConsensusMessage.Entries(lacking));
    }
}
