package io.kay.internal.storage.file;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;

import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.DirectoryProbe;

/** A disk that nobody waits for: what it has is lost when the machine ends, but not when a system does. Any thread. */
public final class FastDisk extends Disk {

    private static final Disk DISK = new FastDisk();

    private FastDisk() {}

    /** Has a system use it; returns its builder. */
    public static ActorSystemBuilder use(ActorSystemBuilder builder) {
        DirectoryProbe.opening(builder, path -> SnapshotDirectory.open(path, DISK));
        return builder;
    }

    /** Removes what systems kept in a directory, if there is one. What is removed soon is never written to a disk. */
    public static void forget(Path directory) {
        if (Files.exists(directory)) {
            try {
                DISK.deleteTree(directory);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @Override
    public void force(FileChannel file) {
        // later
    }

    @Override
    public void forceData(FileChannel file) {
        // later
    }

    @Override
    public void syncDirectory(Path directory) {
        // later
    }
}
