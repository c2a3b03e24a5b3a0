package io.kay.internal.storage.start;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.Snapshot;
import io.kay.SnapshotException;
import io.kay.internal.storage.file.Disk;
import io.kay.internal.storage.file.FileFormat;
import io.kay.internal.storage.file.IdFile;
import io.kay.internal.storage.file.Manifest;
import io.kay.internal.storage.file.SnapshotDirectory;
import io.kay.internal.storage.file.SnapshotReader;
import io.kay.internal.storage.former.JournalContents;

/**
 * Refuses a directory in which a newer version of kay has stored something. Opening a directory already removes files,
 * and a running system removes old snapshots and journal files unread. So all of them are checked before it is opened.
 * Without the lock they may change meanwhile: the readers check again what they read, and they report any damage.
 */
public final class StoredFormats {

    private static final Logger LOG = LoggerFactory.getLogger(Snapshot.class);

    /** The names of all sections that this package reads. */
    private static final Pattern SECTIONS = Pattern.compile("journal|given|replies|lost-replies|timers|panics|streams"
            + "|open-panics|outages|backfills|migrations"
            + "|commits|clock|forwarding|times|ids-\\d+|(user|essential|sweeps|transactions)-\\d+-\\d+|sent-\\d+-(user|essential)");

    private StoredFormats() {}

    /**
     * Checks a directory, which need not exist, without changing it.
     *
     * @throws SnapshotException if a snapshot or the file of ids is newer, or a snapshot has an unknown section
     * @throws io.kay.JournalException if a journal file is newer
     */
    public static void requireKnown(Path directory) {
        for (Path entry : entries(directory)) {
            try {
                if (SnapshotDirectory.number(entry) > 0) {
                    SnapshotReader.peek(entry).ifPresent(manifest -> requireKnownSections(entry, manifest));
                } else if (SnapshotDirectory.journalNumber(entry).isPresent() && Files.isRegularFile(entry)) {
                    JournalContents.requireKnownFormat(entry);
                } else if (entry.endsWith(IdFile.NAME) && Files.isRegularFile(entry)) {
                    IdFile.requireKnownFormat(entry, Files.readAllBytes(entry));
                }
            } catch (IOException e) {
                LOG.debug("The format of {} cannot be checked", entry, e);
            }
        }
    }

    private static List<Path> entries(Path directory) {
        try {
            return Files.isDirectory(directory) ? Disk.REAL.list(directory) : List.of();
        } catch (IOException e) {
            LOG.debug("The formats in {} cannot be checked", directory, e);
            return List.of();
        }
    }

    /** What no reader asks for would be missing from the next snapshot. */
    static void requireKnownSections(Path snapshot, Manifest manifest) {
        for (Manifest.Section section : manifest.sections()) {
            if (!SECTIONS.matcher(section.name()).matches()) {
                throw new SnapshotException("Snapshot " + snapshot.toAbsolutePath() + " was written by a newer version"
                        + " of kay: it has the section " + section.name() + ", which this version does not know and"
                        + " would lose. " + FileFormat.WAY_OUT);
            }
        }
    }
}
