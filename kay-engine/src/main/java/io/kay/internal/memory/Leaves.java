package io.kay.internal.memory;

import java.lang.foreign.MemorySegment;

import io.kay.internal.row.RowAccess;

/**
 * The memory of a {@link RowTree}: numbered leaves of 1 KiB with keys and their rows, and for each row the number of its
 * leaf. One thread at a time.
 */
final class Leaves {

    static final int NONE = -1;
    static final int CAPACITY = 84;

    private static final int PAGE_ENTRIES = 64;
    private static final int ROWS_OF_ENTRY = IndexPages.ENTRY_BYTES / Integer.BYTES;
    // A leaf begins with its size. The keys lie together, so that a search reads few cache lines.
    private static final long KEYS = Long.BYTES;
    private static final long ROWS = KEYS + CAPACITY * Long.BYTES;

    private final IndexPages pages;
    private final IndexPages leafOfRow;

    Leaves(ChunkStorage storage) {
        pages = new IndexPages(storage);
        leafOfRow = new IndexPages(storage);
    }

    long bytes() {
        return pages.bytes() + leafOfRow.bytes();
    }

    /** Makes the leaf after the last one, which is empty. */
    void addLeaf(int leaf) {
        pages.ensure(leaf * PAGE_ENTRIES);
        resize(leaf, 0);
    }

    /** Makes room for the row after the last one, which is in no leaf. */
    void addRow(int row) {
        leafOfRow.ensure(row / ROWS_OF_ENTRY);
        assign(row, NONE);
    }

    void trim(int leaves, int rows) {
        pages.trim(leaves * PAGE_ENTRIES);
        leafOfRow.trim(Math.ceilDiv(rows, ROWS_OF_ENTRY));
    }

    int leafOf(int row) {
        return leafOfRow.get(row / ROWS_OF_ENTRY, row % ROWS_OF_ENTRY * Integer.BYTES);
    }

    private void assign(int row, int leaf) {
        leafOfRow.set(row / ROWS_OF_ENTRY, row % ROWS_OF_ENTRY * Integer.BYTES, leaf);
    }

    int size(int leaf) {
        return pages.get(leaf * PAGE_ENTRIES, 0);
    }

    private void resize(int leaf, int size) {
        pages.set(leaf * PAGE_ENTRIES, 0, size);
    }

    long key(int leaf, int index) {
        return page(leaf).get(RowAccess.LONG, keyAt(leaf, index));
    }

    int row(int leaf, int index) {
        return page(leaf).get(RowAccess.INT, rowAt(leaf, index));
    }

    private MemorySegment page(int leaf) {
        return pages.pageOf(leaf * PAGE_ENTRIES);
    }

    private static long keyAt(int leaf, long index) {
        return IndexPages.offsetOf(leaf * PAGE_ENTRIES) + KEYS + index * Long.BYTES;
    }

    private static long rowAt(int leaf, long index) {
        return IndexPages.offsetOf(leaf * PAGE_ENTRIES) + ROWS + index * Integer.BYTES;
    }

    void insert(int leaf, int index, long key, int row) {
        shift(leaf, index, 1);
        page(leaf).set(RowAccess.LONG, keyAt(leaf, index), key);
        page(leaf).set(RowAccess.INT, rowAt(leaf, index), row);
        assign(row, leaf);
    }

    /** Takes a row out of its leaf, and returns its key. */
    long remove(int leaf, int row) {
        MemorySegment page = page(leaf);
        long rows = rowAt(leaf, 0);
        int index = 0;
        while (page.get(RowAccess.INT, rows + (long) index * Integer.BYTES) != row) {
            index++;
        }
        long key = key(leaf, index);
        shift(leaf, index + 1, -1);
        assign(row, NONE);
        return key;
    }

    /** Moves some rows from one leaf to another. */
    void move(int from, int fromIndex, int to, int toIndex, int count) {
        shift(to, toIndex, count);
        copy(from, fromIndex, to, toIndex, count);
        shift(from, fromIndex + count, -count);
        for (int i = 0; i < count; i++) {
            assign(row(to, toIndex + i), to);
        }
    }

    /** Opens or closes a gap before an index. */
    private void shift(int leaf, int index, int distance) {
        int size = size(leaf);
        copy(leaf, index, leaf, index + distance, size - index);
        resize(leaf, size + distance);
    }

    private void copy(int from, int fromIndex, int to, int toIndex, long count) {
        MemorySegment.copy(page(from), keyAt(from, fromIndex), page(to), keyAt(to, toIndex), count * Long.BYTES);
        MemorySegment.copy(page(from), rowAt(from, fromIndex), page(to), rowAt(to, toIndex), count * Integer.BYTES);
    }
}
