package io.kay.internal.storage.file;

import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.Snapshot;
import io.kay.SnapshotException;
import io.kay.internal.memory.ChunkPart;
import io.kay.internal.memory.SavedChunk;
import io.kay.internal.storage.remote.Pace;

/**
 * Writes one snapshot: a file for each full chunk, one file for everything else, and the manifest last. The snapshot
 * gets the name that marks it as complete only once all of it has reached the disk. One thread.
 */
public final class SnapshotWriter {

    private static final Logger LOG = LoggerFactory.getLogger(Snapshot.class);

    public static final String COMMON = "common";
    /** Continues the common file in a {@linkplain Manifest.Thin thin} snapshot, which has that of an earlier one. */
    public static final String THIN = "thin";
    public static final String MANIFEST = "manifest";

    private final SnapshotDirectory directory;
    private final Disk disk;
    private final String name;
    private final Path half;
    private final FileChannel common;
    private final PacedWrites toCommon;
    private final ChunkFiles chunkFiles;
    /** Files that must still be forced to disk. */
    private final List<Path> files = new ArrayList<>();
    private final List<Manifest.Section> sections = new ArrayList<>();
    /** Where parts were saved before, to be restored if the snapshot fails. */
    private final Map<ChunkPart, Optional<SavedChunk>> before = new HashMap<>();
    private boolean vanished;
    private long commonEnd;
    private long written;
    private long linked;

    /**
     * Begins a snapshot.
     *
     * @param directory directory of the snapshots
     * @param name name of the new snapshot
     * @param earlier the snapshot whose instances a thin one keeps; null for any other
     * @param spares are used instead of new files
     * @param threads write chunks; if all are busy, the caller writes the chunk itself
     * @param pace gets a step for all that is written
     * @throws SnapshotException if the snapshot cannot be written
     */
    public SnapshotWriter(SnapshotDirectory directory, String name, @Nullable Manifest earlier, SpareFiles spares,
            Executor threads, Pace pace) {
        this.directory = directory;
        this.disk = directory.disk();
        this.name = name;
        this.chunkFiles = new ChunkFiles(disk, spares, threads, pace);
        try {
            half = directory.begin(name);
        } catch (IOException e) {
            throw failed(e);
        }
        try {
            if (earlier != null) {
                commonEnd = earlier.commonBytes();
                link(half.resolve(COMMON), directory.complete(earlier.name()).resolve(COMMON), commonEnd);
            }
            files.add(half.resolve(earlier == null ? COMMON : THIN));
            common = disk.create(files.getLast());
            toCommon = new PacedWrites(disk, common, pace);
        } catch (IOException e) {
            removeHalf();
            throw failed(e);
        }
    }

    private SnapshotException failed(IOException e) {
        return new SnapshotException("Snapshot " + name + " cannot be written to " + directory.path().toAbsolutePath()
                + ": " + FileProblems.of(e) + room()
                + ". Make room, make the directory writable, or keep fewer snapshots (kay.snapshot.keep)", e);
    }

    /** How much can still be written: a full disk is the usual problem. */
    private String room() {
        try {
            long usable = disk.usableBytes(directory.path());
            return usable == Disk.UNKNOWN_SPACE ? "" : "; " + usable + " bytes are free";
        } catch (IOException e) {
            LOG.debug("Nor can the free space be read", e);
            return "";
        }
    }

    /** {@return bytes written so far, without the manifest} */
    public long written() {
        return written;
    }

    /**
     * Total size of all files so far.
     *
     * @return the size in bytes
     */
    public long bytes() {
        return written + linked;
    }

    /**
     * Writes a chunk, now or soon.
     *
     * @param part which part of which store it is
     * @param content begins with the bytes in use
     * @param done called, on any thread, when the content is no longer needed, even after a failure
     */
    public void write(ChunkPart part, MemorySegment content, Runnable done) {
        try {
            if (part.isFull()) {
                written += part.used();
                chunkFiles.write(half.resolve(part.name()), part, content, done);
            } else {
                writeShared(part, content, done);
            }
        } catch (IOException e) {
            throw failed(e);
        }
    }

    private void writeShared(ChunkPart part, MemorySegment content, Runnable done) throws IOException {
        try {
            ByteBuffer bytes = content.asSlice(0, part.used()).asByteBuffer();
            saved(part, commonEnd, Checksum.of(bytes.duplicate()));
            writeCommon(bytes);
            commonEnd += part.used();
        } finally {
            done.run();
        }
    }

    private void writeCommon(ByteBuffer bytes) throws IOException {
        written += bytes.remaining();
        toCommon.write(bytes);
    }

    /**
     * Reuses a chunk from the snapshot in which it is saved.
     *
     * @param part which part of which store it is
     */
    public void link(ChunkPart part) {
        SavedChunk saved = Objects.requireNonNull(part.saved(), part.name());
        Path file = half.resolve(part.name());
        Path source = directory.complete(saved.snapshot()).resolve(part.name());
        try {
            link(file, source, part.used());
        } catch (NoSuchFileException e) {
            vanished = true;
            throw new SnapshotException(source.toAbsolutePath() + " has vanished, so snapshot " + name
                    + " cannot build on it; the next one writes everything again", e);
        } catch (IOException e) {
            throw failed(e);
        }
        saved(part, 0, saved.crc());
    }

    private void link(Path file, Path source, long bytes) throws IOException {
        if (disk.linkOrCopy(file, source)) {
            linked += bytes;
        } else {
            files.add(file);
            written += bytes;
        }
    }

    private void saved(ChunkPart part, long offset, int crc) {
        before.put(part, Optional.ofNullable(part.saved()));
        part.saved(new SavedChunk(name, offset, crc));
    }

    /**
     * Writes other data as a named section.
     *
     * @param section name of the section
     * @param bytes its content
     * @param length number of bytes of it
     */
    public void section(String section, byte[] bytes, int length) {
        section(section, ByteBuffer.wrap(bytes, 0, length));
    }

    /**
     * Writes the remaining bytes of a buffer as a named section.
     *
     * @param section name of the section
     * @param bytes its content
     */
    public void section(String section, ByteBuffer bytes) {
        int length = bytes.remaining();
        sections.add(new Manifest.Section(section, commonEnd, length, Checksum.of(bytes.duplicate())));
        try {
            writeCommon(bytes);
        } catch (IOException e) {
            throw failed(e);
        }
        commonEnd += length;
    }

    /** Writes one section. */
    @FunctionalInterface
    public interface Content {

        /**
         * Writes all of it.
         *
         * @param out leads to the file
         * @throws IOException if the file cannot be written
         */
        void write(DataOutputStream out) throws IOException;
    }

    /**
     * Writes a named section of any size, a piece at a time.
     *
     * @param section name of the section
     * @param content writes its bytes
     */
    public void section(String section, Content content) {
        long start = commonEnd;
        CheckedOutputStream checked = new CheckedOutputStream(new CommonOutput(), new CRC32C());
        try {
            DataOutputStream out = new DataOutputStream(new BufferedOutputStream(checked, Disk.PIECE));
            content.write(out);
            out.flush();
        } catch (IOException e) {
            throw failed(e);
        }
        sections.add(new Manifest.Section(section, start, commonEnd - start, (int) checked.getChecksum().getValue()));
    }

    private final class CommonOutput extends OutputStream {

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            writeCommon(ByteBuffer.wrap(bytes, from, length));
            commonEnd += length;
        }
    }

    /** {@return the sections written so far} */
    public List<Manifest.Section> sections() {
        return List.copyOf(sections);
    }

    /**
     * Writes the manifest, waits until everything has reached the disk, and marks the snapshot as complete.
     *
     * @param manifest what the snapshot contains
     */
    public void complete(Manifest manifest) {
        Path file = half.resolve(MANIFEST);
        try {
            chunkFiles.await((part, crc) -> saved(part, 0, crc));
            byte[] text = ManifestWriter.write(manifest);
            common.close();
            try (FileChannel own = disk.create(file)) {
                disk.write(own, ByteBuffer.wrap(text));
            }
            files.add(file);
            chunkFiles.force(files);
            directory.complete(half, name);
        } catch (IOException e) {
            throw failed(e);
        }
    }

    /**
     * Gives up: removes what was written, as far as possible.
     *
     * @param parts everything that the snapshot was to contain
     */
    public void abandon(Iterable<ChunkPart> parts) {
        chunkFiles.end();
        FileProblems.close(common);
        before.forEach((part, saved) -> part.saved(saved.orElse(null)));
        if (vanished) {
            parts.forEach(part -> part.saved(null));
        }
        removeHalf();
    }

    private void removeHalf() {
        try {
            if (Files.isDirectory(half)) {
                disk.deleteTree(half);
            }
        } catch (IOException e) {
            LOG.warn(
                    "The unfinished snapshot {} cannot be removed from {}: {}. It does no harm and is removed at the"
                            + " next snapshot or start",
                    name, directory.path().toAbsolutePath(), FileProblems.of(e), e);
        }
    }
}
