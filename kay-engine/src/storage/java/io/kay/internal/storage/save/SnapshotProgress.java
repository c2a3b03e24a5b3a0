package io.kay.internal.storage.save;

/**
 * How far the snapshot of a domain is.
 *
 * @param done the bytes that the phase has worked through
 * @param total the bytes of the whole phase, at least those that are done; 0 while they are not known
 * @param hurried whether it goes as fast as it can, and may delay calls
 */
public record SnapshotProgress(Phase phase, long done, long total, boolean hurried) {

    /** In their order. A snapshot in a directory uploads nothing. */
    public enum Phase {
        /** The snapshot of another domain of this process comes first. */
        WAITING,
        /** The changed chunks are copied, and written to files. */
        WRITING,
        /** The files are sent to the database. */
        UPLOADING,
        /** The snapshot is complete, and what it has replaced is deleted. */
        REMOVING
    }

    /** The part of the phase that is done, from 0 to 1. */
    public double fraction() {
        return total == 0 ? 0 : (double) done / total;
    }
}
