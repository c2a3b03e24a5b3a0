package io.kay.cluster.consensus;

import java.util.List;
import java.util.Optional;

import io.microraft.model.message.RaftMessage;

/** What machines tell each other about consensus. Each message may be lost, repeated or late. */
sealed interface ConsensusMessage {

    /** Where a machine is in its life. The name travels. */
    enum Phase {
        RUNNING,
        /** It cannot write its file, so it is an observer until it can. */
        UNWRITABLE,
        STOPPING,
        /** It follows no longer, and must be started again. */
        FAILED;

        boolean canVote() {
            return this == RUNNING || this == STOPPING;
        }
    }

    /**
     * What each machine tells all others, periodically and when it changes.
     *
     * @param session a random number of the sender's start
     * @param sequence counts the statuses of the session
     * @param token see {@link Member#token()}
     * @param group the id of its group, 0 without one
     * @param configuration the newest committed one that it knows
     * @param leads the term in which it leads, else 0
     * @param applied the index of the last entry that it has applied
     * @param configured its {@code kay.cluster.voters}, sorted
     * @param former what it has to migrate; empty once it has a group
     */
    record Status(String name, long session, long sequence, Phase phase, long token, long group,
            Configuration configuration, int leads, long applied, List<String> configured,
            Optional<FormerLog> former) implements ConsensusMessage {}

    /** Offers the sender's group to a machine that has none. */
    record Invitation(Group group, Configuration configuration) implements ConsensusMessage {}

    /** A message of MicroRaft. */
    record Raft(Member recipient, RaftMessage content) implements ConsensusMessage {}

    /** Asks the leader to append a proposal. */
    record Forward(Proposal proposal) implements ConsensusMessage {}

    /**
     * A committed entry.
     *
     * @param previous the index of the proposal before it; changes of the configuration leave gaps
     */
    record Committed(long previous, long index, Proposal proposal) {}

    /** Consecutive entries, for a machine that does not vote. */
    record Entries(List<Committed> entries) implements ConsensusMessage {}

    /**
     * All that the entries up to an index have led to. It is also the one chunk of MicroRaft's snapshots.
     *
     * @param sessions the least recently used first
     * @param state the replica's snapshot
     */
    @SuppressWarnings("ArrayRecordComponent") // never changed or compared
    record Snapshot(long index, List<Session> sessions, byte[] state) implements ConsensusMessage {}
}
