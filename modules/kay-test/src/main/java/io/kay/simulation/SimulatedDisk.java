package io.kay.simulation;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Predicate;

import io.kay.internal.storage.file.Disk;
import io.kay.simulation.StoredFile.Directory;
import io.kay.simulation.StoredFile.Regular;

/**
 * A disk that knows what a power cut would leave of one directory. The engine maps and locks files, so they are real,
 * but never flushed. Each change is also recorded in {@link StoredFile}s, from which the directory is made anew after a
 * crash. Writes to mapped files are not recorded. One thread.
 */
final class SimulatedDisk extends Disk {

    private final Path root;
    private final DecisionSource decisions;
    private final Predicate<Call> fails;
    private final Directory top = new Directory();
    private final Map<FileChannel, Regular> open = new WeakHashMap<>();
    private boolean recording = true;

    /**
     * A disk for an empty directory.
     *
     * @param fails is asked before each call that changes something, and may {@link #detach} the disk
     */
    SimulatedDisk(Path root, DecisionSource decisions, Predicate<Call> fails) {
        this.root = root;
        this.decisions = decisions;
        this.fails = fails;
    }

    /** The process has crashed. Its code cannot be cut short, so calls still succeed, but nothing of them will last. */
    void detach() {
        recording = false;
    }

    /** Drops what was not flushed, except for parts that survive with a probability. */
    void losePower(double survival) {
        DecisionSource parts = decisions.split();
        top.losePower(() -> parts.happens(survival));
    }

    /** Makes the real directory what the next process would find. */
    void attach() throws IOException {
        for (Path entry : REAL.list(root)) {
            REAL.deleteTree(entry);
        }
        rebuild(top, root, new HashMap<>());
        recording = true;
    }

    private static void rebuild(Directory directory, Path path, Map<Regular, Path> made) throws IOException {
        for (Map.Entry<String, StoredFile> entry : directory.entries().entrySet()) {
            Path name = path.resolve(entry.getKey());
            switch (entry.getValue()) {
                case Directory inner -> {
                    REAL.createDirectory(name);
                    rebuild(inner, name, made);
                }
                case Regular file -> rebuild(file, name, made);
            }
        }
    }

    private static void rebuild(Regular file, Path name, Map<Regular, Path> made) throws IOException {
        Path first = made.putIfAbsent(file, name);
        if (first != null) {
            REAL.link(name, first);
            return;
        }
        try (FileChannel channel = REAL.create(name)) {
            file.copyTo(channel);
        }
    }

    private StoredFile find(Path path) {
        return path.equals(root) ? top : Objects.requireNonNull(parent(path).entries().get(name(path)), path::toString);
    }

    private Directory parent(Path path) {
        return (Directory) find(Objects.requireNonNull(path.getParent()));
    }

    private static String name(Path path) {
        return String.valueOf(path.getFileName());
    }

    private void add(Path path, StoredFile file) {
        parent(path).change(Set.of(), Map.of(name(path), file));
    }

    private boolean fails(Call call) {
        return recording && fails.test(call);
    }

    private static void failIf(boolean failing) throws IOException {
        if (failing) {
            throw new IOException("Input/output error (simulated)");
        }
    }

    @Override
    public FileChannel create(Path file) throws IOException {
        failIf(fails(Call.CREATE));
        FileChannel channel = super.create(file);
        if (recording) {
            add(file, new Regular());
        }
        return opened(file, channel);
    }

    @Override
    public FileChannel openOrCreate(Path file) throws IOException {
        return Files.exists(file) ? opened(file, super.openOrCreate(file)) : create(file);
    }

    @Override
    public FileChannel open(Path file, OpenOption... options) throws IOException {
        return opened(file, super.open(file, options));
    }

    private FileChannel opened(Path file, FileChannel channel) {
        if (recording) {
            open.put(channel, (Regular) find(file));
        }
        return channel;
    }

    @Override
    public void write(FileChannel file, ByteBuffer bytes) throws IOException {
        long end = file.position() + bytes.remaining();
        write(file, bytes, file.position());
        file.position(end);
    }

    /** One that fails has written some of its bytes. */
    @Override
    public void write(FileChannel file, ByteBuffer bytes, long position) throws IOException {
        boolean failing = fails(Call.WRITE);
        ByteBuffer written = failing ? bytes.slice(bytes.position(), decisions.below(bytes.remaining() + 1)) : bytes;
        if (recording) {
            Objects.requireNonNull(open.get(file)).write(written.duplicate(), position);
        }
        super.write(file, written, position);
        failIf(failing);
    }

    @Override
    public void force(FileChannel file) throws IOException {
        boolean failing = fails(Call.FORCE);
        if (recording) {
            DecisionSource sectors = decisions.split();
            Objects.requireNonNull(open.get(file)).flush(() -> !failing || sectors.happens(1.0 / 2));
        }
        failIf(failing);
    }

    @Override
    public void forceData(FileChannel file) throws IOException {
        force(file);
    }

    @Override
    public void move(Path from, Path to) throws IOException {
        failIf(fails(Call.MOVE));
        super.move(from, to);
        if (!recording) {
            return;
        }
        if (parent(from).equals(parent(to))) {
            parent(from).change(Set.of(name(from)), Map.of(name(to), find(from)));
        } else {
            add(to, find(from));
            parent(from).change(Set.of(name(from)), Map.of());
        }
    }

    @Override
    public void link(Path file, Path existing) throws IOException {
        failIf(fails(Call.LINK));
        super.link(file, existing);
        if (recording) {
            add(file, find(existing));
        }
    }

    @Override
    public void deleteIfExists(Path file) throws IOException {
        failIf(fails(Call.DELETE));
        if (Files.deleteIfExists(file) && recording) {
            parent(file).change(Set.of(name(file)), Map.of());
        }
    }

    @Override
    public void createDirectory(Path directory) throws IOException {
        failIf(fails(Call.CREATE_DIRECTORY));
        super.createDirectory(directory);
        if (recording) {
            add(directory, new Directory());
        }
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            createDirectories(Objects.requireNonNull(directory.getParent()));
            createDirectory(directory);
        }
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        failIf(fails(Call.SYNC_DIRECTORY));
        if (recording && directory.startsWith(root)) {
            ((Directory) find(directory)).flush();
        }
    }

    /** Sorted, as nothing but the seed may decide a run. */
    @Override
    public List<Path> list(Path directory) throws IOException {
        return super.list(directory).stream().sorted().toList();
    }

    @Override
    public long usableBytes(Path directory) {
        return UNKNOWN_SPACE;
    }
}
