package io.kay.spring.boot.actuate.endpoint;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

import io.kay.ActorSystem;
import io.kay.Snapshot;
import io.kay.SnapshotException;
import io.kay.engine.Engine;
import io.kay.inspect.Inspector;
import io.kay.inspect.PersistenceView;
import io.kay.internal.guard.Durations;

/** Lists and takes snapshots for {@link KayEndpoint}. */
record SnapshotOperations(ActorSystem system, Inspector inspector, Waiting waiting) {

    SnapshotsDescriptor all() {
        PersistenceView persistence = persistence();
        CommitsDescriptor.Store store =
                system instanceof Engine engine ? engine.claim().map(CommitsDescriptor.Store::of).orElse(null) : null;
        CommitsDescriptor commits = inspector.commits().map(view -> CommitsDescriptor.of(view, store)).orElse(null);
        return read(() -> SnapshotsDescriptor.of(persistence, commits, inspector.snapshots()));
    }

    SnapshotDescriptor one(String name) {
        persistence();
        return read(() -> inspector.snapshots()
                .stream()
                .filter(snapshot -> snapshot.name().equals(name))
                .findFirst()
                .map(SnapshotDescriptor::of)
                .orElseThrow(
                        () -> KayEndpointException.notFound("There is no snapshot with this name; see snapshots")));
    }

    private static <T> T read(Supplier<T> reading) {
        try {
            return reading.get();
        } catch (SnapshotException e) {
            throw KayEndpointException.unavailable(String.valueOf(e.getMessage()));
        }
    }

    /** Takes a snapshot and waits for it, up to the usual timeout. The snapshot continues after that. */
    TakenSnapshotDescriptor take(boolean front) {
        if (!front) { // which takes those of its pod's domains
            persistence();
        }
        CompletableFuture<Snapshot> taken = system.snapshot();
        try {
            return SnapshotDescriptor.of(taken.get(Durations.nanos(waiting.timeout()), TimeUnit.NANOSECONDS));
        } catch (TimeoutException _) {
            return new SnapshotUnderWayDescriptor(true);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return new SnapshotUnderWayDescriptor(true);
        } catch (ExecutionException e) {
            throw KayEndpointException
                    .unavailable(String.valueOf(Objects.requireNonNullElse(e.getCause(), e).getMessage()));
        }
    }

    private PersistenceView persistence() {
        return inspector.persistence()
                .orElseThrow(() -> KayEndpointException
                        .notFound("This system takes no snapshots; set kay.snapshot.directory"));
    }
}
