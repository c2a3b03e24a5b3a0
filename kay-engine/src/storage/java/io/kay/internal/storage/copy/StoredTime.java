package io.kay.internal.storage.copy;

import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

import io.kay.SnapshotSettings;
import io.kay.internal.storage.file.CacheDisk;
import io.kay.internal.storage.file.CommitLogReader;
import io.kay.internal.storage.file.SnapshotDirectory;
import io.kay.internal.storage.file.SnapshotReader;
import io.kay.internal.storage.image.ClockChanges;
import io.kay.internal.storage.start.Persistence;

/** Reads when a copied domain was last stored. The times of its files would only tell when they were copied. */
final class StoredTime {

    private StoredTime() {}

    /** The time of the last commit, or else of the snapshot. Empty if a journal or an old format hides it. */
    static Optional<Instant> of(Path folder) {
        // The snapshot's checksums are verified later, when the domain is restored.
        SnapshotSettings settings = SnapshotSettings.in(folder).verification(SnapshotSettings.Verification.BACKGROUND);
        Persistence found =
                Persistence.open(settings, path -> SnapshotDirectory.open(path, CacheDisk.UNFLUSHED), Set.of());
        try (CommitLogReader log = found.log()) {
            SnapshotReader snapshot = found.newest();
            if (snapshot == null || found.needsReplay()) {
                return Optional.empty();
            }
            return log.count() == 0 ? Optional.of(snapshot.manifest().time())
                    : ClockChanges.timeOfLast(snapshot, log.commits());
        } finally {
            found.close();
        }
    }
}
