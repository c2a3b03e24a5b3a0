package io.kay.internal.storage.file;

import java.io.EOFException;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.internal.storage.remote.Pace;

/**
 * All calls that snapshots and logs make to the file system. Only the owner can read the files it creates, from the
 * first moment on; file systems without permissions are left alone. Any thread.
 *
 * <p>Tests extend it to make each call fail.
 */
public class Disk {

    /** The file system of the machine. */
    public static final Disk REAL = new Disk();

    /** The kinds of calls. */
    public enum Call {
        CREATE, OPEN, READ, WRITE, FORCE, MAP, MOVE, LINK, DELETE, CREATE_DIRECTORY, LIST, ATTRIBUTES, SYNC_DIRECTORY
    }

    /** The free space of a file system that does not report it. */
    public static final long UNKNOWN_SPACE = Long.MAX_VALUE;

    private static final Logger LOG = LoggerFactory.getLogger(Disk.class);

    /** EINVAL, ENOTSUP and ENOSYS. The JDK gives only the text of an error. */
    private static final Pattern UNSUPPORTED = Pattern.compile("Invalid argument|[Nn]ot supported|not implemented");
    private static final FileAttribute<?>[] NO_ATTRIBUTES = {};
    /**
     * Bytes passed to or from a file at a time. The JDK copies those of the heap through memory outside it, and a thread keeps
     * that for ever. A large part of a snapshot would so take its size once more. Linux caches a larger write in larger pieces
     * of memory, and on a virtual machine that took twice as long.
     */
    public static final int PIECE = 64 << 10;

    private final AtomicBoolean loggedCopying = new AtomicBoolean();
    private final AtomicBoolean loggedUnsynced = new AtomicBoolean();

    /** Work that must not be cut short by an interrupt. */
    @FunctionalInterface
    public interface Work<T> {
        T run() throws IOException;
    }

    /** Reads or writes as many bytes of a buffer as it can. */
    @FunctionalInterface
    interface Transfer {
        void pass(ByteBuffer bytes) throws IOException;
    }

    /**
     * Called before each call.
     *
     * @throws IOException to let the call fail
     */
    public void before(Call call) throws IOException {}

    private static boolean hasPermissions(FileSystem files) {
        return files.supportedFileAttributeViews().contains("posix");
    }

    private static FileAttribute<?>[] ownerOnly(Path path, String permissions) {
        return hasPermissions(path.getFileSystem())
                ? new FileAttribute<?>[] {
                        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))}
                : NO_ATTRIBUTES;
    }

    /** Creates a file that does not exist. */
    public FileChannel create(Path file) throws IOException {
        return create(file, StandardOpenOption.CREATE_NEW);
    }

    /** Opens a file for reading and writing; creates it if it does not exist. */
    public FileChannel openOrCreate(Path file) throws IOException {
        return create(file, StandardOpenOption.CREATE);
    }

    private FileChannel create(Path file, OpenOption creation) throws IOException {
        before(Call.CREATE);
        return FileChannel.open(file, Set.of(creation, StandardOpenOption.READ, StandardOpenOption.WRITE),
                ownerOnly(file, "rw-------"));
    }

    /** Opens an existing file. */
    public FileChannel open(Path file, OpenOption... options) throws IOException {
        before(Call.OPEN);
        return FileChannel.open(file, options);
    }

    /** Reads a whole file. */
    public byte[] readAll(Path file) throws IOException {
        before(Call.READ);
        return Files.readAllBytes(file);
    }

    /** Writes all bytes at the channel's position. */
    public void write(FileChannel file, ByteBuffer bytes) throws IOException {
        before(Call.WRITE);
        inPieces(bytes, piece -> file.write(piece));
    }

    /** Writes all bytes at a position. */
    public void write(FileChannel file, ByteBuffer bytes, long position) throws IOException {
        before(Call.WRITE);
        int start = bytes.position();
        inPieces(bytes, piece -> file.write(piece, position + piece.position() - start));
    }

    /**
     * Fills a buffer with the bytes at a position.
     *
     * @throws EOFException if the file ends before that
     */
    public static void read(FileChannel file, ByteBuffer target, long position) throws IOException {
        int start = target.position();
        inPieces(target, piece -> {
            long at = position + piece.position() - start;
            if (file.read(piece, at) < 0) {
                throw new EOFException("it ends at " + at);
            }
        });
    }

    /** Passes all bytes of a buffer, a few at a time. */
    static void inPieces(ByteBuffer bytes, Transfer transfer) throws IOException {
        int end = bytes.limit();
        while (bytes.position() < end) {
            bytes.limit(bytes.position() + Math.min(end - bytes.position(), PIECE));
            try {
                transfer.pass(bytes);
            } finally {
                bytes.limit(end);
            }
        }
    }

    /** Returns once the content of a file is on disk. */
    public void force(FileChannel file) throws IOException {
        before(Call.FORCE);
        file.force(true);
    }

    /** As {@link #force(FileChannel)}, without the times of the file, which would take another write. */
    public void forceData(FileChannel file) throws IOException {
        before(Call.FORCE);
        file.force(false);
    }

    /** Has the disk write the content of a file now, even in a cache, so that it need not write much at once later. */
    public void writeBack(FileChannel file) throws IOException {
        before(Call.FORCE);
        file.force(false);
    }

    /** Maps the first bytes of a file. */
    public MemorySegment map(FileChannel file, MapMode mode, long bytes, Arena arena) throws IOException {
        before(Call.MAP);
        return file.map(mode, 0, bytes, arena);
    }

    /** Renames a file or directory atomically; an existing file of that name is replaced. */
    public void move(Path from, Path to) throws IOException {
        before(Call.MOVE);
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Gives a file a second name. */
    public void link(Path file, Path existing) throws IOException {
        before(Call.LINK);
        Files.createLink(file, existing);
    }

    /** Links a file, or else copies it. Returns whether it was linked; a copy has yet to be forced to disk. */
    public boolean linkOrCopy(Path file, Path existing) throws IOException {
        try {
            link(file, existing);
            return true;
        } catch (IOException | UnsupportedOperationException e) { // each file system refuses with another error
            copy(existing, file);
            if (!loggedCopying.getAndSet(true)) {
                LOG.info("Snapshots copy the unchanged chunks that cannot be linked: {}", FileProblems.of(e));
            }
            return false;
        }
    }

    /** Copies a file. Not by {@code transferTo}, whose system calls some file systems refuse. */
    public void copy(Path from, Path to) throws IOException {
        try (FileChannel source = open(from, StandardOpenOption.READ); FileChannel target = create(to)) {
            ByteBuffer piece = ByteBuffer.allocate(PIECE);
            while (source.read(piece.clear()) >= 0) {
                write(target, piece.flip());
            }
        }
    }

    public void deleteIfExists(Path file) throws IOException {
        before(Call.DELETE);
        Files.deleteIfExists(file);
    }

    /** Removes all files that can be removed, and then throws the first failure. */
    public void deleteAll(List<Path> files) throws IOException {
        deleteAll(files, Pace.FULL_SPEED);
    }

    /** The same, with a step for each file. */
    public void deleteAll(List<Path> files, Pace pace) throws IOException {
        IOException first = null;
        pace.expect(files.stream().mapToLong(file -> file.toFile().length()).sum());
        for (Path file : files) {
            try {
                long bytes = file.toFile().length();
                deleteIfExists(file);
                pace.step(bytes);
            } catch (IOException e) {
                first = first == null ? e : first;
            }
        }
        if (first != null) {
            throw first;
        }
    }

    /** Removes a directory and everything in it, as {@link #deleteAll} does. */
    public void deleteTree(Path tree) throws IOException {
        deleteTree(tree, Pace.FULL_SPEED);
    }

    /** The same, with a step for each file. */
    public void deleteTree(Path tree, Pace pace) throws IOException {
        try (Stream<Path> entries = Files.walk(tree)) {
            deleteAll(entries.sorted(Comparator.reverseOrder()).toList(), pace);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Creates a directory that does not exist. */
    public void createDirectory(Path directory) throws IOException {
        before(Call.CREATE_DIRECTORY);
        Files.createDirectory(directory, ownerOnly(directory, "rwx------"));
    }

    /** Creates a directory, and its parents where they do not exist. */
    public void createDirectories(Path directory) throws IOException {
        before(Call.CREATE_DIRECTORY);
        Files.createDirectories(directory, ownerOnly(directory, "rwx------"));
    }

    /** The contents of a directory. */
    public List<Path> list(Path directory) throws IOException {
        before(Call.LIST);
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Size and identity of a file. */
    public BasicFileAttributes attributes(Path file) throws IOException {
        before(Call.ATTRIBUTES);
        return Files.readAttributes(file, BasicFileAttributes.class);
    }

    /** Bytes that can still be written in a directory, or {@link #UNKNOWN_SPACE}. */
    public long usableBytes(Path directory) throws IOException {
        before(Call.ATTRIBUTES);
        File file = directory.toFile(); // a FileStore needs the mount table, which a chroot may lack
        long usable = file.getUsableSpace();
        return usable == 0 && file.getTotalSpace() == 0 ? UNKNOWN_SPACE : usable;
    }

    /** Returns once the names in a directory are on disk. Does nothing where that is not supported, as on Windows. */
    public void syncDirectory(Path directory) throws IOException {
        before(Call.SYNC_DIRECTORY);
        if (hasPermissions(directory.getFileSystem())) {
            try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
                channel.force(true);
            } catch (IOException e) {
                if (!UNSUPPORTED.matcher(String.valueOf(e.getMessage())).find()) {
                    throw e;
                }
                if (!loggedUnsynced.getAndSet(true)) {
                    LOG.warn("The file system of {} cannot sync directories: {}. Unless it stores names at once, a"
                            + " crash of the machine may lose new files; then use another kay.snapshot.directory",
                            directory, e.getMessage());
                }
            }
        }
    }

    /**
     * Runs work even if the thread was interrupted; otherwise an interrupt would close its files. The thread stays
     * interrupted.
     */
    public static <T> T uninterrupted(Work<T> work) throws IOException {
        boolean interrupted = Thread.interrupted();
        try {
            while (true) {
                try {
                    return work.run();
                } catch (ClosedByInterruptException e) {
                    interrupted |= Thread.interrupted();
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
