package io.kay.internal.storage.save;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.BooleanSupplier;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.Snapshot;
import io.kay.SnapshotException;
import io.kay.internal.storage.file.Disk;
import io.kay.internal.storage.file.FileProblems;
import io.kay.internal.storage.file.SnapshotDirectory;
import io.kay.internal.storage.image.LogPosition;
import io.kay.internal.storage.remote.Pace;
import io.kay.remote.ClaimedDomain;

/**
 * What follows a complete snapshot. The snapshot counts whatever happens here, so no method throws. Only the thread that
 * takes snapshots.
 */
final class Cleanup {

    private static final Logger LOG = LoggerFactory.getLogger(Snapshot.class);

    private final int domain;
    private final SnapshotDirectory directory;
    private final LogPosition position;
    private boolean storeHasFailed;

    Cleanup(int domain, SnapshotDirectory directory, LogPosition position) {
        this.domain = domain;
        this.directory = directory;
        this.position = position;
    }

    /** Removes the files of the log before a snapshot, and all but a number of snapshots. */
    void removeFiles(String newest, int keep, Pace pace) {
        try {
            position.removeObsolete(pace);
            directory.keep(keep, newest, pace);
        } catch (IOException | SnapshotException e) {
            LOG.warn("Snapshot {} is complete, but older ones in {} cannot be removed: {}. The next one tries again",
                    newest, directory.path().toAbsolutePath(), FileProblems.of(e), e);
        }
    }

    /** Removes what the stored snapshot has replaced in a remote store. Returns false if that should be tried again. */
    boolean removeFromStore(Pace pace) {
        ClaimedDomain claim = directory.claim();
        try {
            if (claim != null) {
                claim.removeReplaced(pace);
            }
            if (storeHasFailed) {
                LOG.info("What the snapshot of domain {} has replaced is removed now", domain);
            }
            storeHasFailed = false;
            return true;
        } catch (RuntimeException | OutOfMemoryError e) {
            if (directory.isLost()) { // the next owner does it
                return true;
            }
            if (!storeHasFailed) {
                LOG.warn("The snapshot of domain {} is complete, but what it has replaced cannot be removed yet. That"
                        + " keeps its room and its erased values until a later attempt succeeds", domain, e);
            }
            storeHasFailed = true;
            return false;
        }
    }

    /**
     * Has the disk write the newest snapshot of a cache, a file at a time. A download or a hurried snapshot has left that
     * to the operating system, which would write all at once, ahead of the commits on the same disk.
     */
    void writeBackCache(Pace pace, BooleanSupplier awaited) {
        if (directory.claim() == null) {
            return;
        }
        Disk disk = directory.disk();
        try {
            for (Path snapshot : directory.newest().stream().toList()) {
                for (Path file : disk.list(snapshot)) {
                    if (!awaited.getAsBoolean() && disk.attributes(file).size() >= Pace.STEP_BYTES) {
                        try (FileChannel channel = disk.open(file, StandardOpenOption.WRITE)) {
                            disk.writeBack(channel);
                        }
                        pace.step(0);
                    }
                }
            }
        } catch (IOException | SnapshotException e) {
            LOG.debug("The cache is left to the operating system; it may have been wiped", e);
        }
    }
}
