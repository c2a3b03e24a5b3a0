package io.kay.internal.storage.file;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.SnapshotException;

/**
 * Lets a successor take a directory from a process that is frozen or cut off, and keeps that process out. Any thread.
 *
 * <p>A check before each write would not do, as the process may freeze between the two. So it changes the directory
 * only through a symbolic link beside it, {@code .NAME.fence-EPOCH-OWNER-NONCE}, which the successor takes away. Files
 * that it has open for writing are replaced by copies. The owner is the token in the lock file, so no lock is ever
 * broken whose holder has no link.
 */
public final class Fence extends Disk {

    private static final Logger LOG = LoggerFactory.getLogger(Fence.class);

    private final Disk disk;
    private final Path directory;
    private final Path link;

    /** A link that was found. */
    private record Found(Path link, long epoch, String owner) {}

    /** Describes a fence whose link has not been created yet. */
    private Fence(Disk disk, Path directory, long epoch, String owner) {
        this.disk = disk;
        this.directory = directory.toAbsolutePath();
        this.link = this.directory.resolveSibling(prefix(directory) + epoch + "-" + owner + "-"
                + HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong()));
    }

    private static String prefix(Path directory) {
        return "." + directory.getFileName() + ".fence-";
    }

    /** The fence of this process, which has locked the directory; null if it can have none. */
    static @Nullable Fence raise(Disk disk, Path directory, int epoch) {
        Fence fence = new Fence(disk, directory, epoch, LockOwner.THIS_PROCESS.token());
        try {
            Files.createSymbolicLink(fence.link, directory.getFileName());
            return fence;
        } catch (IOException | UnsupportedOperationException e) {
            LOG.warn("The symbolic link {} cannot be created: {}. If this process freezes, end it: until then no other"
                    + " machine resumes its domain", fence.link, FileProblems.of(e));
            return null;
        }
    }

    /**
     * Shuts out the owners of all earlier epochs, and frees the lock if one of them holds it. Call it before the
     * directory is opened.
     *
     * @throws SnapshotException if that fails; the next call continues
     */
    public static void depose(Disk disk, Path directory, int epoch) {
        try {
            List<Found> links = links(disk, directory);
            for (Found found : links) {
                if (found.epoch < epoch) {
                    // The work goes through the renamed link, so that a later successor can stop this one too.
                    Fence taken = new Fence(disk, directory, found.epoch, found.owner);
                    disk.move(found.link, taken.link);
                    if (DirectoryLock.isHeldBy(disk, directory, found.owner) && links.stream()
                            .noneMatch(later -> later.epoch >= epoch && later.owner.equals(found.owner))) {
                        taken.breakLock();
                    }
                    disk.deleteIfExists(taken.link);
                }
            }
        } catch (IOException e) {
            throw new SnapshotException(directory.toAbsolutePath() + " cannot be taken from its former owner: "
                    + FileProblems.of(e) + ". Make room and make it writable, or end that process", e);
        }
    }

    private static List<Found> links(Disk disk, Path directory) throws IOException {
        Pattern name = Pattern.compile(Pattern.quote(prefix(directory)) + "(\\d{1,10})-(\\p{XDigit}+)-\\p{XDigit}+");
        List<Found> links = new ArrayList<>();
        if (Files.isDirectory(directory)) {
            for (Path entry : disk.list(parent(directory))) {
                Matcher parts = name.matcher(entry.getFileName().toString());
                if (parts.matches() && Files.isSymbolicLink(entry)) {
                    links.add(new Found(entry, Long.parseLong(parts.group(1)), parts.group(2)));
                }
            }
        }
        return links;
    }

    private static Path parent(Path directory) {
        return Objects.requireNonNull(directory.toAbsolutePath().getParent());
    }

    /** The newest log first: if the owner has written to it, the copy of the one before leads there. */
    private void breakLock() throws IOException {
        LOG.warn("{} is taken from its former owner{}, which still holds the lock", directory,
                DirectoryLock.owner(disk, directory));
        List<Path> open = list(directory).stream()
                .filter(file -> file.endsWith(IdFile.NAME) || SnapshotDirectory.journalNumber(file).isPresent())
                .sorted(Comparator.comparingLong(file -> -SnapshotDirectory.journalNumber(file).orElse(0)))
                .toList();
        for (Path file : open) {
            Path copy = file.resolveSibling(file.getFileName() + SnapshotDirectory.HALF);
            deleteIfExists(copy);
            copy(file, copy);
            try (FileChannel channel = open(copy, StandardOpenOption.WRITE)) {
                force(channel);
            }
            move(copy, file);
        }
        deleteIfExists(directory.resolve(DirectoryLock.LOCK));
        syncDirectory(directory);
    }

    /** Whether no successor has come. One that comes later finds all that was flushed before this call. */
    boolean stands() throws IOException {
        revalidate();
        try {
            return Files.readAttributes(link, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS).isSymbolicLink();
        } catch (NoSuchFileException _) {
            return false;
        }
    }

    /** A client of NFS caches names, but asks the server whenever their directory is opened. */
    @SuppressWarnings("StreamResourceLeak") // closed at once
    private void revalidate() throws IOException {
        Files.newDirectoryStream(parent(directory)).close();
    }

    /** The directory, by a path that leads nowhere once a successor has come. */
    Path path() {
        return link;
    }

    /** Removes the fence. That must happen before the lock is released. */
    void remove() {
        try {
            disk.deleteIfExists(link);
        } catch (IOException e) {
            LOG.debug("The next owner removes {}", link, e);
        }
    }

    private Path fenced(Path file) throws IOException {
        revalidate();
        return link.resolve(directory.relativize(file.toAbsolutePath()));
    }

    @Override
    public void before(Call call) throws IOException {
        disk.before(call);
    }

    @Override
    public FileChannel create(Path file) throws IOException {
        return super.create(fenced(file));
    }

    @Override
    public FileChannel openOrCreate(Path file) throws IOException {
        return super.openOrCreate(fenced(file));
    }

    @Override
    public FileChannel open(Path file, OpenOption... options) throws IOException {
        return super.open(fenced(file), options);
    }

    @Override
    public void move(Path from, Path to) throws IOException {
        super.move(fenced(from), fenced(to));
    }

    @Override
    public void link(Path file, Path existing) throws IOException {
        super.link(fenced(file), existing);
    }

    @Override
    public void deleteIfExists(Path file) throws IOException {
        super.deleteIfExists(fenced(file));
    }

    @Override
    public void createDirectory(Path folder) throws IOException {
        super.createDirectory(fenced(folder));
    }

    /** Creates no parents, as the link would be among them. */
    @Override
    public void createDirectories(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            createDirectory(folder);
        }
    }
}
