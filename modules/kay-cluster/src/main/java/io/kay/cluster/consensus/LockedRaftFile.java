package io.kay.cluster.consensus;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;

import io.kay.cluster.ClusterException;
import io.kay.internal.storage.file.Disk;

/** The file {@code <machine>.raft} on a real disk. Machines may share the directory. */
public final class LockedRaftFile implements RaftFile, AutoCloseable {

    /** POSIX drops a lock when the process closes any descriptor of the file, so nobody here may open it again. */
    private static final Set<Path> LOCKED_HERE = ConcurrentHashMap.newKeySet();

    private final Disk disk;
    private final Path directory;
    private final String name;
    private @Nullable Lock lock;

    private record Lock(Path path, FileChannel channel) {}

    /**
     * Touches nothing yet.
     *
     * @param disk does the work
     * @param directory where the file is or will be
     * @param machine whose it is
     */
    public LockedRaftFile(Disk disk, Path directory, String machine) {
        this.disk = disk;
        this.directory = directory.toAbsolutePath();
        name = machine + ".raft";
    }

    /**
     * Makes the directory, and keeps others from writing until {@link #close}.
     *
     * @throws ClusterException if another has the lock, or the directory is of no use
     */
    public synchronized void lock() {
        try {
            create(directory);
            if (lock == null && !tryLock(directory.toRealPath().resolve(name + ".lock"))) {
                throw new ClusterException(ClusterException.Reason.NAME, path() + " is used by another running machine"
                        + " of the same name. Stop that one, or set another kay.cluster.machine", null);
            }
        } catch (IOException e) {
            throw new ClusterException(path() + " cannot be locked: " + e
                    + ". kay.cluster.directory must be writable, on a file system with file locks", e);
        }
    }

    /** A vote is durable only if the names of all directories above it are. */
    private void create(Path folder) throws IOException {
        Path parent = folder.getParent();
        if (parent != null && !Files.isDirectory(folder)) {
            create(parent);
            disk.createDirectories(folder);
            disk.syncDirectory(parent);
        }
    }

    private boolean tryLock(Path path) throws IOException {
        if (!LOCKED_HERE.add(path)) {
            return false;
        }
        FileChannel channel = null;
        try {
            channel = disk.openOrCreate(path);
            lock = channel.tryLock() == null ? null : new Lock(path, channel);
            return lock != null;
        } catch (OverlappingFileLockException _) { // by a copy of this class in another class loader
            return false;
        } finally {
            if (lock == null) {
                release(path, channel);
            }
        }
    }

    private static void release(Path path, @Nullable FileChannel channel) throws IOException {
        try {
            if (channel != null) {
                channel.close();
            }
        } finally {
            LOCKED_HERE.remove(path);
        }
    }

    @Override
    public Path path() {
        return directory.resolve(name);
    }

    @Override
    public Optional<byte[]> read() throws IOException {
        try {
            return Optional.of(disk.readAll(path()));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        }
    }

    @Override
    public synchronized void replace(byte[] content) throws IOException {
        if (lock == null) {
            throw new IOException("The file is not locked");
        }
        Path next = directory.resolve(name + ".next");
        disk.deleteIfExists(next);
        try (FileChannel channel = disk.create(next)) {
            disk.write(channel, ByteBuffer.wrap(content));
            disk.force(channel);
        }
        disk.move(next, path());
        disk.syncDirectory(directory);
    }

    /** Waits for a write that is under way, and releases the lock. */
    @Override
    public synchronized void close() {
        Lock held = lock;
        lock = null;
        if (held != null) {
            try {
                release(held.path(), held.channel());
            } catch (IOException e) {
                throw new ClusterException(held.path() + " cannot be unlocked: " + e + ". End this process", e);
            }
        }
    }
}
