package io.kay.cluster;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import io.kay.api.Internal;

/**
 * Lets machines agree on a sequence of entries. An entry counts once a majority of the voters has it on disk, so a
 * minority can change nothing. Any thread may call the methods.
 */
@Internal
public interface Consensus extends AutoCloseable {

    /**
     * One start of a machine.
     *
     * @param name name of the machine
     * @param incarnation a random number of this start
     */
    record Peer(String name, long incarnation) {}

    /**
     * Who decides the order of entries.
     *
     * @param name name of the machine
     * @param term raised with each election
     */
    record Leader(String name, long term) {}

    /** What the entries change. All calls come one after the other. */
    interface Replica {

        /** Returns to the state before the first entry. */
        void clear();

        /**
         * Looks at an entry or a snapshot on disk, before anything is applied or written.
         *
         * @param file where it is stored
         * @param stored its bytes
         * @throws ClusterException if a newer version has written it
         */
        default void requireKnownFormat(Path file, byte[] stored) {}

        /**
         * Applies the next entry. Must return soon, and the same on all machines.
         *
         * @param entry as it was proposed; it may come twice
         * @return the answer for who proposed it
         */
        String apply(byte[] entry);

        /** {@return the state after all entries so far} */
        byte[] snapshot();

        /**
         * Replaces the state.
         *
         * @param snapshot from {@link #snapshot()}, perhaps of another machine
         */
        void restore(byte[] snapshot);

        /**
         * Says that this machine takes part no longer, as when an entry was not applied. No call follows.
         *
         * @param reason what has failed, with the way out
         */
        default void failed(String reason) {}
    }

    /**
     * Connects to the other machines. May be called again after it failed.
     *
     * @param replica gets the entries from now on, beginning with those that this machine has on disk
     * @throws ClusterException if this machine cannot take part, with the reason
     */
    void start(Replica replica);

    /**
     * Proposes an entry. It is repeated until a majority has agreed, also across a change of the leader.
     *
     * @param entry any bytes
     * @return done when the entry is agreed and applied by this machine, with the answer of its replica; cancel it to
     *         give up
     */
    CompletableFuture<String> propose(byte[] entry);

    /**
     * Proposes an entry as the leader. It is lost if another machine leads before it is agreed, as the reasons for it may no
     * longer hold.
     *
     * @param entry any bytes
     * @return done when the entry is agreed and applied by this machine; fails when it may be lost
     */
    CompletableFuture<?> decide(byte[] entry);

    /** {@return who is connected with this machine, itself included} */
    Set<Peer> reachable();

    /**
     * Stops waiting for a machine that seems to have ended, if it has also missed a heartbeat. May block.
     *
     * @param peer the machine
     * @return whether it is unreachable from now on; false if it is heard, or if that is not known
     */
    default boolean expire(Peer peer) {
        return false;
    }

    /** {@return the leader, empty while a majority of the voters is not connected} */
    Optional<Leader> leader();

    /** {@return the names of the machines that vote now, sorted; empty if they are not known} */
    default List<String> voters() {
        return List.of();
    }

    /**
     * Takes at most one safe step towards other voters. The leader calls it again and again. Never blocks.
     *
     * @param wanted names of the machines that shall vote; if empty, those that vote now
     */
    default void steerVoters(List<String> wanted) {}

    /** {@return why this machine gets no decision or cannot vote, with the way out; empty if no reason is known} */
    default String obstacle() {
        return "";
    }

    /** Disconnects. Open proposals fail. */
    @Override
    void close();
}
