package io.kay.internal.storage.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;

import io.kay.SnapshotException;

/** Returns a directory to an older snapshot, and keeps snapshots for that purpose. One thread at a time. */
public final class Rollback {

    /** An empty file in a snapshot, which gives up the commits after it. */
    public static final String WITHOUT_LOG = "without-log";
    /** The folder for what was newer. */
    private static final String ASIDE = "rolled-back";

    private Rollback() {}

    /**
     * Keeps the snapshots with these numbers however old they get, instead of those that were pinned before. Removes what
     * was {@linkplain #to rolled back}.
     *
     * @throws SnapshotException if the directory cannot be written
     */
    public static void pin(SnapshotDirectory directory, Set<Long> numbers) {
        Disk disk = directory.disk();
        try {
            for (Path snapshot : directory.snapshots()) {
                Path pin = snapshot.resolve(SnapshotDirectory.PINNED);
                if (numbers.contains(SnapshotDirectory.number(snapshot))) {
                    disk.openOrCreate(pin).close();
                    disk.syncDirectory(snapshot);
                } else {
                    disk.deleteIfExists(pin);
                }
            }
            if (Files.exists(directory.path().resolve(ASIDE))) {
                directory.tryRemove(directory.path().resolve(ASIDE));
            }
        } catch (IOException e) {
            throw unwritable(directory, e);
        }
    }

    /**
     * Moves newer snapshots and the journal aside. The file of ids stays, so no id is given out again. After a failure, call
     * it again before a system uses the directory.
     *
     * @param number of the snapshot; 0 for the empty state before the first one
     * @throws SnapshotException if that snapshot is missing, or if the directory cannot be written
     */
    public static void to(SnapshotDirectory directory, long number) {
        if (number > 0 && directory.snapshots().stream().noneMatch(path -> SnapshotDirectory.number(path) == number)) {
            throw new SnapshotException(directory.path().toAbsolutePath() + " cannot roll back: the snapshot whose name"
                    + " ends with -" + number
                    + " is missing. Restore it from a copy, or start with an empty directory");
        }
        Disk disk = directory.disk();
        Path aside = directory.path().resolve(ASIDE);
        try {
            disk.createDirectories(aside);
            Path folder = aside.resolve("1"); // one for each rollback, as names repeat
            for (int next = 2; Files.exists(folder); next++) {
                folder = aside.resolve(Integer.toString(next));
            }
            disk.createDirectories(folder);
            for (Path entry : disk.list(directory.path())) {
                if (SnapshotDirectory.number(entry) > number || SnapshotDirectory.journalNumber(entry).isPresent()) {
                    disk.move(entry, folder.resolve(entry.getFileName()));
                }
            }
            if (number > 0) {
                giveUpLog(disk, directory.newest().orElseThrow());
            }
            disk.syncDirectory(directory.path());
        } catch (IOException e) {
            throw unwritable(directory, e);
        }
    }

    /** A snapshot with commits would otherwise miss the log that was moved aside. */
    private static void giveUpLog(Disk disk, Path snapshot) throws IOException {
        disk.openOrCreate(snapshot.resolve(WITHOUT_LOG)).close();
        disk.syncDirectory(snapshot);
    }

    private static SnapshotException unwritable(SnapshotDirectory directory, IOException e) {
        return new SnapshotException("The snapshot directory " + directory.path().toAbsolutePath()
                + " cannot be written: " + FileProblems.of(e) + ". Make room, or make the directory writable", e);
    }
}
