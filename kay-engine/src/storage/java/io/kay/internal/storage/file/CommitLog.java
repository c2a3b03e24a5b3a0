package io.kay.internal.storage.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;

import org.jspecify.annotations.Nullable;

/**
 * Appends the commits of one run to the files of a directory. {@link CommitLogReader} reads them. One thread at a time.
 *
 * <p>A file is on disk before a snapshot or another file names it, so a missing file is always noticed. It gets its first
 * record only when such a name is on disk, so a file without records may be ignored. After a failure the caller must
 * {@link #abandon} the log: a flush that is repeated may succeed although the bytes are lost.
 */
public final class CommitLog implements CommitSink {

    /** Most bytes of one commit. A file that has as many gets a successor, so that each can be mapped. */
    public static final int MAX_COMMIT_BYTES = 256 << 20;

    private final SnapshotDirectory directory;
    private final long run = ThreadLocalRandom.current().nextLong();
    private long unused;
    private @Nullable CommitFile current;
    private @Nullable CommitFile prepared;

    /**
     * Where the log continues after a snapshot.
     *
     * @param run tells its files from those of other runs
     * @param file number of the first one. The snapshot makes all below it obsolete
     * @param exists false if the log has ended with the snapshot
     */
    public record Start(long run, long file, boolean exists) {}

    /** A log without a file. Its files get numbers from the given one. */
    public CommitLog(SnapshotDirectory directory, long firstFile) {
        this.directory = directory;
        this.unused = firstFile;
    }

    @Override
    public boolean isOpen() {
        return current != null;
    }

    @Override
    public void append(ByteBuffer commit, boolean beforeSnapshot) throws IOException {
        if (Objects.requireNonNull(current).end() >= MAX_COMMIT_BYTES && !beforeSnapshot) {
            var _ = prepare();
            roll();
        }
        Objects.requireNonNull(current).append(commit);
    }

    @Override
    public void flush() throws IOException {
        Objects.requireNonNull(current).flush();
    }

    @Override
    public Start prepare() throws IOException {
        if (prepared == null) {
            prepared = CommitFile.create(directory.disk(), directory.path(), new CommitFormat(run, unusedNumber()));
            unused++;
        }
        return new Start(run, prepared.number(), true);
    }

    @Override
    public Start prepareEnd() throws IOException {
        return new Start(run, unusedNumber(), false);
    }

    private long unusedNumber() throws IOException {
        for (Path file : LogFile.list(directory.disk(), directory.path())) {
            unused = Math.max(unused, SnapshotDirectory.journalNumber(file).getAsLong() + 1);
        }
        directory.look(); // after the listing, so that no file of a successor is taken for an obsolete one
        return unused;
    }

    @Override
    public void roll() throws IOException {
        Objects.requireNonNull(current).append(CommitFormat.NEXT, Objects.requireNonNull(prepared).number());
        flush();
        usePrepared();
    }

    @Override
    public void restart(long snapshot) throws IOException {
        usePrepared();
        Objects.requireNonNull(current).append(CommitFormat.BASE, snapshot);
        flush();
    }

    private void usePrepared() {
        abandon();
        current = prepared;
        prepared = null;
    }

    @Override
    public void abandon() {
        if (current != null) {
            current.close();
            current = null;
        }
    }

    @Override
    public void close() {
        usePrepared();
        abandon();
    }
}
