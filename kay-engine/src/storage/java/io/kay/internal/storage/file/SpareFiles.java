package io.kay.internal.storage.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.Snapshot;
import io.kay.internal.memory.ChunkPart;

/**
 * Files of zeros for chunks that the next snapshot will write. Overwriting a file is faster than writing a new one:
 * the operating system has already allocated its blocks and cache pages. A snapshot also works without spare files.
 * Any thread.
 */
public final class SpareFiles {

    private static final Logger LOG = LoggerFactory.getLogger(Snapshot.class);

    /** Handlers change further chunks while the files are created, so that must not take long. */
    private static final long MAX_BYTES = 256 << 20;

    private final SnapshotDirectory directory;
    private final Path path;
    /** By name of the chunk. */
    private final Map<String, Path> unused = new ConcurrentHashMap<>();
    /** Volatile: set by the thread that takes snapshots, read by the one that stops the system. */
    private volatile boolean created;

    /** Begins with no spare files for the snapshots in a directory. */
    public SpareFiles(SnapshotDirectory directory) {
        this.directory = directory;
        this.path = directory.spare();
    }

    /** Creates files for as many of these full chunks as it can. Replaces the earlier ones. */
    public void create(List<ChunkPart> chunks) {
        remove();
        long bytes = 0;
        try {
            for (ChunkPart chunk : chunks) {
                bytes += chunk.capacity();
                if (bytes <= MAX_BYTES) {
                    create(chunk);
                }
            }
        } catch (IOException e) {
            LOG.debug("The next snapshot has fewer spare files in {}", path, e);
        }
    }

    private void create(ChunkPart chunk) throws IOException {
        Disk disk = directory.disk();
        created = true;
        if (!Files.isDirectory(path)) {
            disk.createDirectory(path); // without its parents, as a volume that has vanished must be noticed
        }
        Path file = path.resolve(chunk.name());
        try (FileChannel channel = disk.create(file)) {
            ByteBuffer zeros = ByteBuffer.allocate(Disk.PIECE);
            for (long left = chunk.capacity(); left > 0; left -= zeros.limit()) {
                disk.write(channel, zeros.clear().limit((int) Math.min(left, zeros.capacity())));
            }
            disk.force(channel);
        }
        unused.put(chunk.name(), file);
    }

    /** The file for a chunk, which the caller then renames; null if there is none. */
    @Nullable
    public Path take(ChunkPart chunk) {
        Path file = unused.remove(chunk.name());
        return file != null && Files.exists(file) ? file : null;
    }

    /** Removes those that are left, as far as possible. The next start removes the others. */
    public void remove() {
        unused.clear();
        try {
            if (created) {
                directory.disk().deleteTree(path);
            }
        } catch (IOException e) {
            LOG.debug("The spare files in {} cannot be removed", path, e);
        }
    }
}
