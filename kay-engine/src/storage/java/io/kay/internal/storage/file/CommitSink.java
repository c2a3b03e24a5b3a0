package io.kay.internal.storage.file;

import java.io.IOException;
import java.nio.ByteBuffer;

/** Where the commits of one run go: to files, or to a remote store. One thread at a time. */
public sealed interface CommitSink permits CommitLog, RemoteLog {

    /** Whether commits can be appended. If not, only {@link #restart} helps. */
    boolean isOpen();

    /**
     * Writes a commit.
     *
     * @param beforeSnapshot whether it is that of a snapshot's cut, and so must not be in the prepared file
     */
    void append(ByteBuffer commit, boolean beforeSnapshot) throws IOException;

    /** Returns once all appended commits are durable. */
    void flush() throws IOException;

    /** Creates the file that {@link #roll} or {@link #restart} will use. */
    CommitLog.Start prepare() throws IOException;

    /** Prepares the log for the last snapshot, after which nothing is appended. */
    CommitLog.Start prepareEnd() throws IOException;

    /** Continues in the prepared file. */
    void roll() throws IOException;

    /** Begins anew in the prepared file, after a complete snapshot that names it. */
    void restart(long snapshot) throws IOException;

    /** Appends nothing more until a {@link #restart}. */
    void abandon();

    void close();
}
