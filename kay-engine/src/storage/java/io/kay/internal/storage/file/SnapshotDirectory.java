package io.kay.internal.storage.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.Snapshot;
import io.kay.SnapshotException;
import io.kay.internal.storage.remote.Pace;
import io.kay.remote.ClaimedDomain;

/**
 * The directory of one system's snapshots, locked against other processes while it is open. Each snapshot is a
 * subdirectory, named by the time and an increasing number. Its name ends with {@value #HALF} until it is complete.
 * Entries with other names are foreign: they are neither read nor counted nor removed. Any thread.
 */
public final class SnapshotDirectory implements AutoCloseable {

    /** Name suffix of incomplete files and directories. */
    public static final String HALF = ".part";
    /** An empty file in a snapshot that must stay, however old it is. */
    public static final String PINNED = "pinned";

    private static final Logger LOG = LoggerFactory.getLogger(Snapshot.class);

    private static final String SPARE = "spare";
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH-mm-ss").withZone(ZoneOffset.UTC);
    private static final Pattern NAME =
            Pattern.compile("[+-]?\\d{4,}-\\d\\d-\\d\\dT\\d\\d-\\d\\d-\\d\\d-([1-9]\\d{0,17})");

    private static final Pattern JOURNAL = Pattern.compile("journal-([1-9]\\d{0,17})");

    /** Volatile: replaced by {@link #fence} before the system starts, used by all its threads. */
    private volatile Disk disk;
    private final Path path;
    private final DirectoryLock lock;
    private final @Nullable ClaimedDomain claim;
    /** Entries whose removal has failed, so that the log names each once. */
    private final Set<Path> unremoved = ConcurrentHashMap.newKeySet();

    private SnapshotDirectory(Disk disk, Path path, DirectoryLock lock, @Nullable ClaimedDomain claim) {
        this.disk = disk;
        this.path = path;
        this.lock = lock;
        this.claim = claim;
    }

    /**
     * Opens the directory, creates it if necessary, and removes what a dead process left incomplete.
     *
     * @throws SnapshotException if another system uses it, or it cannot be used
     */
    public static SnapshotDirectory open(Path path) {
        return open(path, Disk.REAL);
    }

    /** Like {@link #open(Path)}, through the calls of a disk. */
    public static SnapshotDirectory open(Path path, Disk disk) {
        return open(path, disk, null);
    }

    /** Opens the cache of a remote store. The claim takes the place of the lock, and is closed with the directory. */
    public static SnapshotDirectory open(ClaimedDomain claim) {
        return open(claim.directory(), CacheDisk.UNFLUSHED, claim);
    }

    private static SnapshotDirectory open(Path path, Disk disk, @Nullable ClaimedDomain claim) {
        try {
            disk.createDirectories(path);
        } catch (IOException e) {
            throw new SnapshotException("The snapshot directory " + path.toAbsolutePath() + " cannot be used: "
                    + FileProblems.of(e), e);
        }
        DirectoryLock lock = DirectoryLock.take(disk, path);
        SnapshotDirectory directory = new SnapshotDirectory(disk, path, lock, claim);
        boolean opened = false;
        try {
            directory.removeHalfDone();
            lock.known(directory.newestNumber());
            opened = true;
            return directory;
        } catch (IOException e) {
            throw new SnapshotException("The snapshot directory " + path.toAbsolutePath() + " cannot be read: "
                    + FileProblems.of(e), e);
        } finally {
            if (!opened) {
                lock.close();
            }
        }
    }

    /** Who has locked a directory, for a message: {@code ", process 12"}, or empty if that cannot be told. */
    public static String lockOwner(Path path) {
        return DirectoryLock.owner(Disk.REAL, path);
    }

    private void removeHalfDone() throws IOException {
        for (Path entry : disk.list(path)) {
            if (entry.getFileName().toString().endsWith(HALF)) {
                Path whole = whole(entry);
                if (number(whole) > 0 || journalNumber(whole).isPresent() || whole.endsWith(IdFile.NAME)
                        || whole.endsWith(SPARE)) {
                    tryRemove(entry);
                }
            }
        }
    }

    /** The path that an entry has once it is complete. */
    private static Path whole(Path entry) {
        String name = entry.getFileName().toString();
        return name.endsWith(HALF) ? entry.resolveSibling(name.substring(0, name.length() - HALF.length())) : entry;
    }

    /** The snapshot that was begun last in a directory, complete or not. */
    static Optional<Path> latest(Disk disk, Path path) throws IOException {
        return disk.list(path)
                .stream()
                .filter(entry -> number(whole(entry)) > 0)
                .max(Comparator.comparingLong(entry -> number(whole(entry))));
    }

    /** The path of the directory. */
    public Path path() {
        return path;
    }

    /** Returns the claim of the remote store that this directory caches, or null if it is no cache. */
    public @Nullable ClaimedDomain claim() {
        return claim;
    }

    /** The disk through which the directory is accessed. */
    public Disk disk() {
        return disk;
    }

    /**
     * Checks that no other system got in. Locks again if the lock file was removed or replaced.
     *
     * @throws SnapshotException if another system may be using it now: nothing may be written any more
     */
    public void look() {
        if (claim == null) {
            lock.look();
        } else if (isLost()) {
            throw claim.lost().join();
        }
    }

    /**
     * Lets the owner of a later epoch take the directory while this one has it open; see {@link Fence}.
     *
     * @return the path by which to write to the directory without its {@link #disk}
     */
    public Path fence(int epoch) {
        Fence fence = Fence.raise(disk, path, epoch);
        if (fence == null) {
            return path;
        }
        lock.dependOn(fence);
        disk = fence;
        return fence.path();
    }

    /** Whether a {@link #look} has found that another system got in. That is final. */
    public boolean isLost() {
        return claim == null ? lock.isLost() : claim.lost().isDone();
    }

    /**
     * Checks that a snapshot may be written.
     *
     * @throws SnapshotException as for {@link #look}, and once after the lock had to be taken again, so that the
     *     operator knows
     */
    public void requireOwn() {
        if (claim == null) {
            lock.requireOwn();
            return;
        }
        look();
        try {
            disk.createDirectories(path); // a cache may be wiped
        } catch (IOException e) {
            throw new SnapshotException("The cache " + path.toAbsolutePath() + " cannot be used: " + FileProblems.of(e)
                    + ". Make it writable, or change kay.store.cache", e);
        }
    }

    /**
     * The complete snapshots, oldest first.
     *
     * @throws SnapshotException if the directory cannot be read
     */
    public List<Path> snapshots() {
        return snapshots(disk, path);
    }

    /** Like {@link #snapshots()}, for a directory that need not be open. */
    public static List<Path> snapshots(Path path) {
        return snapshots(Disk.REAL, path);
    }

    private static List<Path> snapshots(Disk disk, Path path) {
        try {
            return disk.list(path)
                    .stream()
                    .filter(entry -> number(entry) > 0)
                    .filter(entry -> Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS))
                    .sorted(Comparator.comparingLong(SnapshotDirectory::number))
                    .toList();
        } catch (IOException e) {
            throw new SnapshotException("The snapshot directory " + path.toAbsolutePath() + " cannot be read: "
                    + FileProblems.of(e), e);
        }
    }

    /** The newest complete snapshot. */
    public Optional<Path> newest() {
        List<Path> all = snapshots();
        return all.isEmpty() ? Optional.empty() : Optional.of(all.getLast());
    }

    /** The number of the newest complete snapshot, 0 if there is none. */
    public long newestNumber() {
        return newest().map(SnapshotDirectory::number).orElse(0L);
    }

    /** The number in a snapshot's name; 0 if it is not the name of a snapshot. */
    public static long number(Path snapshot) {
        Matcher name = NAME.matcher(snapshot.getFileName().toString());
        return name.matches() ? Long.parseLong(name.group(1)) : 0;
    }

    /** The name of a snapshot. */
    public static String name(Instant time, long number) {
        return TIME.format(time) + "-" + number;
    }

    /** The name of a journal file. */
    public static String journal(long number) {
        return "journal-" + number;
    }

    /** The number in a journal file's name; empty if it is not the name of one. */
    public static OptionalLong journalNumber(Path file) {
        Matcher name = JOURNAL.matcher(file.getFileName().toString());
        return name.matches() ? OptionalLong.of(Long.parseLong(name.group(1))) : OptionalLong.empty();
    }

    /** The path of the snapshot of this name once it is complete. */
    public Path complete(String name) {
        return path.resolve(name);
    }

    /** The directory for files that are prepared for a later snapshot. It counts as incomplete. */
    public Path spare() {
        return path.resolve(SPARE + HALF);
    }

    /** Creates a directory to write a snapshot to. */
    public Path begin(String name) throws IOException {
        if (!Files.isDirectory(path)) {
            throw new SnapshotException("The snapshot directory " + path.toAbsolutePath()
                    + " has vanished. Create it, or restart the system; then a complete snapshot will be written");
        }
        Path half = path.resolve(name + HALF);
        disk.createDirectory(half);
        return half;
    }

    /** Marks an incomplete snapshot as complete. All its files must have reached the disk. */
    public void complete(Path half, String name) throws IOException {
        disk.syncDirectory(half);
        look(); // another system that now writes here would take this snapshot for its own
        Path complete = complete(name);
        disk.move(half, complete);
        lock.known(number(complete));
        disk.syncDirectory(path);
    }

    /**
     * Removes all but the newest snapshots, and what earlier removals left. The snapshot of this name always stays, and
     * so do pinned ones. No snapshot may be under way.
     */
    public void keep(int count, String name, Pace pace) throws IOException {
        for (Path entry : disk.list(path)) {
            if (number(entry) == 0 && number(whole(entry)) > 0) {
                tryRemove(entry, pace);
            }
        }
        List<Path> all = snapshots();
        for (Path old : all.subList(0, Math.max(0, all.size() - count))) {
            if (!old.getFileName().toString().equals(name) && !Files.exists(old.resolve(PINNED))) {
                tryRemove(old, pace);
            }
        }
    }

    /** Removes as much of an entry as possible. Windows and NFS hold on to files that are mapped or open. */
    public void tryRemove(Path entry) {
        tryRemove(entry, Pace.FULL_SPEED);
    }

    private void tryRemove(Path entry, Pace pace) {
        try {
            Path doomed = entry;
            if (number(entry) > 0) { // renamed first: half a snapshot must not look complete
                doomed = path.resolve(entry.getFileName() + HALF);
                disk.move(entry, doomed);
            }
            disk.deleteTree(doomed, pace);
            unremoved.remove(whole(entry));
        } catch (IOException e) {
            if (unremoved.add(whole(entry))) {
                LOG.warn("{} cannot be removed yet: {}. It takes room until a later attempt succeeds",
                        entry.toAbsolutePath(), FileProblems.of(e));
            }
        }
    }

    /** Releases the directory for others. */
    @Override
    public void close() {
        try (claim) {
            lock.close();
        }
    }
}
