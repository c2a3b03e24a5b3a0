package io.kay.internal.storage.start;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

import io.kay.SnapshotException;
import io.kay.internal.storage.file.Disk;
import io.kay.internal.storage.file.FileProblems;
import io.kay.internal.storage.file.SnapshotDirectory;
import io.kay.internal.storage.remote.Pace;
import io.kay.internal.storage.remote.StateCopies;

/** Keeps copies in folders of the snapshot directory. Each folder is a snapshot directory itself. */
final class DirectoryCopies implements StateCopies {

    private final SnapshotDirectory directory;
    private final Path folder;

    DirectoryCopies(SnapshotDirectory directory) {
        this.directory = directory;
        this.folder = directory.path().resolve(FOLDER);
    }

    @Override
    public List<String> open() {
        List<String> names = new ArrayList<>();
        try {
            for (Path entry : Files.isDirectory(folder) ? directory.disk().list(folder) : List.<Path>of()) {
                String name = entry.getFileName().toString();
                if (name.endsWith(SnapshotDirectory.HALF)) {
                    directory.tryRemove(entry);
                } else {
                    names.add(name);
                }
            }
        } catch (IOException e) {
            throw new SnapshotException(folder.toAbsolutePath() + " cannot be read: " + FileProblems.of(e)
                    + ". Make it readable, or move it away", e);
        }
        return names;
    }

    @Override
    public void keep(String name, List<Path> files) {
        Disk disk = directory.disk();
        Path half = half(name);
        try {
            disk.createDirectories(half);
            Set<Path> parents = new LinkedHashSet<>();
            for (Path file : files) {
                Path target = half.resolve(directory.path().relativize(file));
                Path parent = Objects.requireNonNull(target.getParent());
                if (parents.add(parent)) {
                    disk.createDirectories(parent);
                }
                copy(disk, file, target);
            }
            parents.add(half);
            for (Path parent : parents) {
                disk.syncDirectory(parent);
            }
            if (Files.exists(folder.resolve(name))) {
                disk.deleteTree(folder.resolve(name));
            }
            disk.move(half, folder.resolve(name));
            disk.syncDirectory(folder);
            disk.syncDirectory(directory.path());
        } catch (IOException e) {
            if (Files.exists(half)) {
                directory.tryRemove(half);
            }
            throw failure(name, e);
        }
    }

    /** The files of a snapshot never change, so a link is a copy. Those of a journal do. */
    private static void copy(Disk disk, Path file, Path target) throws IOException {
        if (SnapshotDirectory.journalNumber(file).isPresent()) {
            disk.copy(file, target);
        } else if (disk.linkOrCopy(target, file)) {
            return;
        }
        try (FileChannel channel = disk.open(target, StandardOpenOption.WRITE)) {
            disk.force(channel);
        }
    }

    @Override
    public boolean has(String name, String snapshot) {
        return Files.isDirectory(folder.resolve(name).resolve(snapshot));
    }

    @Override
    public void remove(String name, Pace pace) {
        directory.look();
        Disk disk = directory.disk();
        try {
            if (Files.exists(folder.resolve(name))) { // renamed first: half a copy must not look complete
                disk.move(folder.resolve(name), half(name));
            }
            if (Files.exists(half(name))) {
                disk.deleteTree(half(name), pace);
            }
            if (Files.isDirectory(folder) && disk.list(folder).isEmpty()) {
                disk.deleteIfExists(folder);
            }
        } catch (IOException e) {
            throw failure(name, e);
        }
    }

    private Path half(String name) {
        return folder.resolve(name + SnapshotDirectory.HALF);
    }

    private SnapshotException failure(String name, IOException e) {
        return new SnapshotException(place(name) + " cannot be written: " + FileProblems.of(e), e);
    }

    @Override
    public String place(String name) {
        return folder.resolve(name).toAbsolutePath().toString();
    }
}
