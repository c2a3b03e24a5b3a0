package io.kay.internal.storage.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.link.FileChecksum;

/**
 * Reads the snapshots of a system while that still writes them. The system that continues from the last one then finds its files
 * in the cache, and need not read them again to verify them. One thread.
 *
 * <p>A file that it misses, or sees in another state than the last, is verified as usual.
 */
public final class ReadAhead {

    private static final Logger LOG = LoggerFactory.getLogger(ReadAhead.class);

    /** Read by one call, so that the caller soon sees that the other system has stopped. */
    static final long STEP_BYTES = 32 << 20;

    private final Disk disk;
    private final Path directory;
    /** By the key of the file, which stays when its snapshot is renamed or the next one links it. */
    private final Map<Object, Progress> files = new HashMap<>();
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(Disk.PIECE);

    /** How far a file was read. Files of snapshots only grow. */
    private record Progress(CRC32C running, FileChecksum checksum) {}

    /** Reads nothing yet. The directory is that of all snapshots of the system. */
    public ReadAhead(Disk disk, Path directory) {
        this.disk = disk;
        this.directory = directory;
    }

    /**
     * Reads some of what is new in the latest snapshot, even if that is not complete.
     *
     * @return false, having read nothing, if no system uses the directory any longer
     */
    public boolean advance() {
        boolean inUse = DirectoryLock.isTaken(disk, directory);
        if (inUse) {
            readLatest();
        }
        return inUse;
    }

    private void readLatest() {
        try {
            Optional<Path> latest = SnapshotDirectory.latest(disk, directory);
            long left = STEP_BYTES;
            for (Path file : latest.isEmpty() ? List.<Path>of() : disk.list(latest.get())) {
                left -= read(file, left);
                if (left == 0) {
                    return;
                }
            }
        } catch (IOException e) {
            LOG.debug("A snapshot in {} is not read ahead; it may just have been renamed", directory, e);
        }
    }

    /** Returns the number of bytes that it has read. */
    private long read(Path file, long limit) throws IOException {
        BasicFileAttributes attributes = disk.attributes(file);
        Object key = attributes.fileKey();
        if (key == null) { // as on Windows, where an open file would also keep its snapshot from being renamed
            return 0;
        }
        long from = files.containsKey(key) ? files.get(key).checksum().length() : 0;
        long length = Math.min(attributes.size() - from, limit);
        if (length <= 0) {
            return 0;
        }
        try (FileChannel channel = disk.open(file, StandardOpenOption.READ)) {
            Progress before = files.remove(key); // after a failure, its running checksum would belong to no length
            CRC32C crc = before == null ? new CRC32C() : before.running();
            Checksum.update(crc, channel, from, length, buffer);
            files.put(key, new Progress(crc, new FileChecksum(attributes, from + length, (int) crc.getValue())));
        }
        return length;
    }

    /** What it has found so far. */
    public Set<FileChecksum> checksums() {
        return files.values().stream().map(Progress::checksum).collect(Collectors.toUnmodifiableSet());
    }
}
