package io.kay.internal.storage.start;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import org.jspecify.annotations.Nullable;

import io.kay.SnapshotException;
import io.kay.internal.storage.file.CommitLog;
import io.kay.internal.storage.file.CommitLogCopy;
import io.kay.internal.storage.file.Disk;
import io.kay.internal.storage.file.IdFile;
import io.kay.internal.storage.file.SnapshotDirectory;
import io.kay.internal.storage.file.SnapshotReader;
import io.kay.internal.storage.file.SnapshotWriter;
import io.kay.internal.storage.former.JournalContents;
import io.kay.internal.storage.former.JournalTables;
import io.kay.internal.storage.image.CommitSection;

/** What a remote store must know of a snapshot directory, in order to take one in or to write one. */
public final class DomainFiles {

    /** The name of the file with which a cluster labels a domain. */
    public static final String LABEL = DomainLabel.FILE;
    /** The name of the file of a snapshot that has the checksums of all others. */
    public static final String MANIFEST = SnapshotWriter.MANIFEST;
    /** The name of the note of stuck calls. */
    public static final String STUCK = "stuck";

    private DomainFiles() {}

    /**
     * The files of a snapshot.
     *
     * @throws SnapshotException if one is missing, as while the cache is being wiped
     */
    public static List<Path> ofSnapshot(Path snapshot) throws IOException {
        List<Path> files = Disk.REAL.list(snapshot);
        var _ = SnapshotReader.open(snapshot); // after the listing, which was whole if this finds all files
        return files;
    }

    /** Begins the log after an uploaded snapshot, beside it. Null if no commit can follow that snapshot. */
    public static @Nullable CommitLogCopy logAfter(Disk disk, Path snapshot) throws IOException {
        CommitLog.Start start = CommitSection.start(SnapshotReader.open(snapshot));
        return start.exists() ? new CommitLogCopy(disk, Objects.requireNonNull(snapshot.getParent()), start) : null;
    }

    /** As {@link #logAfter}, but it continues an earlier copy. Null if that is of no use. */
    public static @Nullable CommitLogCopy resumeLogAfter(Disk disk, Path snapshot, CommitLogCopy.Written earlier)
            throws IOException {
        return CommitLogCopy.resume(disk, Objects.requireNonNull(snapshot.getParent()),
                CommitSection.start(SnapshotReader.open(snapshot)), earlier);
    }

    /** Whether all files of a snapshot have the checksums that its manifest gives. */
    public static boolean isIntact(Path snapshot) {
        try {
            SnapshotReader.open(snapshot).verify(Set.of());
            return true;
        } catch (SnapshotException _) { // the caller fetches what is damaged
            return false;
        }
    }

    /**
     * The directories with the state of all living domains: the given one for a single system, else its folders.
     *
     * @throws SnapshotException if a domain is missing, or it is unclear which state counts
     */
    public static List<Path> directories(Path root) {
        List<Path> folders = StateLocation.domainFolders(root);
        if (folders.isEmpty() || StateLocation.hasState(root) || Files.exists(root.resolve(StateLocation.IMPORTING))) {
            Path only = StateLocation.find(root);
            return StateLocation.hasState(only) ? List.of(only) : List.of();
        }
        Map<Integer, Path> found = new TreeMap<>();
        Set<Integer> living = new TreeSet<>();
        Set<Integer> lost = new TreeSet<>();
        for (Path folder : folders) {
            DomainLabel label = StateLocation.label(folder);
            if (!label.hadState() || StateLocation.hasState(folder)) {
                found.put(label.number(), folder);
            }
            living.add(label.number());
            living.addAll(label.living());
            lost.addAll(label.lost());
        }
        living.removeAll(lost);
        if (!found.keySet().containsAll(living)) {
            throw new SnapshotException(root + " belongs to a cluster with the domains " + living + ", but has only "
                    + found.keySet() + ". Copy the folders domain-N of all machines there");
        }
        if (living.size() == 1) {
            return List.of(StateLocation.find(root)); // refuses a label that cannot tell whether there are others
        }
        return living.stream().map(found::get).toList();
    }

    /** The number of the domain whose state was found. */
    public static int domain(Persistence found) {
        SnapshotReader newest = found.newest();
        if (newest != null) {
            return newest.manifest().domain();
        }
        Path path = found.directory().path();
        return StateLocation.isLabelled(path) ? DomainLabel.read(path).number()
                : JournalContents.tables(path, 1).stream().mapToInt(JournalTables::domain).findFirst().orElse(0);
    }

    /** The files that a start would read, without the label. */
    public static List<Path> files(Persistence found) throws IOException {
        Disk disk = found.directory().disk();
        SnapshotReader newest = found.newest();
        List<Path> files = new ArrayList<>(newest == null ? List.of() : disk.list(newest.path()));
        for (Path entry : disk.list(found.directory().path())) {
            if (entry.endsWith(IdFile.NAME)
                    || SnapshotDirectory.journalNumber(entry).orElse(-1) >= found.start().file()) {
                files.add(entry);
            }
        }
        return files.stream().filter(Files::isRegularFile).toList();
    }
}
