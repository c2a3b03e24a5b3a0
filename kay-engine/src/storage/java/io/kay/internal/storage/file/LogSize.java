package io.kay.internal.storage.file;

/** A number of commits, and their size. */
public record LogSize(long commits, long bytes) {

    public static final LogSize EMPTY = new LogSize(0, 0);

    public LogSize plusCommit(int commitBytes) {
        return new LogSize(commits + 1, bytes + commitBytes);
    }

    public LogSize minus(LogSize other) {
        return new LogSize(commits - other.commits, bytes - other.bytes);
    }
}
