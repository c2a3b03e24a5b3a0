package io.kay.cluster.hosting;

import java.util.concurrent.CompletableFuture;

import io.kay.cluster.ClusterDomain;
import io.kay.cluster.ClusterTable;

/** The store and the systems of a pod, real or simulated. No method blocks. One thread at a time. */
public interface PodRuntime {

    /** Downloads a domain beside its owner. Fails if this build cannot read it. */
    CompletableFuture<?> check(ClusterDomain domain, ClusterTable table);

    /** Fences all earlier owners of a domain, and builds its system for the given epoch and incarnation. */
    CompletableFuture<Claimed> claim(ClusterDomain owned, ClusterTable table);

    /** The system of a claimed domain. */
    interface Claimed {

        /** Lets it accept and commit messages. May be repeated. */
        void connect(ClusterTable table);

        /** Lets its handlers run. */
        CompletableFuture<?> start(ClusterTable table);

        /** Uploads most of its state while its handlers still run. */
        CompletableFuture<?> prepareMove();

        /** Whether it commits no longer, as it is fenced or the application has stopped it. */
        boolean hasEnded();

        /** Stops it, and completes with whether its last snapshot is in the store. Never fails. */
        CompletableFuture<Boolean> stop(Ending ending);
    }

    /** Why a system stops. */
    enum Ending {
        /** Another pod waits for it. */
        MOVE,
        /** Its pod stops, and no other one takes it. */
        SHUTDOWN,
        /** It must write nothing more. */
        ABORT
    }
}
