package io.kay.internal.storage.copy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;

import io.kay.SnapshotException;
import io.kay.internal.storage.file.Disk;
import io.kay.internal.storage.file.IdFile;
import io.kay.internal.storage.file.SnapshotDirectory;
import io.kay.internal.storage.start.DomainFiles;
import io.kay.internal.storage.start.StateLocation;

/** Copies a snapshot directory without locking it, so a single process may go on writing there. */
public record DirectorySource(Path directory) implements StateCopy.Source {

    private static final int ATTEMPTS = 5;

    @Override
    public void copyTo(Path root) throws IOException {
        List<Path> folders =
                StateLocation.hasState(directory) ? List.of(directory) : StateLocation.domainFolders(directory);
        if (folders.isEmpty()) {
            throw new SnapshotException(
                    directory.toAbsolutePath() + " has no state. Check kay.storage or kay.snapshot.directory");
        }
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            if (tryCopy(folders, root)) {
                return;
            }
            for (Path copied : Disk.REAL.list(root)) {
                Disk.REAL.deleteTree(copied);
            }
        }
        throw new SnapshotException(directory.toAbsolutePath() + " has changed during each of " + ATTEMPTS
                + " attempts to copy it at one instant. Stop the application, or read a backup");
    }

    private static boolean tryCopy(List<Path> folders, Path root) throws IOException {
        try {
            for (int i = 0; i < folders.size(); i++) {
                copyDomain(folders.get(i), Files.createDirectory(root.resolve("part-" + i)));
            }
            for (int i = 0; i < folders.size(); i++) {
                if (!isCurrent(folders.get(i), root.resolve("part-" + i), folders.size() == 1)) {
                    return false;
                }
            }
            return true;
        } catch (NoSuchFileException _) { // a newer snapshot has replaced it
            return false;
        }
    }

    private static void copyDomain(Path from, Path to) throws IOException {
        for (Path snapshot : newest(from)) {
            Files.createDirectory(to.resolve(snapshot));
            for (Path file : Disk.REAL.list(from.resolve(snapshot))) {
                copyFile(file, to.resolve(snapshot));
            }
        }
        // The last file comes first: if it has a commit, all earlier files are complete.
        for (Path log : logs(from).reversed()) {
            copyFile(from.resolve(log), to);
        }
        for (String name : List.of(IdFile.NAME, DomainFiles.LABEL)) {
            if (Files.exists(from.resolve(name))) {
                copyFile(from.resolve(name), to);
            }
        }
    }

    /** By a stream, as the copy must be writable even if a backup is not. */
    private static void copyFile(Path file, Path folder) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            Files.copy(in, folder.resolve(file.getFileName()));
        }
    }

    /** Any beginning of one domain's log is a state that it has had. Several domains fit together only if none has moved on. */
    private static boolean isCurrent(Path from, Path copy, boolean mayHaveGrown) throws IOException {
        boolean current = newest(from).equals(newest(copy)) && logs(from).equals(logs(copy));
        for (Path log : logs(copy)) {
            current = current && (mayHaveGrown || Files.mismatch(from.resolve(log), copy.resolve(log)) < 0);
        }
        return current;
    }

    private static List<Path> newest(Path folder) {
        return SnapshotDirectory.snapshots(folder).reversed().stream().limit(1).map(Path::getFileName).toList();
    }

    private static List<Path> logs(Path folder) throws IOException {
        return Disk.REAL.list(folder)
                .stream()
                .filter(file -> SnapshotDirectory.journalNumber(file).isPresent())
                .sorted(Comparator.comparingLong(file -> SnapshotDirectory.journalNumber(file).orElseThrow()))
                .map(Path::getFileName)
                .toList();
    }
}
