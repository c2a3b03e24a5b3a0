package io.kay.internal.memory;

import java.util.List;

import io.kay.internal.row.Tails;

/** The indexes of one partition, and each way in which an indexed field of a row can change. Owner only. */
public final class FieldIndexes {

    /** What a turn indexes at least and at most. A row of a large table takes several cache misses, up to a microsecond. */
    private static final int SLICE_ROWS = 512;
    private static final int LONGEST_SLICE_ROWS = 4096;

    private final FieldIndex[] all;

    FieldIndexes(List<FieldIndex> all) {
        this.all = all.toArray(FieldIndex[]::new);
    }

    /** By its place in {@link io.kay.internal.row.IndexedType#indexedFields}. Any thread. */
    public FieldIndex get(int index) {
        return all[index];
    }

    /** A handler, of whatever kind, calls the setter of an indexed field. */
    void markWritten(int index, int row) {
        all[index].mark(row);
    }

    /** A leaf of an indexed list changes, or the {@link Tails#WHOLE} list. */
    void markLeaf(int index, int row, int leaf) {
        all[index].markLeaf(row, leaf);
    }

    /** The leaf of a list in which the last lookup has found its element, or 0. It may have changed since. */
    int foundLeaf(int offset, int row) {
        int index = ofList(offset);
        return index < 0 ? 0 : ((RowsByElement) all[index].hashed()).foundLeaf(row);
    }

    /** The number of the index that must learn of changes to the list at an offset of a row, or -1. */
    int ofList(int offset) {
        int index = all.length - 1;
        while (index >= 0 && !all[index].hasListAt(offset)) {
            index--;
        }
        return index;
    }

    /** A row returns to an earlier state. Its lists tell which of their leaves that changes. */
    void markRolledBack(int row) {
        for (FieldIndex index : all) {
            index.mark(row);
        }
    }

    /** An instance is born in a row, which an index may still know as that of a dead one. */
    void markBorn(int row) {
        markInAll(row);
    }

    /** The last instance takes the row of one that has died. */
    void markMoved(int row) {
        markInAll(row);
    }

    private void markInAll(int row) {
        for (FieldIndex index : all) {
            index.markLeaf(row, Tails.WHOLE);
        }
    }

    /**
     * Indexes a slice of the rows that wait, at the end of a turn. Returns whether it wants another turn.
     *
     * @param handled the messages of the turn; it indexes more after many, so that it keeps up with them
     */
    public boolean tidy(long handled) {
        return tidyEach((int) Math.min(SLICE_ROWS + handled, LONGEST_SLICE_ROWS));
    }

    /** Learns of the rows that were loaded before the first turn. Returns whether it wants a turn for them. */
    public boolean loaded() {
        return tidyEach(0);
    }

    private boolean tidyEach(int rows) {
        boolean more = false;
        for (FieldIndex index : all) {
            more |= index.tidy(rows);
        }
        return more;
    }

    long bytes() {
        long sum = 0;
        for (FieldIndex index : all) {
            sum += index.bytes();
        }
        return sum;
    }
}
