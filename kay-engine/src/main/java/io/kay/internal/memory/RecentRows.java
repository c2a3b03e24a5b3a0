package io.kay.internal.memory;

import java.util.function.LongSupplier;

/**
 * Knows for each row of a store a commit that contains all its changes. Rows share entries, and a row counts as changed once
 * it is announced for writing. So the commit may be later than necessary, but is never too early. Owner only.
 */
public final class RecentRows {

    private static final int ENTRIES = 512;

    private final LongSupplier openCommit;
    private final long[] ofRows = new long[ENTRIES];
    private long ofAll;

    RecentRows(LongSupplier openCommit) {
        this.openCommit = openCommit;
    }

    void add(int row) {
        ofRows[row & (ENTRIES - 1)] = openCommit.getAsLong();
    }

    void addAll() {
        ofAll = openCommit.getAsLong();
    }

    public long commitOf(int row) {
        return Math.max(ofAll, ofRows[row & (ENTRIES - 1)]);
    }
}
