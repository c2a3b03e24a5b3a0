package io.kay.internal.dispatch;

import java.lang.foreign.MemorySegment;

import io.kay.internal.row.RowAccess;
import io.kay.internal.row.StateLayout;
import io.kay.internal.row.Tails;

/**
 * A copy of consecutive rows in an array, on which a handler runs. An access to a segment is so much code that HotSpot
 * inlines only about twenty into a loop; an access to an array is next to none. Owner only.
 *
 * <p>The words that a handler is expected to use are a hint. An open stage fetches any other word on its first use. A
 * closed one reads and writes the row itself. So every access is right, and the expected ones are fast.
 *
 * <p>Offsets are those in a row in one piece. In a mask, a bit stands for each word whose index it equals modulo 64.
 */
public final class Stage {

    /** Rows and their copies together fit the first-level cache. */
    private static final int BATCH_WORDS = 1024;
    private static final long NO_ROW = -1;

    private final Position position;
    private final Tails tails;
    private final RowWords layout;

    private long[] words = {};
    /** The index of the current row's first word. */
    private int base;
    /** Masks of the words that are in the array, and of those that go back. Both are 0 while the stage is closed. */
    private long readable;
    private long writable;
    /** Whether those masks are full. The JIT tests that once for a handler, but a mask once for each word. */
    private boolean allReadable;
    private boolean allWritable;

    private Plan plan;
    private long first;
    /** The number of staged rows, 0 while the stage is closed. */
    private int rows;
    private boolean writtenDirectly;

    /** Words of one row as they were before its handler: the row, their mask and their values. */
    private long keptRow = NO_ROW;
    private long kept;
    private final long[] was;

    /** Where the flyweight is. */
    public interface Position {

        /** The chunk of the current row. */
        MemorySegment chunk();

        /** The offset of the current row. */
        long row();
    }

    /** How the rows of one handler are staged. */
    final class Plan {
        /** Whether rows are copied in one piece, which costs a fraction for each word. */
        private final boolean whole;
        /** Words from one row to the next in the array. */
        private final int pitch;
        private final int maxRows;
        private long reads;
        private long writes;
        /** Rows of the next batch. A death wastes the rest of a batch, so batches shrink while instances die. */
        private int batch = 1;

        Plan(long reads, long writes) {
            this.whole = layout.isWorthCopyingWhole(reads, writes);
            this.pitch = whole ? layout.stride() : layout.words();
            this.maxRows = Math.max(1, (whole ? BATCH_WORDS : 2 * BATCH_WORDS) / pitch);
            this.reads = whole ? -1 : reads | writes;
            this.writes = whole && writes != 0 ? -1 : writes;
        }
    }

    Stage(Position position, StateLayout state, Tails tails) {
        this.position = position;
        this.tails = tails;
        this.layout = new RowWords(state);
        this.was = new long[layout.words()];
        this.plan = new Plan(0, 0);
    }

    /** Copies rows, beginning with the current one. Returns how many, at least 1. */
    int open(Plan by, MemorySegment chunk, long row, int atMost) {
        int count = Math.min(atMost, by.batch);
        if (words.length < count * by.pitch) {
            words = new long[by.batch * by.pitch];
        }
        if (by.whole) {
            MemorySegment.copy(chunk, RowAccess.LONG, row, words, 0, count * by.pitch);
        } else {
            layout.read(by.reads, chunk, row, count, words, by.pitch);
        }
        if (plan != by) { // spares the barriers of the garbage collector
            plan = by;
        }
        first = row;
        rows = count;
        base = 0;
        readable = by.reads;
        writable = by.writes;
        allReadable = readable == -1;
        allWritable = writable == -1;
        writtenDirectly = false;
        if (count < atMost) {
            by.batch = Math.min(2 * count, by.maxRows);
        }
        return count;
    }

    /** Words from one staged row to the next. */
    public int pitch() {
        return plan.pitch;
    }

    /** Moves to the staged row that begins at a multiple of the {@link #pitch}. */
    public void select(int word) {
        base = word;
    }

    /** If the stage is open: as {@link #writeBack}, and keeps the current row as it was. */
    public void close(MemorySegment chunk, long row) {
        if (rows != 0) {
            keep(writable, chunk, row);
            writeBack(chunk);
        }
    }

    /** Copies back the rows up to the current one, and closes the stage. */
    public void writeBack(MemorySegment chunk) {
        int count = base == 0 ? 1 : base / plan.pitch + 1;
        if (count < rows) {
            plan.batch = count;
        }
        if (writable != 0) {
            for (int i = 0; tails.areRowsUntouched() && i < count; i++) {
                tails.beforeRowWrite(chunk, first + i * layout.step());
            }
            if (plan.whole && !writtenDirectly) {
                layout.writeWhole(words, chunk, first, count);
            } else {
                layout.write(writable, words, plan.pitch, chunk, first, count);
            }
        }
        rows = 0;
        readable = 0;
        writable = 0;
        allReadable = false;
        allWritable = false;
    }

    /** Announces a write to a text or an alarm, which goes to the row itself. */
    public void beforeDirectWrite(MemorySegment chunk, long row) {
        writtenDirectly = true;
        tails.beforeRowWrite(chunk, row);
    }

    // The state before a handler

    private void keep(long mask, MemorySegment chunk, long row) {
        if (keptRow != row) {
            keptRow = row;
            kept = 0;
        }
        layout.read(mask & ~kept, chunk, row, 1, was, 0);
        kept |= mask;
    }

    /** Another handler call begins, possibly on the same row. */
    public void forget() {
        keptRow = NO_ROW;
    }

    /** Restores, in a copy of the current row, what its handler has written through the stage. */
    public void before(MemorySegment image) {
        if (keptRow == position.row()) {
            layout.restore(kept, was, image);
        }
    }

    // Words. HotSpot inlines methods of up to 35 bytes also on rare branches.

    /** A word of the current row. */
    public long word(int index) {
        return allReadable || isReadable(index) ? words[base + index] : unexpectedRead(index);
    }

    /** Overwrites a word of the current row. */
    public void word(int index, long value) {
        if (allWritable || isWritable(index)) {
            words[base + index] = value;
            return;
        }
        unexpectedWrite(index, value);
    }

    private boolean isReadable(int index) {
        return (readable & 1L << index) != 0;
    }

    private boolean isWritable(int index) {
        return (writable & 1L << index) != 0;
    }

    private long unexpectedRead(int index) {
        if (rows == 0) {
            return position.chunk().get(RowAccess.LONG, position.row() + layout.distance(index));
        }
        fetch(index);
        return words[base + index];
    }

    private void unexpectedWrite(int index, long value) {
        if (rows == 0) {
            MemorySegment chunk = position.chunk();
            long row = position.row();
            tails.beforeRowWrite(chunk, row);
            keep(1L << index, chunk, row);
            chunk.set(RowAccess.LONG, row + layout.distance(index), value);
            return;
        }
        fetch(index);
        writable |= 1L << index;
        plan.writes = writable;
        words[base + index] = value;
    }

    private void fetch(int index) {
        layout.read(1L << index & ~readable, position.chunk(), first, rows, words, plan.pitch);
        readable |= 1L << index;
        plan.reads = readable;
    }

    // Parts of words

    /** A number of fewer than eight bytes, at a multiple of its size, as the low bytes of the result. */
    public long bits(int offset, int size) {
        return word(offset >>> 3) >>> RowWords.shift(offset, size);
    }

    /** Overwrites what {@link #bits(int, int)} returns. */
    public void bits(int offset, int size, long value) {
        word(offset >>> 3, replaced(word(offset >>> 3), RowWords.shift(offset, size), size, value));
    }

    private static long replaced(long word, int shift, int size, long value) {
        long mask = ~(-1L << (size << 3)) << shift;
        return (word & ~mask) | (value << shift & mask);
    }

    /** Eight bytes that begin in the middle of a word, as the seconds of an instant may. */
    public long halves(int offset) {
        long lowFirst = (bits(offset, Integer.BYTES) & 0xFFFFFFFFL)
                | bits(offset + Integer.BYTES, Integer.BYTES) << Integer.SIZE;
        return Long.rotateLeft(lowFirst, RowWords.shift(0, Integer.BYTES));
    }

    /** Overwrites what {@link #halves(int)} returns. */
    public void halves(int offset, long value) {
        long lowFirst = Long.rotateLeft(value, RowWords.shift(0, Integer.BYTES));
        bits(offset, Integer.BYTES, lowFirst);
        bits(offset + Integer.BYTES, Integer.BYTES, lowFirst >>> Integer.SIZE);
    }
}
