package io.kay.cluster;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The cluster as one of its machines sees it. Any thread may call the methods.
 *
 * <p>With voters, an instance without a key lives on the machine that spawned it, and keys are shared evenly among the
 * machines that began together. All of kay's properties, customizers and listeners apply to each domain, except
 * {@code kay.domain}. Pods refuse the settings for voters, discovery and cluster snapshots.
 */
public interface Cluster {

    /** Is told of changes, one after the other and in their order, by a thread of the cluster. */
    interface Listener {

        /**
         * The cluster has changed. The first call tells how it is.
         *
         * @param table who belongs to it, and where its domains run
         */
        void changed(ClusterTable table);

        /**
         * This machine no longer belongs to the cluster, which could not reach it for too long, or rolls back.
         * Or it cannot follow the cluster, as when its Raft log cannot be written.
         * Its domains resume elsewhere or at its next start, so it must stop.
         *
         * @param reason what happened and what to do
         */
        default void removed(String reason) {}
    }

    /**
     * {@return this machine}
     *
     * @throws ClusterException if it does not belong to the cluster
     */
    ClusterMachine self();

    /** {@return all machines that belong to the cluster, by name} */
    List<ClusterMachine> machines();

    /** {@return all domains that have instances, by number} */
    List<ClusterDomain> domains();

    /** {@return name of the machine that leads the decisions, empty while a majority of the voters is not connected} */
    Optional<String> leader();

    /** {@return why this machine can get no decision, with the way out; empty if no reason is known} */
    default String obstacle() {
        return "";
    }

    /** {@return names of the machines that vote now; during a change, not yet those of {@link ClusterTable#voters}} */
    default List<String> voters() {
        return machines().stream().filter(ClusterMachine::voter).map(ClusterMachine::name).toList();
    }

    /**
     * Begins to change the voters, one at a time. The change is complete when {@link #voters()} has these names; keep the
     * former voters running until then.
     *
     * @param voters names of an odd number of machines that belong to the cluster
     * @throws ClusterException if they cannot be the voters, or if no majority answers
     */
    void changeVoters(List<String> voters);

    /**
     * Moves all domains off a machine for good, and returns when it may be stopped.
     *
     * <p>A drain does not change the voters. A machine whose domains were drained, moved away or given up gets a new
     * domain at its next start. Draining a pod keeps domains off it.
     *
     * @param machine its name
     * @throws ClusterException if no other machine can take its domains, or if no majority answers. Also if it takes
     *         longer than the join timeout; the drain then goes on
     */
    void drain(String machine);

    /**
     * Accepts that the state of a domain is lost. Its instances are gone for good, and other domains get its keys.
     *
     * <p>Pods refuse this.
     *
     * @param domain its number
     * @throws ClusterException if a machine runs it, or if no majority answers
     */
    void giveUp(int domain);

    /**
     * Begins to move a domain, running or not, which stays where it is moved to.
     *
     * <p>The owner takes a last snapshot, whatever {@code kay.snapshot.on-shutdown} says. Handlers stop until the disk
     * has the chunks that changed last, and the voters have committed three entries. The next machine reads and
     * verifies the state meanwhile. Among pods, a domain that was moved by hand may be evened out again.
     *
     * <ul>
     * <li>If the target does not see the directory, or the owner cannot take a snapshot, the move is called off before
     *     the domain stops. A mere copy of the directory is recognised after twice the sum of detection time and
     *     patience, by default 20 s.
     * <li>If the target cannot read the state, the domain resumes on its former machine, or with failover on any other.
     * <li>If a domain cannot resume, health tells why. Each machine tries again after 1 s, doubling up to 16 s.
     * <li>If a machine's own domain has stopped for a move, the application's {@code ActorSystem} there has ended, and
     *     {@link ClusteredSystem#whyNotServing} says so. Start the machine again. If its domain has another home by
     *     then, it gets a new one.
     * </ul>
     *
     * @param domain its number
     * @param machine name of the machine that is to run it
     * @throws ClusterException if it cannot move, or if no majority answers
     */
    void move(int domain, String machine);

    /**
     * Removes a machine without waiting until it counts as unreachable. With {@link Recovery#CLUSTER}, the whole cluster
     * rolls back.
     *
     * @param machine its name
     * @throws ClusterException if no majority answers
     */
    void remove(String machine);

    /**
     * Takes a snapshot of all domains that fits together. If one is under way, the next one follows it.
     *
     * <p>In such a snapshot, each message is either not sent yet, or on its way, or handled. Handlers pause as for any
     * snapshot. Messages between domains wait until all domains have made their cuts, at most five seconds. If the
     * attempt fails, the previous snapshot stays valid, whatever {@code kay.snapshot.keep} says. Pods refuse this.
     *
     * @return completes when all domains have it on disk. Fails with a {@link ClusterException} if a domain does not run or
     *         cannot save its state, or if machines or domains change meanwhile. Waits while there is no majority
     */
    CompletableFuture<ClusterSnapshot> snapshot();

    /** {@return the newest complete snapshot of the cluster, and the last attempt} */
    ClusterSnapshots snapshots();

    /**
     * Undoes everything since the newest snapshot of the cluster, also what was acknowledged. All machines are
     * {@linkplain Listener#removed removed}, and resume from that snapshot at their next start.
     *
     * <p>You must start all machines again, as their beans and futures remember what is undone. In Spring, the liveness
     * of a removed machine is {@code BROKEN}, so Kubernetes does that. Elsewhere, let the listener end the process.
     *
     * <p>A domain that is younger than the snapshot starts empty, and no id is given out again. Newer files move to the
     * folder {@code rolled-back} of their domain, and stay there until the next snapshot of the cluster.
     *
     * @throws ClusterException if there is no snapshot, if this machine was removed, or if no majority answers
     */
    void rollBack();

    /**
     * Announces that this machine will shut down. It gets no further domains.
     *
     * @throws ClusterException if no majority answers
     */
    void leave();

    /**
     * Adds a listener.
     *
     * @param listener is told how the cluster is, then of each change
     */
    void addListener(Listener listener);
}
