package io.kay.internal.memory;

import static io.kay.internal.memory.DirtyWords.PAGE;

import java.lang.foreign.MemorySegment;

import io.kay.internal.row.Columns;
import io.kay.internal.row.RowAccess;
import io.kay.internal.row.StateLayout;

/**
 * Finds the words that handlers change in rows. Accessors announce nothing, so a row is copied before its handler runs
 * and compared afterwards. That happens for each batch, while both are in the processor's cache. So the copies take a
 * fixed amount of memory, and a cut has next to nothing to compare. Owner only.
 */
final class TouchedRows {

    /** As many as a batch has messages. */
    private static final int RUNS = 64;
    /** So many rows are worth a page for each field. */
    private static final int MANY = 16;
    /** Rows and their copies together fit the first-level cache. */
    private static final int MIN_BYTES = 12 << 10;
    private static final int MAX_BYTES = 128 << 10;

    private final InstanceStore store;
    private final Chunks rows;
    /** A run of rows lies in one piece for each column, or in a single one. */
    private final int pieces;
    /** Words of one row in a piece. */
    private final int width;
    private final int maxRows;
    private final long[] copies;
    private final MemorySegment copiedBytes;
    private final int[] firsts = new int[RUNS];
    private final int[] counts = new int[RUNS];
    private int runs;
    private int copiedRows;

    TouchedRows(InstanceStore store, Chunks rows) {
        StateLayout layout = store.layout();
        int words = layout.stride() / Long.BYTES;
        this.store = store;
        this.rows = rows;
        this.pieces = layout.columnar() ? words : 1;
        this.width = words / pieces;
        this.maxRows = Math.ceilDiv(Math.clamp((long) RUNS * layout.stride(), MIN_BYTES, MAX_BYTES), layout.stride());
        this.copies = new long[maxRows * words];
        this.copiedBytes = MemorySegment.ofArray(copies);
    }

    /** Adds a row. Without room for its copy, all of it counts as changed. */
    void add(int row) {
        if (restOfLastRun(row) > 0) {
            return;
        }
        if (runs < RUNS && copiedRows < maxRows) {
            copy(row, 1);
        } else {
            markWhole(row);
        }
    }

    /** Takes contiguous rows in place of all others. Returns how many of them, at least one. */
    int replaceBy(int first, int count) {
        if (restOfLastRun(first) <= 0) { // else each death in a broadcast would copy the rows behind it again
            settle();
            copy(first, Math.min(count, maxRows));
        }
        return Math.min(count, restOfLastRun(first));
    }

    private int restOfLastRun(int row) {
        return runs == 0 || row < firsts[runs - 1] ? 0 : firsts[runs - 1] + counts[runs - 1] - row;
    }

    void markWhole(int row) {
        for (int piece = 0; piece < pieces; piece++) {
            rows.touch(row, offset(row, piece), (long) width * Long.BYTES);
        }
    }

    private long offset(int row, int piece) {
        return store.offset(row) + (long) piece * Columns.BYTES;
    }

    private void copy(int first, int count) {
        int at = copiedRows * pieces * width;
        for (int piece = 0; piece < pieces; piece++, at += count * width) {
            MemorySegment.copy(rows.chunk(first), RowAccess.LONG, offset(first, piece), copies, at, count * width);
        }
        firsts[runs] = first;
        counts[runs++] = count;
        copiedRows += count;
    }

    /** Marks what differs, and drops the copies. */
    void settle() {
        compare();
        runs = 0;
        copiedRows = 0;
    }

    /** Marks what differs so far. */
    void compare() {
        int at = 0;
        for (int run = 0; run < runs; run++) {
            int alive = Math.min(counts[run], store.count() - firsts[run]);
            for (int piece = 0; piece < pieces; piece++, at += counts[run] * width) {
                int word = (int) (offset(firsts[run], piece) / Long.BYTES);
                if (alive >= MANY) {
                    compareByField(firsts[run], word, at, alive * width);
                } else if (alive > 0) {
                    compare(firsts[run], word, at, alive * width, 1);
                }
            }
        }
    }

    /** Only fields that differ somewhere are compared word by word. The search skips the others by vectors. */
    private void compareByField(int row, int word, int copy, int words) {
        MemorySegment chunk = rows.chunk(row);
        int done = 0;
        while ((done += equalWords(chunk, word + done, copy + done, words - done)) < words) {
            compare(row, word + done, copy + done, Math.ceilDiv(words - done, width), width);
        }
    }

    private int equalWords(MemorySegment chunk, int word, int copy, long words) {
        long at = MemorySegment.mismatch(chunk, (long) word * Long.BYTES, (word + words) * Long.BYTES, copiedBytes,
                (long) copy * Long.BYTES, (copy + words) * Long.BYTES);
        return (int) (at < 0 ? words : at / Long.BYTES);
    }

    /** Marks those of some words, a step apart, that differ from their copies, and updates the copies. */
    private void compare(int row, int word, int copy, int count, int step) {
        int inPage = word / step % PAGE;
        int done = 0;
        while (done < count) {
            int length = Math.min(count - done, PAGE - inPage);
            comparePage(row, word + done * step, copy + done * step, length, step, inPage);
            done += length;
            inPage = 0;
        }
    }

    private void comparePage(int row, int word, int copy, int count, int step, int inPage) {
        MemorySegment chunk = rows.chunk(row);
        long[] before = copies;
        long distance = (long) (word - copy) * Long.BYTES;
        long mask = 0;
        long bits = 0;
        for (int at = copy + (count - 1) * step; at >= copy; at -= step) {
            long now = chunk.get(RowAccess.LONG, distance + (long) at * Long.BYTES);
            long difference = now ^ before[at];
            before[at] = now;
            bits |= difference;
            mask = 2 * mask + (difference == 0 ? 0 : 1);
        }
        if (mask != 0) {
            rows.mark(row, word - inPage * step, step > 1, mask << inPage, bits);
        }
    }
}
