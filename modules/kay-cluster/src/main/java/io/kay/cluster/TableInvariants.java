package io.kay.cluster;

import io.kay.internal.guard.Invariants;

/**
 * What no entry may do to a {@link ClusterTable}. Links and stores tell a deposed owner from the present one by the
 * epoch alone, so two machines must never run a domain in the same epoch.
 */
final class TableInvariants {

    private TableInvariants() {}

    /** Returns true or throws, so that it can stand in an {@code assert}. */
    static boolean hold(ClusterTable before, ClusterTable after) {
        for (ClusterDomain was : before.domains().values()) {
            ClusterDomain is = after.domains().get(was.number());
            require(is != null, "a domain stays in the table", was, after);
            if (is != null) {
                require(is.epoch() >= was.epoch(), "epochs only grow", was, after);
                require(is.incarnation() >= was.incarnation(), "incarnations only grow", was, after);
                require(!is.isRunning() || is.epoch() > was.epoch()
                        || (was.isRunning() && is.owner().equals(was.owner())),
                        "an epoch has one owner", was, after);
                require(was.state() != ClusterDomain.State.LOST || is.state() == ClusterDomain.State.LOST,
                        "a lost domain stays lost", was, after);
            }
        }
        return true;
    }

    private static void require(boolean holds, String invariant, ClusterDomain was, ClusterTable after) {
        if (!holds) {
            throw Invariants.broken(invariant + ", but " + was + " became " + after.domains().get(was.number()));
        }
    }
}
