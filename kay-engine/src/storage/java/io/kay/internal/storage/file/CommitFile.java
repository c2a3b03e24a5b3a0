package io.kay.internal.storage.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

/** A file of the commit log, open for writing. After any failure it must only be closed. One thread at a time. */
final class CommitFile {

    /** The file grows ahead of its records, as a flush takes longer if the size has changed. */
    private static final int MOST_AHEAD = 1 << 20;
    /** The operating system may cache a larger write in one piece, and then flushes all of it for each record. */
    private static final int PAGE = 4 << 10;

    private final Disk disk;
    private final Path path;
    private final CommitFormat format;
    private final @Nullable Object key;
    private final FileChannel channel;
    private int end = CommitFormat.RECORDS_AT;
    private int size = PAGE;
    /** Bytes of the commits since the last large one. Zeros ahead of large ones would only double the writing. */
    private int small;

    private CommitFile(Disk disk, Path path, CommitFormat format) throws IOException {
        this.disk = disk;
        this.path = path;
        this.format = format;
        this.key = disk.attributes(path).fileKey();
        this.channel = disk.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE);
    }

    /** Creates a file that does not exist. Once it has its name, its header is on disk. */
    static CommitFile create(Disk disk, Path directory, CommitFormat format) throws IOException {
        Path path = directory.resolve(SnapshotDirectory.journal(format.number()));
        Path unfinished = directory.resolve(path.getFileName() + SnapshotDirectory.HALF);
        disk.deleteIfExists(unfinished);
        try (FileChannel channel = disk.create(unfinished)) {
            disk.write(channel, ByteBuffer.allocate(PAGE).put(format.header()).put(format.flushRecord(0)).clear());
            disk.force(channel);
        }
        name(disk, unfinished, path);
        disk.syncDirectory(directory);
        return new CommitFile(disk, path, format);
    }

    /** Names a file, by a link where possible. With a rename, a deposed owner could replace its successor's file. */
    private static void name(Disk disk, Path unfinished, Path path) throws IOException {
        try {
            disk.link(path, unfinished);
        } catch (IOException | UnsupportedOperationException e) {
            if (Files.exists(path)) {
                throw new IOException(path + " was created by another system", e);
            }
            disk.move(unfinished, path);
        }
        disk.deleteIfExists(unfinished);
    }

    /** Opens a file again that was closed after a flush. */
    static CommitFile resume(Disk disk, Path path, CommitFormat format, int end) throws IOException {
        CommitFile file = new CommitFile(disk, path, format);
        file.end = end;
        return file;
    }

    long number() {
        return format.number();
    }

    /** Offset after the last record. */
    int end() {
        return end;
    }

    void append(ByteBuffer commit) throws IOException {
        small = commit.remaining() > Disk.PIECE ? 0 : Math.min(MOST_AHEAD, small + commit.remaining());
        write(format.recordHeader(end, commit));
        write(commit);
        if (end >= size) {
            int wanted = end + small;
            ByteBuffer zeros = ByteBuffer.allocate(PAGE);
            for (size = end; size < wanted; size += zeros.limit()) {
                disk.write(channel, zeros.clear().limit(PAGE - size % PAGE), size);
            }
        }
    }

    /** As {@link #append(ByteBuffer)} for a commit that no flush of its own follows, so the file need not grow ahead. */
    void appendCopy(ByteBuffer commit) throws IOException {
        disk.write(channel, format.recordHeader(end, commit), end);
        end += CommitFormat.RECORD_HEADER;
        int at = end;
        end += commit.remaining();
        disk.write(channel, commit, at);
    }

    void append(int kind, long value) throws IOException {
        write(format.record(end, kind, value));
    }

    private void write(ByteBuffer bytes) throws IOException {
        int at = end;
        end += bytes.remaining();
        if (end >= size) {
            requireSize(); // growing would hide a truncation
        }
        disk.write(channel, bytes, at);
    }

    /** Returns once all records are on disk. The flush record that says so gets there with the next flush at the latest. */
    void flush() throws IOException {
        disk.forceData(channel);
        requireIntact();
        disk.write(channel, format.flushRecord(end), CommitFormat.FLUSHED_AT);
    }

    private void requireIntact() throws IOException {
        if (!Objects.equals(key, disk.attributes(path).fileKey())) {
            throw new IOException(path + " was replaced by another file");
        }
        requireSize();
    }

    private void requireSize() throws IOException {
        if (channel.size() < size) {
            throw new IOException(path + " was truncated");
        }
    }

    void close() {
        FileProblems.close(channel);
    }
}
