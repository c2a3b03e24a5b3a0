package io.kay.storage.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

import io.kay.storage.file.Disk;

/** Writes the commits of a {@link RemoteLog} as the files that {@link CommitLogReader} expects. One thread. */
public final class CommitLogCopy implements AutoCloseable {

    private final Disk disk;
    private final Path directory;
    private final long run;
    private CommitFile current;

    /** Creates the file that a snapshot names. */
    public CommitLogCopy(Disk disk, Path directory, CommitLog.Start start) throws IOException {
        this.disk = disk;
        this.directory = directory;
        this.run = start.run();
        this.current = CommitFile.create(disk, directory, new CommitFormat(run, start.file()));
    }

    public void append(ByteBuffer commit) throws IOException {
        if (current.end() >= CommitLog.MAX_COMMIT_BYTES) {
            long next = current.number() + 1;
            current.append(CommitFormat.NEXT, next);
            close();
            current = CommitFile.create(disk, directory, new CommitFormat(run, next));
        }
        current.append(commit);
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
