package io.kay.internal.storage.file;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.commits.CommitException;
import io.kay.internal.commit.StoredCommits;

/** Reads and checks the commits that follow a snapshot. They stay mapped until it is closed. One thread. */
public final class CommitLogReader implements AutoCloseable {

    /** An empty file in a snapshot, by which an operator gives up the commits after it. */
    public static final String WITHOUT_LOG = Rollback.WITHOUT_LOG;

    private static final Logger LOG = LoggerFactory.getLogger(CommitLog.class);

    private final SnapshotDirectory directory;
    private final @Nullable Path snapshot;
    private final StoredCommits commits = new StoredCommits();
    private @Nullable Arena arena;
    private long count;
    private long bytes;
    private long beforeCut;
    private Set<Integer> keptStores = Set.of();
    private long nextFile;
    private long unusedFile;

    /**
     * A reader that has read nothing.
     *
     * @param snapshot the newest one, null if there is none
     * @param firstFile the number of the first journal file that it does not contain
     */
    public CommitLogReader(SnapshotDirectory directory, @Nullable Path snapshot, long firstFile) {
        this.directory = directory;
        this.snapshot = snapshot;
        this.nextFile = firstFile;
    }

    /**
     * Adds the log to {@link #commits}, and flushes it, as its writer may have died before it could.
     *
     * @param start null if the snapshot was taken without commits
     * @throws CommitException if a file is damaged, missing or unreadable, or belongs to another snapshot
     */
    public void read(CommitLog.@Nullable Start start) {
        try {
            if (start != null && start.exists() && !isGivenUp(start)) {
                long number = start.file();
                while (number > 0) {
                    nextFile = number + 1;
                    number = read(new CommitFormat(start.run(), number));
                }
                directory.disk().syncDirectory(directory.path());
            }
            requireNoOtherLog();
        } catch (IOException e) {
            throw new CommitException("The journal files in " + directory.path() + " cannot be read: " + e, e);
        }
    }

    /** Reads the log of a thin snapshot, whose first commits precede its cut and count only for some stores. */
    public void readThin(CommitLog.Start start, long commitsBeforeCut, Set<Integer> stores) {
        beforeCut = commitsBeforeCut;
        keptStores = stores;
        read(start);
        if (count < beforeCut) {
            throw refused(path(start.file()), "has only " + count + " commits");
        }
    }

    private boolean isGivenUp(CommitLog.Start start) throws IOException {
        boolean givenUp = Files.exists(Objects.requireNonNull(snapshot).resolve(WITHOUT_LOG))
                && !CommitFormat.of(path(start.file()))
                        .equals(Optional.of(new CommitFormat(start.run(), start.file())));
        if (givenUp) {
            LOG.warn("{} is restored without its log, as it has the file {}: all commits after it are lost", snapshot,
                    WITHOUT_LOG);
        }
        return givenUp;
    }

    private Path path(long number) {
        return directory.path().resolve(SnapshotDirectory.journal(number));
    }

    /** Returns the number of the next file, 0 if there is none. */
    private long read(CommitFormat format) throws IOException {
        Path path = path(format.number());
        if (!Files.exists(path)) {
            throw refused(path, "is missing");
        }
        if (!CommitFormat.of(path).orElseThrow(() -> refused(path, "is damaged in its header")).equals(format)) {
            throw refused(path, "belongs to another snapshot");
        }
        ByteBuffer file = map(path);
        ByteBuffer sections = file.duplicate().order(ByteOrder.BIG_ENDIAN);
        int at = CommitFormat.RECORDS_AT;
        for (int end = format.endOf(file, at); end > 0; at = end, end = format.endOf(file, at)) {
            int kind = file.getInt(at);
            if (kind > 0) {
                commits.add(sections, at + CommitFormat.RECORD_HEADER, end, count < beforeCut ? keptStores : null);
                bytes += kind;
                count++;
            } else if (kind == CommitFormat.NEXT) {
                return value(file, at);
            } else if (value(file, at) != SnapshotDirectory.number(Objects.requireNonNull(snapshot))) {
                throw withoutSnapshot(path);
            }
        }
        if (format.endOf(file, CommitFormat.FLUSHED_AT) < 0) {
            if (!format.hasPartialFlushRecord(file, at)) {
                throw refused(path, "is damaged in its header");
            }
        } else if (value(file, CommitFormat.FLUSHED_AT) > at) {
            throw refused(path, "is damaged at byte " + at);
        }
        return 0;
    }

    private static long value(ByteBuffer file, int record) {
        return file.getLong(record + CommitFormat.RECORD_HEADER);
    }

    @SuppressWarnings("MustBeClosedChecker") // closed with the reader
    private ByteBuffer map(Path path) throws IOException {
        Disk disk = directory.disk();
        try (FileChannel channel = disk.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            long size = channel.size();
            if (size < CommitFormat.RECORDS_AT || size > Integer.MAX_VALUE) {
                throw refused(path, "is damaged: it has " + size + " bytes");
            }
            disk.force(channel);
            if (arena == null) {
                arena = Arena.ofShared();
            }
            return disk.map(channel, FileChannel.MapMode.READ_ONLY, size, arena)
                    .asByteBuffer()
                    .order(ByteOrder.nativeOrder());
        }
    }

    private void requireNoOtherLog() throws IOException {
        for (Path path : LogFile.list(directory.disk(), directory.path())) {
            long number = SnapshotDirectory.journalNumber(path).getAsLong();
            CommitFormat format = number < nextFile ? null : CommitFormat.of(path).orElse(null);
            if (format != null) {
                ByteBuffer file = map(path);
                if (value(file, CommitFormat.FLUSHED_AT) > 0 || format.endOf(file, CommitFormat.RECORDS_AT) > 0) {
                    throw withoutSnapshot(path);
                }
                unusedFile = number + 1;
            }
        }
    }

    private CommitException withoutSnapshot(Path file) {
        return refused(file, "continues a snapshot or log that is missing");
    }

    private CommitException refused(Path file, String why) {
        if (beforeCut > 0) {
            return new CommitException("The commit log " + file.toAbsolutePath() + " " + why + ", and " + snapshot
                    + " is incomplete without its first " + beforeCut + " commits. Restore the directory from a copy");
        }
        return new CommitException("The commit log " + file.toAbsolutePath() + " " + why
                + ". Restore the directory from a copy. Or, to lose all that was acknowledged"
                + (snapshot == null ? ", move all journal files away"
                        : " after the snapshot, move all journal files away and create the empty file "
                                + snapshot.resolve(WITHOUT_LOG).toAbsolutePath()));
    }

    public StoredCommits commits() {
        return commits;
    }

    /** The number of commits that were made after the snapshot. */
    public long count() {
        return count - beforeCut;
    }

    /** The size of the whole log. */
    public LogSize size() {
        return new LogSize(count, bytes);
    }

    /** The file in which a journal of messages would follow the log. */
    public long nextFile() {
        return nextFile;
    }

    /** A number above those of all files for commits, including those that were never used. */
    public long unusedFile() {
        return Math.max(nextFile, unusedFile);
    }

    @Override
    public void close() {
        commits.close();
        if (arena != null) {
            arena.close();
            arena = null;
        }
    }
}
