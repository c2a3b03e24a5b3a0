package io.kay.cluster.hosting;

import java.util.concurrent.CompletableFuture;

import io.kay.cluster.ClusterDomain;
import io.kay.cluster.ClusterTable;
import io.kay.remote.DomainStore;

/** The store and the systems of a pod, real or simulated. No method blocks. One thread at a time. */
public interface PodRuntime {

    /** The bytes outside the heap that this pod may take. */
    long memoryLimit();

    /** The bytes that its domains, front and links hold. */
    long memoryHeld();

    /** Asks the store how much it has of a domain. */
    CompletableFuture<DomainStore.Size> size(int domain);

    /**
     * Downloads a domain beside its owner, and completes with the bytes that it takes in memory. Fails if this build
     * cannot read it, or with a {@link NoRoomException}.
     */
    CompletableFuture<Long> check(ClusterDomain domain, ClusterTable table);

    /**
     * Fences all earlier owners of a domain, and builds its system for the given epoch and incarnation. May fail with a
     * {@link NoRoomException}.
     */
    CompletableFuture<Claimed> claim(ClusterDomain owned, ClusterTable table);

    /** The system of a claimed domain. */
    interface Claimed {

        /** Its part of {@link PodRuntime#memoryHeld}. */
        long memoryHeld();

        /** Whether a former owner may still answer by its lease. Until then it must be neither connected nor started. */
        default boolean awaitsLease() {
            return false;
        }

        /** Lets it accept and commit messages. May be repeated. */
        void connect(ClusterTable table);

        /** Lets its handlers run. */
        CompletableFuture<?> start(ClusterTable table);

        /** Makes sure, while its handlers still run, that its last snapshot will be short. */
        CompletableFuture<?> prepareMove();

        /** Whether it commits no longer, as it is fenced or the application has stopped it. */
        boolean hasEnded();

        /** Stops it, and completes with whether its last snapshot is in the store. Never fails. */
        CompletableFuture<Boolean> stop(Ending ending);
    }

    /** A domain has run into the memory limit of the pod while it was read. */
    final class NoRoomException extends RuntimeException {

        private static final long serialVersionUID = 1L;

        /** What the domain takes at least. */
        final long bytes;

        public NoRoomException(long bytes, Throwable cause) {
            super(cause);
            this.bytes = bytes;
        }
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
