package io.kay.engine;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.kay.SnapshotException;
import io.kay.SnapshotSettings;
import io.kay.dispatch.Dependencies;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.door.Lease;
import io.kay.internal.engine.Execution;
import io.kay.internal.route.KeyFilter;
import io.kay.internal.storage.file.CacheDisk;
import io.kay.internal.storage.file.SnapshotDirectory;
import io.kay.internal.storage.start.Persistence;
import io.kay.remote.ClaimedDomain;

/** Builds a system on what a remote store has put into its cache. */
final class RemoteStart {

    private final Execution execution;
    private final Map<ActorTypeDefinition<?>, Dependencies> types;
    private final @Nullable SnapshotSettings snapshots;

    RemoteStart(Execution execution, Map<ActorTypeDefinition<?>, Dependencies> types,
            @Nullable SnapshotSettings snapshots) {
        this.execution = execution;
        this.types = types;
        this.snapshots = snapshots;
    }

    /** A system that is never started. The store has just compared the checksums. */
    Assembly read(Settings settings, Path cache) {
        return build(settings, open(cache));
    }

    private Persistence open(Path cache) {
        return Persistence.open(in(cache, SnapshotSettings.Verification.BACKGROUND),
                path -> SnapshotDirectory.open(path, CacheDisk.UNFLUSHED), Set.of());
    }

    Assembly resume(Settings settings, ClaimedDomain claim) {
        try {
            Assembly restored = build(settings, Persistence.open(
                    in(claim.directory(), SnapshotSettings.Verification.START),
                    _ -> SnapshotDirectory.open(claim), Set.of()));
            Lease lease = claim.lease();
            // A restore changes nothing that is stored, so it counts towards the wait. A pod waits itself, as it
            // restores further domains meanwhile.
            if (lease != null && settings.place().pod() == null) {
                lease.awaitPredecessors();
            }
            return restored;
        } catch (RuntimeException | Error e) {
            claim.close();
            throw e;
        }
    }

    private SnapshotSettings in(Path cache, SnapshotSettings.Verification verification) {
        SnapshotSettings given = snapshots == null ? SnapshotSettings.in(cache) : snapshots;
        return new SnapshotSettings(cache, given.interval(), 1, given.onShutdown(), verification, given.patience(),
                given.discardTypes(), given.discardMessages());
    }

    private Assembly build(Settings settings, Persistence persistence) {
        try (var _ = persistence.log()) {
            ClaimedDomain claim = persistence.directory().claim();
            if (claim != null) {
                claim.requireCached();
            }
            return new Assembly(settings, execution, types, persistence);
        } catch (RuntimeException | Error e) {
            persistence.close();
            throw e;
        }
    }

    /** The keys of a stored domain. Empty while a journal decides about births, as its replay may bring further keys. */
    Optional<KeyFilter> keys(Settings settings, Path cache) {
        Persistence found = open(cache);
        boolean journaled = found.start().expected() || found.needsReplay();
        try (Engine unstarted = new Engine(build(settings, found))) {
            return journaled ? Optional.empty() : Optional.of(unstarted.parts().partitions.keyFilter());
        }
    }

    /** A read-only system. */
    Assembly readCopy(Settings settings, Path copy) {
        Persistence found = Persistence.open(in(copy, SnapshotSettings.Verification.START).onShutdown(false),
                path -> SnapshotDirectory.open(path, CacheDisk.UNFLUSHED), Set.of());
        if (found.needsReplay()) {
            found.log().close();
            found.close();
            throw new SnapshotException(
                    "A part of the state is in a journal, which only handlers can replay. Start the application"
                            + " on the original once, which replays it");
        }
        return build(settings, found);
    }
}
