package io.kay.internal.storage.file;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.DirectoryInUseException;
import io.kay.SnapshotException;

/**
 * The lock file of a snapshot directory. Any thread.
 *
 * <p>The lock of the operating system is not enough. The file may be removed or replaced, POSIX drops the lock when the
 * process closes any descriptor of the file, and a file server drops it when a lease ends. So the file also names its
 * {@link LockOwner}. A second system stays out if it can see that the owner has the file open. Otherwise it becomes the
 * owner before it reads any state, and the first finds that at its next {@link #look}.
 */
final class DirectoryLock implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(DirectoryLock.class);

    static final String LOCK = "lock";

    /**
     * Keys of the files locked in this process. Operating systems lock by process: opening and closing such a file a
     * second time would release the first lock.
     */
    private static final Set<Object> LOCKED_HERE = ConcurrentHashMap.newKeySet();

    private final Disk disk;
    private final Path directory;
    private Held held;
    /** Number of the newest snapshot this system knows of. */
    private long newest;
    private boolean vanished;
    private @Nullable Fence fence;
    /** Why nothing may be written any longer; null if writing is allowed. */
    private @Nullable String lost;
    /** What the operator has yet to be told. */
    private @Nullable String noticed;

    /**
     * A locked file.
     *
     * @param file is read without its channel, which an interrupted thread would close
     * @param previous the owner that it named when it was locked
     * @param key identifies it regardless of its name; null where files have no key and cannot be removed while open
     */
    private record Held(RandomAccessFile file, FileLock lock, Optional<LockOwner> previous, @Nullable Object key) {

        void close() {
            if (key != null) {
                LOCKED_HERE.remove(key);
            }
            FileProblems.close(file);
        }
    }

    private DirectoryLock(Disk disk, Path directory, Held held) {
        this.disk = disk;
        this.directory = directory;
        this.held = held;
    }

    /**
     * Locks an existing directory.
     *
     * @throws DirectoryInUseException if another system has locked it
     * @throws SnapshotException if locking is not possible
     */
    static DirectoryLock take(Disk disk, Path directory) {
        try {
            Held held = lock(disk, directory);
            if (held == null) {
                throw new DirectoryInUseException("The snapshot directory " + directory.toAbsolutePath()
                        + " is used by another running system" + owner(disk, directory)
                        + "; stop that one, or set another kay.snapshot.directory");
            }
            claim(disk, held);
            return new DirectoryLock(disk, directory, held);
        } catch (IOException e) {
            throw new SnapshotException("The snapshot directory " + directory.toAbsolutePath() + " cannot be locked: "
                    + FileProblems.of(e) + ". It must be writable, on a file system with file locks", e);
        }
    }

    /** Whether a system has locked a directory. False if that cannot be told: {@link #take} then says why. */
    static boolean isTaken(Disk disk, Path directory) {
        try {
            Held held = lock(disk, directory);
            if (held != null) {
                held.close();
            }
            return held == null;
        } catch (IOException e) {
            LOG.debug("The lock in {} cannot be tried", directory, e);
            return false;
        }
    }

    /** Whether the process with a {@linkplain LockOwner#token token} has locked a directory. */
    static boolean isHeldBy(Disk disk, Path directory, String token) throws IOException {
        Path file = directory.resolve(LOCK);
        Object key = key(disk, file);
        if (key == null || !isTaken(disk, directory)) {
            return false;
        }
        if (LOCKED_HERE.contains(key)) {
            return token.equals(LockOwner.THIS_PROCESS.token());
        }
        try (RandomAccessFile opened = new RandomAccessFile(file.toFile(), "r")) {
            return LockOwner.read(opened).filter(owner -> owner.token().equals(token)).isPresent();
        }
    }

    /** Locks a directory. Returns null if another system holds its lock. */
    private static @Nullable Held lock(Disk disk, Path directory) throws IOException {
        Path file = directory.resolve(LOCK);
        Object before = key(disk, file);
        if (before != null && LOCKED_HERE.contains(before)) {
            return null;
        }
        disk.openOrCreate(file).close(); // with its permissions
        RandomAccessFile opened = new RandomAccessFile(file.toFile(), "rw");
        boolean locked = false;
        try {
            FileLock lock = opened.getChannel().tryLock();
            if (lock == null) {
                return null;
            }
            Optional<LockOwner> previous = LockOwner.read(opened);
            if (previous.isPresent() && previous.get().hasOpen(file)) {
                return null;
            }
            Held held = new Held(opened, lock, previous, key(disk, file));
            if (held.key != null) {
                LOCKED_HERE.add(held.key);
            }
            locked = true;
            return held;
        } catch (OverlappingFileLockException e) {
            LOG.debug("Another system in this process locked {} first", directory, e);
            return null;
        } finally {
            if (!locked) {
                FileProblems.close(opened);
            }
        }
    }

    /** Names this process as the owner, or releases the lock. */
    private static void claim(Disk disk, Held held) throws IOException {
        try {
            disk.before(Disk.Call.WRITE);
            LockOwner.THIS_PROCESS.write(held.file);
        } catch (IOException e) {
            held.close();
            throw e;
        }
    }

    /** The key of the current lock file; null if there is none or files have no key. */
    private static @Nullable Object key(Disk disk, Path file) throws IOException {
        try {
            return disk.attributes(file).fileKey();
        } catch (NoSuchFileException e) {
            return null;
        }
    }

    /** The holder of the lock, as far as can be determined. */
    static String owner(Disk disk, Path directory) {
        Path file = directory.resolve(LOCK);
        try {
            Object key = key(disk, file);
            if (key != null && LOCKED_HERE.contains(key)) {
                return ", process " + ProcessHandle.current().pid();
            }
            try (RandomAccessFile opened = new RandomAccessFile(file.toFile(), "r")) {
                return LockOwner.read(opened).map(owner -> ", process " + owner.pid()).orElse("");
            }
        } catch (IOException e) {
            LOG.debug("The owner of the lock cannot be read", e);
            return "";
        }
    }

    /** Sets the newest snapshot this system knows of. A newer one was written by another system. */
    synchronized void known(long snapshot) {
        newest = snapshot;
    }

    /**
     * Checks that no other system got in. Locks again if the lock file was removed or replaced.
     *
     * @throws SnapshotException if another system may have got in
     */
    synchronized void look() {
        if (lost != null) {
            throw new SnapshotException(lost);
        }
        boolean there = held.key == null || isThere();
        requireFence(); // in between, as a successor takes the fence first and then removes the lock file
        if (there) {
            requireOwner();
            return;
        }
        try {
            takeAgain();
        } catch (IOException e) {
            throw new SnapshotException("The lock in " + directory.toAbsolutePath() + " cannot be acquired again: "
                    + FileProblems.of(e), e);
        }
    }

    synchronized boolean isLost() {
        return lost != null;
    }

    /** Ties the lock to a fence: from now on, the lock counts as lost when the fence is gone. */
    synchronized void dependOn(Fence raised) {
        fence = raised;
    }

    private void requireFence() {
        try {
            if (fence != null && !fence.stands()) {
                throw lost("Another machine has taken over " + directory.toAbsolutePath() + ", or " + fence.path()
                        + " was removed");
            }
        } catch (IOException e) {
            throw new SnapshotException("It cannot be checked whether another machine has taken over "
                    + directory.toAbsolutePath() + ": " + FileProblems.of(e) + ". Check its volume", e);
        }
    }

    private void requireOwner() {
        Optional<LockOwner> owner;
        try {
            owner = LockOwner.read(held.file);
        } catch (IOException e) { // that is how NFS reports a lost lock
            throw new SnapshotException("The lock in " + directory.toAbsolutePath() + " cannot be read and may be"
                    + " lost: " + FileProblems.of(e) + ". Restart the system if this lasts", e);
        }
        if (owner.isPresent() && owner.get().isForeign()) {
            throw lost("The lock on " + directory.resolve(LOCK).toAbsolutePath() + " was lost, as happens when the"
                    + " application opens that file or a file server drops it" + takenBy(owner.get()));
        }
    }

    private static String takenBy(LockOwner owner) {
        return ", and another system, process " + owner.pid() + ", has taken the directory since";
    }

    /** If the disk cannot tell, another system may have got in. That is not final, as the disk may tell later. */
    private boolean isThere() {
        try {
            return Objects.equals(held.key, key(disk, directory.resolve(LOCK)));
        } catch (IOException e) {
            requireFence();
            throw new SnapshotException("The lock in " + directory.toAbsolutePath() + " cannot be checked and may be"
                    + " lost: " + FileProblems.of(e) + ". Check its volume", e);
        }
    }

    private void takeAgain() throws IOException {
        if (!Files.isDirectory(directory)) {
            vanished = true; // the next directory gets no second warning, about its lock
            throw new SnapshotException("The snapshot directory " + directory.toAbsolutePath()
                    + " has vanished. Create it, or restart the system; then a complete snapshot will be written");
        }
        String what = "The file " + directory.resolve(LOCK).toAbsolutePath()
                + " was removed or replaced while the system was running";
        Held again = lock(disk, directory);
        if (again == null) {
            throw lost(what + ", and the directory is used by another running system" + owner(disk, directory));
        }
        long found =
                SnapshotDirectory.snapshots(directory).stream().mapToLong(SnapshotDirectory::number).max().orElse(0);
        if (found > newest) {
            again.close();
            throw lost(what + ", and another system has written snapshot " + found + " since");
        }
        if (again.previous.isPresent() && again.previous.get().isForeign()) { // it may have written a log
            again.close();
            throw lost(what + takenBy(again.previous.get()));
        }
        claim(disk, again);
        held.close();
        held = again;
        if (!vanished) {
            noticed = what + ". It was locked again, as no other system uses the directory. Do not remove it:"
                    + " without it another system can start on the same state";
            LOG.error("{}", noticed);
        }
        vanished = false;
    }

    private SnapshotException lost(String why) {
        lost = why + ". This system no longer writes there; stop the system that should not run";
        LOG.error("{}", lost);
        return new SnapshotException(lost);
    }

    /** Like {@link #look}, but fails once after the lock had to be taken again, so that the operator knows. */
    synchronized void requireOwn() {
        look();
        String tell = noticed;
        if (tell != null) {
            noticed = null;
            throw new SnapshotException(tell + ". The next snapshot is taken as usual");
        }
    }

    /** Releases the lock. */
    @Override
    public synchronized void close() {
        if (fence != null) {
            fence.remove();
        }
        try {
            held.lock.release();
        } catch (IOException e) {
            throw new SnapshotException("The snapshot directory " + directory.toAbsolutePath()
                    + " cannot be unlocked: " + FileProblems.of(e), e);
        } finally {
            held.close();
        }
    }
}
