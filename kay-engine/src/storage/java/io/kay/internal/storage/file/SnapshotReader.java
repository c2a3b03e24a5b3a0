package io.kay.internal.storage.file;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.kay.SnapshotException;
import io.kay.internal.memory.ChunkLoader;
import io.kay.internal.memory.ChunkPart;
import io.kay.internal.memory.ChunkStorage;
import io.kay.internal.memory.SavedChunk;
import io.kay.link.FileChecksum;

/** Reads one snapshot. Any thread. */
public final class SnapshotReader {

    private final Disk disk;
    private final Path path;
    private final Manifest manifest;
    private final boolean earlier;

    private SnapshotReader(Disk disk, Path path, Manifest manifest, boolean earlier) {
        this.disk = disk;
        this.path = path;
        this.manifest = manifest;
        this.earlier = earlier;
    }

    /**
     * Opens a snapshot: reads its manifest and compares the length of every file with the manifest.
     *
     * @param directory directory of the snapshots
     * @param path directory of the snapshot
     * @return a reader
     * @throws SnapshotException if the snapshot is damaged
     */
    public static SnapshotReader open(SnapshotDirectory directory, Path path) {
        return open(directory.disk(), path);
    }

    /**
     * Like {@link #open(SnapshotDirectory, Path)}, for a directory that need not be open.
     *
     * @param path directory of the snapshot
     * @return a reader
     * @throws SnapshotException if the snapshot is damaged
     */
    public static SnapshotReader open(Path path) {
        return open(Disk.REAL, path);
    }

    private static SnapshotReader open(Disk disk, Path path) {
        Path file = path.resolve(SnapshotWriter.MANIFEST);
        byte[] bytes;
        try {
            bytes = disk.readAll(file);
        } catch (IOException e) {
            throw damaged(path, SnapshotWriter.MANIFEST, FileProblems.of(e), e);
        }
        ManifestReader.requireKnownFormat(file, bytes);
        Manifest manifest;
        try {
            manifest = ManifestReader.read(bytes);
        } catch (RuntimeException e) {
            throw damaged(path, SnapshotWriter.MANIFEST, String.valueOf(e.getMessage()), e);
        }
        if (!path.getFileName().toString().equals(manifest.name())) {
            throw damaged(path, SnapshotWriter.MANIFEST, "it belongs to snapshot " + manifest.name()
                    + "; snapshots must not be renamed", null);
        }
        SnapshotReader reader = new SnapshotReader(disk, path, manifest, ManifestReader.isEarlier(bytes));
        reader.checkLengths();
        return reader;
    }

    /**
     * Reads only the manifest of a snapshot.
     *
     * @param path directory of the snapshot
     * @return empty if the manifest is damaged
     * @throws SnapshotException if it has a newer format
     */
    public static Optional<Manifest> peek(Path path) throws IOException {
        Path file = path.resolve(SnapshotWriter.MANIFEST);
        byte[] bytes = Disk.REAL.readAll(file);
        ManifestReader.requireKnownFormat(file, bytes);
        try {
            return Optional.of(ManifestReader.read(bytes));
        } catch (RuntimeException _) { // damage matters only in the snapshot that is opened
            return Optional.empty();
        }
    }

    /** {@return what the snapshot contains} */
    public Manifest manifest() {
        return manifest;
    }

    /** {@return whether an earlier release of kay has written it, which cannot read the snapshots of this one} */
    public boolean isOfEarlierRelease() {
        return earlier;
    }

    /** {@return the path of the snapshot} */
    public Path path() {
        return path;
    }

    private static SnapshotException damaged(Path snapshot, String file, String reason, @Nullable Throwable cause) {
        return new SnapshotException("Snapshot " + snapshot.toAbsolutePath() + " is damaged: " + file + ": " + reason
                + ". Restore this directory from a copy, or move it away to start from the previous snapshot", cause);
    }

    private List<ChunkPart> parts() {
        List<ChunkPart> parts = new ArrayList<>();
        manifest.stores().forEach(store -> parts.addAll(store.image().parts()));
        return parts;
    }

    private static SavedChunk saved(ChunkPart part) {
        return Objects.requireNonNull(part.saved(), part.name());
    }

    private void checkLengths() {
        parts().stream().filter(ChunkPart::isFull).forEach(part -> checkLength(part.name(), part.capacity()));
        checkLength(SnapshotWriter.COMMON, manifest.commonBytes());
        if (manifest.thin() != null) {
            checkLength(SnapshotWriter.THIN, manifest.endOfCommon() - manifest.commonBytes());
        }
    }

    private record Place(String file, long offset) {}

    /** Finds a section, or a chunk without a file of its own. */
    private Place place(long offset) {
        Manifest.Thin thin = manifest.thin();
        return thin == null || offset < thin.commonBytes() ? new Place(SnapshotWriter.COMMON, offset)
                : new Place(SnapshotWriter.THIN, offset - thin.commonBytes());
    }

    private void checkLength(String file, long expected) {
        try {
            long length = disk.attributes(path.resolve(file)).size();
            if (length != expected) {
                throw damaged(path, file, "it has " + length + " bytes instead of " + expected, null);
            }
        } catch (IOException e) {
            throw damaged(path, file, FileProblems.of(e), e);
        }
    }

    /**
     * Verifies all checksums.
     *
     * @param known checksums that were computed before; their files are not read again
     * @throws SnapshotException if one does not match
     */
    public void verify(Set<FileChecksum> known) {
        try (FileChannel common = open(SnapshotWriter.COMMON);
                FileChannel thin = manifest.thin() == null ? common : open(SnapshotWriter.THIN)) {
            Map<String, FileChannel> files = Map.of(SnapshotWriter.COMMON, common, SnapshotWriter.THIN, thin);
            for (Manifest.Section section : manifest.sections()) {
                verify(files, place(section.offset()), section.length(), section.crc());
            }
            for (ChunkPart part : parts()) {
                if (part.isFull()) {
                    verify(part, known);
                } else {
                    verify(files, place(saved(part).offset()), part.used(), saved(part).crc());
                }
            }
        } catch (IOException e) {
            throw damaged(path, SnapshotWriter.COMMON, FileProblems.of(e), e);
        }
    }

    private void verify(Map<String, FileChannel> files, Place place, long length, int expected) {
        verify(Objects.requireNonNull(files.get(place.file)), place.file, place.offset, length, expected);
    }

    private void verify(ChunkPart part, Set<FileChecksum> known) throws IOException {
        int expected = saved(part).crc();
        if (known.isEmpty()
                || !known.contains(
                        new FileChecksum(disk.attributes(path.resolve(part.name())), part.used(), expected))) {
            try (FileChannel own = open(part.name())) {
                verify(own, part.name(), 0, part.used(), expected);
            }
        }
    }

    private FileChannel open(String file) throws IOException {
        return disk.open(path.resolve(file), StandardOpenOption.READ);
    }

    private void verify(FileChannel file, String fileName, long offset, long length, int expected) {
        try {
            if (Checksum.of(file, offset, length) != expected) {
                throw damaged(path, fileName, "the checksum of bytes " + offset + " to " + (offset + length)
                        + " differs from the manifest", null);
            }
        } catch (IOException e) {
            throw damaged(path, fileName, FileProblems.of(e), e);
        }
    }

    /**
     * Loads chunks into a storage: full chunks are mapped if possible, the others are read.
     *
     * @param storage where chunks are allocated
     * @return a loader
     */
    public ChunkLoader loader(ChunkStorage storage) {
        return part -> part.isFull() ? map(part, storage) : read(part, place(saved(part).offset()), storage);
    }

    private MemorySegment read(ChunkPart part, Place place, ChunkStorage storage) {
        try (FileChannel file = open(place.file)) {
            MemorySegment chunk = storage.allocate(part.capacity());
            Disk.read(file, chunk.asSlice(0, part.used()).asByteBuffer(), place.offset);
            return chunk;
        } catch (IOException e) {
            throw damaged(path, part.name(), FileProblems.of(e), e);
        }
    }

    private MemorySegment map(ChunkPart part, ChunkStorage storage) {
        // Java requires a writable file for a writable private mapping, although no write ever reaches the file.
        try (FileChannel file = disk.open(path.resolve(part.name()), StandardOpenOption.READ,
                StandardOpenOption.WRITE)) {
            disk.before(Disk.Call.MAP);
            return storage.map(file, part.capacity());
        } catch (IOException _) { // a read-only file, or a file system without mappings, is no damage
            return read(part, new Place(part.name(), 0), storage);
        }
    }

    /**
     * Verifies a section that may be large, and opens it.
     *
     * @param name name of the section
     * @return without bytes if there is no section of this name; the caller closes it
     * @throws SnapshotException if it is damaged
     */
    public StoredSection openSection(String name) {
        for (Manifest.Section section : manifest.sections()) {
            if (section.name().equals(name)) {
                Place place = place(section.offset());
                try {
                    try (FileChannel file = open(place.file)) {
                        requireChecksum(section, Checksum.of(file, place.offset, section.length()));
                    }
                    return new StoredSection(open(place.file), place.offset, section.length(),
                            e -> unreadable(place, e));
                } catch (IOException e) {
                    throw unreadable(place, e);
                }
            }
        }
        return StoredSection.EMPTY;
    }

    private SnapshotException unreadable(Place place, IOException e) {
        return damaged(path, place.file, FileProblems.of(e), e);
    }

    private void requireChecksum(Manifest.Section section, int found) {
        if (found != section.crc()) {
            throw damaged(path, place(section.offset()).file,
                    "the checksum of section " + section.name() + " differs from the manifest", null);
        }
    }

    /**
     * {@return the bytes of a small section; empty if there is no section of this name}
     *
     * @param name name of the section
     */
    public Optional<byte[]> section(String name) {
        for (Manifest.Section section : manifest.sections()) {
            if (section.name().equals(name)) {
                byte[] bytes = new byte[Math.toIntExact(section.length())];
                Place place = place(section.offset());
                try (FileChannel file = open(place.file)) {
                    Disk.read(file, ByteBuffer.wrap(bytes), place.offset);
                } catch (IOException e) {
                    throw unreadable(place, e);
                }
                requireChecksum(section, Checksum.of(bytes, bytes.length));
                return Optional.of(bytes);
            }
        }
        return Optional.empty();
    }
}
