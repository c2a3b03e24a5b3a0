package io.kay.cluster;

import io.kay.api.Internal;
import io.kay.cluster.ClusterEntry.Remove;
import io.kay.cluster.ClusterEntry.RollBack;

/** What goes back to a snapshot when a machine fails. */
public enum Recovery {

    /** Only its domains. The other machines keep running. */
    DOMAIN,

    /**
     * All domains, as with {@link Cluster#rollBack}. Before the first snapshot of the cluster it is {@link #DOMAIN}.
     * With commits it is refused, as it would undo acknowledged messages.
     */
    CLUSTER;

    /** Removes a failed machine. One that was still joining has run no handler, so nothing is undone. */
    @Internal
    @SuppressWarnings("doclint:missing")
    public ClusterEntry removal(ClusterMachine failed, ClusterTable table) {
        return this == CLUSTER && failed.state() != ClusterMachine.State.JOINING
                && table.snapshots().newest().isPresent()
                        ? new RollBack(failed.name(), failed.incarnation())
                        : new Remove(failed.name(), failed.incarnation(), false);
    }
}
