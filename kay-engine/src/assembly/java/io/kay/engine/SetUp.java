package io.kay.engine;

import io.kay.api.Internal;
import io.kay.failure.FailurePolicy;

/**
 * How a system was built to protect its state, whatever the application's properties say.
 *
 * @param snapshots whether it stores its state at all
 * @param commits whether it has commits
 * @param store whether its state lies in a store, not in a directory
 * @param cluster whether it belongs to a cluster
 * @param policy the failure policy of the actor types that have none of their own
 */
@Internal
public record SetUp(boolean snapshots, boolean commits, boolean store, boolean cluster,
        FailurePolicy policy) {

    /** A store always has snapshots and commits, even if these parts are only a preview or the front of a pod. */
    static SetUp onStore(Assembly parts) {
        return new SetUp(true, true, true, parts.settings.place().inCluster(),
                parts.settings.failures().policies().usual());
    }
}
