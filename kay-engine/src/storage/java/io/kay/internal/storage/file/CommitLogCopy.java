package io.kay.internal.storage.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes the commits of a {@link RemoteLog} as the files that {@link CommitLogReader} expects. One thread. */
public final class CommitLogCopy implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(CommitLog.class);

    private final Disk disk;
    private final Path directory;
    private final CommitLog.Start start;
    private CommitFile current;

    /**
     * The files of a copy that was closed.
     *
     * @param end the offset after the last record of the last file
     * @param modified of each file, from the first to the last
     */
    public record Written(Path directory, CommitLog.Start start, int end, List<FileTime> modified) {}

    /** Creates the file that a snapshot names. */
    public CommitLogCopy(Disk disk, Path directory, CommitLog.Start start) throws IOException {
        this(disk, directory, start, CommitFile.create(disk, directory, new CommitFormat(start.run(), start.file())));
    }

    private CommitLogCopy(Disk disk, Path directory, CommitLog.Start start, CommitFile current) {
        this.disk = disk;
        this.directory = directory;
        this.start = start;
        this.current = current;
    }

    /**
     * Moves the files of an earlier copy into a directory, and appends to them. Null, with nothing in the directory, if they
     * continue another snapshot, or are no longer as they were written.
     */
    public static @Nullable CommitLogCopy resume(Disk disk, Path directory, CommitLog.Start start, Written earlier)
            throws IOException {
        if (!earlier.start.equals(start)) {
            return null;
        }
        List<Path> moved = new ArrayList<>();
        try {
            for (FileTime modified : earlier.modified) {
                String name = SnapshotDirectory.journal(start.file() + moved.size());
                if (!disk.attributes(earlier.directory.resolve(name)).lastModifiedTime().equals(modified)) {
                    throw new IOException(name + " was changed");
                }
                disk.move(earlier.directory.resolve(name), directory.resolve(name));
                moved.add(directory.resolve(name));
            }
            CommitFormat last = new CommitFormat(start.run(), start.file() + moved.size() - 1);
            return new CommitLogCopy(disk, directory, start,
                    CommitFile.resume(disk, moved.getLast(), last, earlier.end));
        } catch (IOException e) {
            LOG.debug("The earlier copy of a log is of no use", e);
            disk.deleteAll(moved);
            return null;
        }
    }

    /** Call it after {@link #close}. */
    public Written written() throws IOException {
        List<FileTime> modified = new ArrayList<>();
        for (long number = start.file(); number <= current.number(); number++) {
            modified.add(disk.attributes(directory.resolve(SnapshotDirectory.journal(number))).lastModifiedTime());
        }
        return new Written(directory, start, current.end(), modified);
    }

    public void append(ByteBuffer commit) throws IOException {
        if (current.end() >= CommitLog.MAX_COMMIT_BYTES) {
            long next = current.number() + 1;
            current.append(CommitFormat.NEXT, next);
            close();
            current = CommitFile.create(disk, directory, new CommitFormat(start.run(), next));
        }
        current.appendCopy(commit);
    }

    @Override
    public void close() throws IOException {
        try {
            current.flush();
        } finally {
            current.close();
        }
    }
}
