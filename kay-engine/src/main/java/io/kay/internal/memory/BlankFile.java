package io.kay.internal.memory;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.atomic.AtomicBoolean;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A temporary file of zeros; chunks are private copies of it. Memory mapped from it leaves the process when it is
 * unmapped. Memory from {@code malloc} need not. Once a block of a size has been freed, glibc serves later blocks of
 * that size from heaps that it hardly ever shrinks. Uses {@code malloc} where no file can be created, and for blocks so
 * large that it always returns them. Any thread.
 *
 * <p>The zeros are written. A sparse file would do on a disk. But in a container, temporary files are often in memory of
 * limited size. There a hole takes room once its page is used, and where none is left the process gets a signal.
 *
 * <p>All systems of a process share one, so that only the first writes the zeros.
 */
final class BlankFile {

    private static final Logger LOG = LoggerFactory.getLogger(BlankFile.class);
    /** glibc returns larger blocks as soon as they are freed ({@code M_MMAP_THRESHOLD}). */
    private static final long MAX_BYTES = 32 << 20;
    private static final int STEP_BYTES = 1 << 20;
    /** Maximum number of attempts: an interrupted thread may close the file each time. */
    private static final int TRIES = 3;

    /** Volatile: reopened, under the lock of this object, by the thread that finds it closed; read without the lock. */
    private volatile @Nullable FileChannel zeros;
    private final Path directory;
    private final AtomicBoolean warned = new AtomicBoolean();

    /** A file that is open, and so takes room, until the process ends. */
    BlankFile() {
        this(TemporaryDirectories.all().getFirst());
    }

    /** A file in a directory that may be full or not writable. */
    BlankFile(Path directory) {
        this.directory = directory;
        zeros = open();
    }

    @SuppressWarnings("MustBeClosedChecker") // systems still to come use it as well
    private @Nullable FileChannel open() {
        try {
            return FileChannel.open(Files.createTempFile(directory, "kay", ".blank"), StandardOpenOption.READ,
                    StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);
        } catch (IOException e) {
            warn(e);
            return null;
        }
    }

    /**
     * Zeroed memory that starts at a page boundary.
     *
     * @throws OutOfMemoryError if the operating system has no more memory
     */
    MemorySegment allocate(long bytes, Arena arena) {
        // An interrupted thread would close the file for all threads. Using another kind of memory would slow
        // broadcasts down.
        boolean interrupted = Thread.interrupted();
        try {
            for (int tries = 0; tries < TRIES; tries++) {
                MemorySegment mapped = map(bytes, arena);
                if (mapped != null) {
                    return mapped;
                }
                interrupted |= Thread.interrupted(); // between the check above and this line
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
        return arena.allocate(bytes, ChunkStorage.ALIGNMENT);
    }

    private @Nullable MemorySegment map(long bytes, Arena arena) {
        FileChannel file = zeros;
        if (file == null || bytes > MAX_BYTES) {
            return null;
        }
        try {
            extend(file, bytes);
            return file.map(MapMode.PRIVATE, 0, bytes, arena);
        } catch (ClosedChannelException e) { // closed by a thread that was interrupted while using it
            reopen(file);
        } catch (IOException e) {
            warn(e);
        }
        return null;
    }

    private void warn(IOException e) {
        if (!warned.getAndSet(true)) {
            LOG.warn("No temporary file in {} can be mapped: {}. Memory comes from malloc, which can slow broadcasts"
                    + " down. Set java.io.tmpdir to a writable directory with {} MB of room", directory, e,
                    MAX_BYTES >> 20);
        }
    }

    private synchronized void extend(FileChannel file, long bytes) throws IOException {
        for (long size = file.size(); size < bytes;) {
            size += file.write(ByteBuffer.allocate((int) Math.min(STEP_BYTES, bytes - size)), size);
        }
    }

    private synchronized void reopen(FileChannel closed) {
        if (closed.equals(zeros)) {
            zeros = open();
        }
    }
}
