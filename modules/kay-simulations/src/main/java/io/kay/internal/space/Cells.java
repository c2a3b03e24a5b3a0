package io.kay.internal.space;

import java.lang.invoke.VarHandle;
import java.nio.LongBuffer;
import java.util.Arrays;
import java.util.ConcurrentModificationException;
import java.util.List;

/**
 * The entries that a space shows, sorted by cell and then by their words. One bit tells that a cell is empty, so most
 * lookups in a large, sparse grid stay in the processor's cache.
 *
 * <pre>
 * occupied     for each block of 32 cells: one bit for each cell that has entries
 * firstSlots   for each block: the slot of its first occupied cell
 * starts       for each slot: the first entry of its cell
 * words        the entries
 * </pre>
 *
 * <p>Each band of cells has its own part of all four arrays, with one more slot for its end. So threads sort the bands
 * independently. Any thread may read, and {@link #requireUnchanged} tells it if a sort has interfered.
 */
public final class Cells extends Shown {

    private static final int BLOCK_SHIFT = 5;
    /** Leaves room for the sum of two indexes. */
    private static final int MOST_WORDS = 1 << 30;

    private final String name;
    private final Geometry geometry;
    private final int stride;
    private final int bandShift;
    /** The first entry of each band, and the number of all entries. */
    private final int[] firsts;
    /** They include the cell after the last. */
    private final int[] occupied;
    private final int[] firstSlots;
    private int[] starts = {0};
    private long[] words = {};
    /** Odd during a change. Fences order it with the arrays, as in a sequence lock. */
    private int version;

    public Cells(String name, Geometry geometry, int stride) {
        this.name = name;
        this.geometry = geometry;
        this.stride = stride;
        int cells = geometry.cells();
        bandShift = Puts.bandShift(cells);
        firsts = new int[(cells >>> bandShift) + 2];
        occupied = new int[(cells >>> BLOCK_SHIFT) + 1];
        firstSlots = new int[occupied.length];
    }

    /** Begins a read. */
    public int version() {
        int seen = version;
        VarHandle.loadLoadFence();
        if (seen % 2 != 0) {
            throw changed();
        }
        return seen;
    }

    /** Throws unless all that was read since {@link #version} is right. */
    public void requireUnchanged(int seen) {
        VarHandle.loadLoadFence();
        requireSame(seen);
    }

    /** As {@link #requireUnchanged}, but it may miss the change of another thread. A fence would slow down a loop. */
    public void requireSame(int seen) {
        if (version != seen) {
            throw changed();
        }
    }

    private ConcurrentModificationException changed() {
        return new ConcurrentModificationException("The content of " + name + " was replaced while it was read; read"
                + " it in a phase or a record of its run, or while the run rests");
    }

    public long[] words() {
        return words;
    }

    public int size() {
        return firsts[firsts.length - 1];
    }

    /** The first entry of a cell, and the one after its last; both are 0 if it is empty. */
    public long entries(int cell) {
        if ((occupied[cell >>> BLOCK_SHIFT] & (1 << cell)) == 0) {
            return 0;
        }
        int slot = slot(cell);
        return Pair.of(starts[slot], starts[slot + 1]);
    }

    /** The first entry of a {@linkplain Geometry#strip strip}, and the one after its last. */
    public long strip(long ofColumns, long ofRows, int strip) {
        long cells = geometry.strip(ofColumns, ofRows, strip);
        return Pair.of(starts[slot(Pair.first(cells))], starts[slot(Pair.second(cells))]);
    }

    /** For an empty cell, this is the next slot. */
    private int slot(int cell) {
        int block = cell >>> BLOCK_SHIFT;
        return firstSlots[block] + Integer.bitCount(occupied[block] & ~(-1 << cell));
    }

    /** The puts replace the content. */
    @Override
    void show(Puts puts) {
        beginChange();
        reserve(puts);
        puts.forEachBand(band -> sort(band, puts.pages(band)));
        endChange();
    }

    @Override
    LongBuffer entries() {
        return LongBuffer.wrap(words, 0, size() * stride);
    }

    /** Also gives up the memory of the entries. */
    @Override
    void clear() {
        beginChange();
        Arrays.fill(firsts, 0);
        Arrays.fill(occupied, 0);
        Arrays.fill(firstSlots, 0);
        starts = new int[1];
        words = new long[0];
        endChange();
    }

    private void beginChange() {
        version |= 1;
        VarHandle.storeStoreFence();
    }

    private void endChange() {
        VarHandle.releaseFence();
        version++;
    }

    private void reserve(Puts puts) {
        long total = 0;
        for (int band = 0; band < puts.bands(); band++) {
            total += puts.words(band);
            if (total > MOST_WORDS) {
                throw new IllegalStateException("More than " + MOST_WORDS / stride + " records were put into " + name
                        + "; put fewer or smaller ones, or use several spaces");
            }
            firsts[band + 1] = (int) (total / stride);
        }
        if (words.length < total) {
            words = new long[withRoom((int) total)];
        }
        if (starts.length < size() + puts.bands()) {
            starts = new int[withRoom(size() + puts.bands())];
        }
    }

    /** A growing population should not need new arrays in each tick. */
    private static int withRoom(int length) {
        return length + length / 4;
    }

    /** A counting sort by cell, and then a sort of each cell. */
    private void sort(int band, List<long[]> pages) {
        int firstBlock = band << (bandShift - BLOCK_SHIFT);
        int endBlock = Math.min(occupied.length, (band + 1) << (bandShift - BLOCK_SHIFT));
        Arrays.fill(occupied, firstBlock, endBlock, 0);
        pages.forEach(this::markCells);
        int firstSlot = firsts[band] + band;
        int endSlot = numberCells(firstBlock, endBlock, firstSlot);
        Arrays.fill(starts, firstSlot, endSlot + 1, 0);
        pages.forEach(this::countEntries);
        sumCounts(firstSlot, endSlot, firsts[band]);
        pages.forEach(this::placeEntries);
        if (starts[firstSlot] != firsts[band] || starts[endSlot] != firsts[band + 1]) {
            throw new IllegalStateException("A thread has put into " + name + " after the end of the phase that fills"
                    + " it; put only in the handlers of that phase");
        }
        sortCells(firstSlot, endSlot);
    }

    private void markCells(long[] page) {
        for (int at = Puts.FIRST, end = Puts.end(page); at < end; at += stride) {
            int cell = geometry.cell(page, at);
            occupied[cell >>> BLOCK_SHIFT] |= 1 << cell;
        }
    }

    /** Returns the slot after that of the last occupied cell. */
    private int numberCells(int firstBlock, int endBlock, int firstSlot) {
        int slot = firstSlot;
        for (int block = firstBlock; block < endBlock; block++) {
            firstSlots[block] = slot;
            slot += Integer.bitCount(occupied[block]);
        }
        return slot;
    }

    private void countEntries(long[] page) {
        for (int at = Puts.FIRST, end = Puts.end(page); at < end; at += stride) {
            starts[slot(geometry.cell(page, at))]++;
        }
    }

    /** Each slot gets the end of its cell. Placing the entries counts that down to the start. */
    private void sumCounts(int firstSlot, int endSlot, int firstEntry) {
        int end = firstEntry;
        for (int slot = firstSlot; slot <= endSlot; slot++) {
            end += starts[slot];
            starts[slot] = end;
        }
    }

    private void placeEntries(long[] page) {
        for (int at = Puts.FIRST, end = Puts.end(page); at < end; at += stride) {
            int entry = --starts[slot(geometry.cell(page, at))];
            Entries.copy(page, at, words, entry * stride, stride);
        }
    }

    private void sortCells(int firstSlot, int endSlot) {
        for (int slot = firstSlot; slot < endSlot; slot++) {
            if (starts[slot + 1] - starts[slot] > 1) {
                Entries.sort(words, stride, starts[slot], starts[slot + 1]);
            }
        }
    }
}
