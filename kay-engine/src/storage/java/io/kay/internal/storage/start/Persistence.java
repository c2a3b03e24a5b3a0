package io.kay.internal.storage.start;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.Snapshot;
import io.kay.SnapshotSettings;
import io.kay.internal.commit.StoredCommits;
import io.kay.internal.route.TypeNumbers;
import io.kay.internal.storage.file.CommitLogReader;
import io.kay.internal.storage.file.IdFile;
import io.kay.internal.storage.file.Manifest;
import io.kay.internal.storage.file.SnapshotDirectory;
import io.kay.internal.storage.file.SnapshotReader;
import io.kay.internal.storage.former.JournalContents;
import io.kay.internal.storage.former.JournalTables;
import io.kay.internal.storage.image.CommitSection;
import io.kay.internal.storage.image.ImageWriter;
import io.kay.internal.storage.image.LogPosition;
import io.kay.internal.storage.image.StreamsReader;
import io.kay.link.FileChecksum;

/**
 * The persistent state found on disk when a system is built.
 *
 * @param directory locked for this system
 * @param newest the snapshot to restore from, null if there is none
 * @param start how the journal continues from it
 * @param journal the messages sent since the snapshot
 * @param ids how far ids were assigned
 * @param log what was committed since the snapshot
 */
public record Persistence(SnapshotSettings settings, SnapshotDirectory directory, @Nullable SnapshotReader newest,
        LogPosition.Start start, JournalContents journal,
        IdFile ids, CommitLogReader log) {

    private static final Logger LOG = LoggerFactory.getLogger(Snapshot.class);

    /**
     * Opens the stored state and verifies it as configured.
     *
     * @param known checksums of files that were read ahead
     * @throws io.kay.SnapshotException if the directory is in use, the newest snapshot is damaged, or a newer version
     *     of kay has written there
     */
    public static Persistence open(SnapshotSettings settings, Function<Path, SnapshotDirectory> opening,
            Set<FileChecksum> known) {
        StoredFormats.requireKnown(settings.directory());
        SnapshotDirectory directory = opening.apply(settings.directory());
        CommitLogReader log = null;
        JournalContents journal = null;
        boolean opened = false;
        try {
            SnapshotReader newest = directory.newest().map(path -> SnapshotReader.open(directory, path)).orElse(null);
            if (newest != null) {
                StoredFormats.requireKnownSections(newest.path(), newest.manifest());
                if (settings.verification() == SnapshotSettings.Verification.START) {
                    newest.verify(known);
                }
            }
            LogPosition.Start start = newest == null ? LogPosition.Start.FIRST : LogPosition.Start.of(newest);
            IdFile ids = IdFile.open(directory);
            log = new CommitLogReader(directory, newest == null ? null : newest.path(), start.file());
            CommitSection.read(newest, log);
            journal = JournalContents.read(directory, log.nextFile(), start.expected());
            Persistence found = new Persistence(settings, directory, newest, start, journal, ids, log);
            if (newest != null && found.needsReplay()
                    && settings.verification() != SnapshotSettings.Verification.START) {
                newest.verify(known); // the snapshot after the replay must not give damaged bytes a new checksum
            }
            opened = true;
            return found;
        } finally {
            if (!opened) {
                if (log != null) {
                    log.close();
                }
                if (journal != null) {
                    journal.close();
                }
                directory.close();
            }
        }
    }

    /** The sections of all commits that the snapshot lacks, until the log is closed. */
    public StoredCommits commits() {
        return log.commits();
    }

    /** Whether the start must repeat work that the last run may have done, before it takes anything new. */
    public boolean needsReplay() {
        return !journal.isEmpty() || mayHaveHandledUnread();
    }

    /** With a journal, handling what a snapshot has unread leaves no record, although its answers may have left. */
    private boolean mayHaveHandledUnread() {
        return newest != null && start.expected() && ImageWriter.hasUnread(newest.manifest())
                && !StreamsReader.isLast(newest);
    }

    /** Tells the operator if there is no state, as a volume that is not mounted looks like a first start. */
    public void warnIfEmpty() {
        if (newest == null && journal.isEmpty()) {
            LOG.warn("The directory {} contains no snapshot: the system starts empty. Unless"
                    + " this is its first start, check kay.snapshot.directory or kay.storage, and whether it is mounted",
                    settings.directory().toAbsolutePath());
        }
    }

    /** Releases everything: no system was built on it. */
    public void close() {
        journal.close();
        directory.close();
    }

    public TypeNumbers numbers() {
        TypeNumbers numbers = new TypeNumbers();
        if (newest != null) {
            Manifest manifest = newest.manifest();
            manifest.types().forEach(type -> numbers.type(type.name(), type.number(), type.partitions()));
            manifest.traits().forEach(trait -> numbers.trait(trait.name(), trait.number()));
            manifest.retired().forEach(gone -> numbers.retired(gone.name(), gone.number()));
        }
        numbers.journaled(JournalTables.numbers(journal.tables()));
        return numbers;
    }

    /** The snapshot the system was restored from. */
    public Optional<Snapshot> restored() {
        if (newest == null) {
            return Optional.empty();
        }
        return Optional.of(describe(newest));
    }

    /** Describes a snapshot from its manifest alone, such as that of an earlier process. */
    public static Snapshot describe(SnapshotReader snapshot) {
        Manifest manifest = snapshot.manifest();
        return new Snapshot(manifest.name(), manifest.time(), manifest.instances(), manifest.messages(),
                manifest.bytes(), 0, Duration.ZERO, Duration.ZERO);
    }
}
