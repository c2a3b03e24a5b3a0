package io.kay.simulation;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

import io.kay.api.Internal;
import io.kay.internal.storage.file.Disk;
import io.kay.internal.storage.file.Manifest;
import io.kay.internal.storage.file.SnapshotReader;

/**
 * The state of a test as one file: a zip of its snapshot directory. So it has no format of its own, and later releases
 * of kay open it as they open any stored state. Immutable.
 */
@Internal
public final class SavedState {

    private static final String MANIFEST = "/manifest";

    /** By their paths in the directory. */
    private final Map<String, byte[]> files;

    private SavedState(Map<String, byte[]> files) {
        this.files = files;
    }

    /** Writes a directory that does not change meanwhile. */
    static void write(Path directory, Path file) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            try (ZipOutputStream zip = new ZipOutputStream(bytes); Stream<Path> all = Files.walk(directory)) {
                for (Path each : all.filter(it -> Files.isRegularFile(it) && !it.endsWith("lock")).sorted().toList()) {
                    zip.putNextEntry(new ZipEntry(directory.relativize(each).toString().replace('\\', '/')));
                    Files.copy(each, zip);
                }
            }
            Files.createDirectories(Objects.requireNonNull(file.toAbsolutePath().getParent()));
            Files.write(file, bytes.toByteArray());
        } catch (IOException e) {
            throw new UncheckedIOException("The state cannot be saved as " + file + "; choose a writable file", e);
        }
    }

    /**
     * Reads a saved state.
     *
     * @param name what errors call the file
     */
    public static SavedState read(String name, Callable<InputStream> opening) {
        Map<String, byte[]> files = new TreeMap<>();
        String remedy = "; name a file that ActorTestKit.saveState has written";
        try (ZipInputStream zip = new ZipInputStream(opening.call())) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                files.put(entry.getName(), zip.readAllBytes());
            }
        } catch (Exception e) {
            throw new IllegalArgumentException("The saved state " + name + " cannot be read (" + e + ")" + remedy, e);
        }
        if (files.keySet().stream().noneMatch(path -> path.endsWith(MANIFEST))
                || !files.keySet().stream().allMatch(path -> path.matches("\\w[\\w.-]*(/\\w[\\w.-]*)*"))) {
            throw new IllegalArgumentException(name + " is no saved state" + remedy);
        }
        return new SavedState(files);
    }

    /** Fills a new directory. */
    public void copyTo(Path directory) {
        var _ = copyTo(Disk.REAL, directory);
    }

    /** Flushes all, so that no simulated crash loses any of it. Returns the time at which the state was saved. */
    Instant copyTo(Disk disk, Path directory) {
        Instant saved = Instant.EPOCH;
        try {
            for (Map.Entry<String, byte[]> each : files.entrySet()) {
                Path file = directory.resolve(each.getKey());
                Path folder = Objects.requireNonNull(file.getParent());
                disk.createDirectories(folder);
                try (FileChannel channel = disk.create(file)) {
                    disk.write(channel, ByteBuffer.wrap(each.getValue()));
                    disk.force(channel);
                }
                disk.syncDirectory(folder);
                if (each.getKey().endsWith(MANIFEST)) {
                    saved = SnapshotReader.peek(folder).map(Manifest::time).filter(saved::isBefore).orElse(saved);
                }
            }
            disk.syncDirectory(directory);
        } catch (IOException e) {
            throw new UncheckedIOException("The test's directory " + directory + " cannot be written", e);
        }
        return saved;
    }
}
