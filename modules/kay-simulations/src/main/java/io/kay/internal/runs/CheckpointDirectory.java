package io.kay.internal.runs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.kay.internal.storage.file.Disk;

/**
 * The directory of a run's checkpoints, locked while it is open. One thread.
 *
 * <p>A checkpoint is written into {@code checkpoint-next}, and renamed to {@code checkpoint-} and a rising number when all of
 * it is on disk. The older one is deleted after that, so the highest number is whole at any moment.
 */
final class CheckpointDirectory implements AutoCloseable {

    private static final String PREFIX = "checkpoint-";
    private static final Pattern WHOLE = Pattern.compile(PREFIX + "\\d{1,18}");

    private final Path directory;
    private final Path next;
    /** Exists from before the run's first birth until it has removed its instances. */
    private final Path claim;
    private final LockedFile lock;

    CheckpointDirectory(Path directory) throws IOException {
        this.directory = directory;
        this.next = directory.resolve(PREFIX + "next");
        this.claim = directory.resolve("run.has-instances");
        if (!Files.isDirectory(directory)) {
            Disk.REAL.createDirectories(directory);
            Disk.REAL.syncDirectory(directory.resolve(".."));
        }
        this.lock = LockedFile.open(directory.resolve("run.lock"), directory);
    }

    /** The newest checkpoint in any directory; null if it has none. */
    static @Nullable Checkpoint newestIn(Path directory) throws IOException {
        List<Path> whole = whole(directory);
        return whole.isEmpty() ? null : Checkpoint.read(whole.getLast());
    }

    private static List<Path> whole(Path directory) throws IOException {
        return !Files.isDirectory(directory) ? List.of()
                : Disk.REAL.list(directory)
                        .stream()
                        .filter(path -> WHOLE.matcher(String.valueOf(path.getFileName())).matches())
                        .sorted(Comparator.comparingLong(CheckpointDirectory::number))
                        .toList();
    }

    private static long number(Path folder) {
        return Long.parseLong(String.valueOf(folder.getFileName()).substring(PREFIX.length()));
    }

    @Nullable
    Checkpoint newest() throws IOException {
        return newestIn(directory);
    }

    /** Returns an empty folder for the next checkpoint. */
    Path prepare() throws IOException {
        if (Files.exists(next)) {
            Disk.REAL.deleteTree(next);
        }
        Disk.REAL.createDirectory(next);
        return next;
    }

    /** Makes the prepared folder the newest checkpoint. */
    void commit() throws IOException {
        List<Path> older = whole(directory);
        Disk.REAL.move(next, directory.resolve(PREFIX + (older.isEmpty() ? 1 : number(older.getLast()) + 1)));
        Disk.REAL.syncDirectory(directory);
        for (Path folder : older) {
            Disk.REAL.deleteTree(folder);
        }
    }

    /** Whether instances that kay's own storage has brought back may be those of this run. */
    boolean isClaimed() {
        return Files.exists(claim);
    }

    void claim() throws IOException {
        Disk.REAL.openOrCreate(claim).close();
        Disk.REAL.syncDirectory(directory);
    }

    void giveUpClaim() throws IOException {
        Disk.REAL.deleteIfExists(claim);
        Disk.REAL.syncDirectory(directory);
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
