package io.kay.internal.memory;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;

import io.kay.internal.row.RowAccess;

/**
 * The entries of an index, outside the heap. {@link Chunks} double, and so are up to half empty. Here each
 * page adds at most a quarter, and no entry ever moves. One thread at a time.
 */
final class IndexPages {

    static final int ENTRY_BYTES = 16;

    /** The first pages have 1 KiB. The last have 1 MiB, the least that returns to the operating system. */
    private static final int FIRST_SHIFT = 6;
    private static final int LAST_SHIFT = 16;
    /** Four pages of one size follow each other. */
    private static final int STEP_BITS = 2;

    private final ChunkStorage storage;
    private final ArrayList<MemorySegment> pages = new ArrayList<>();
    private int capacity;

    IndexPages(ChunkStorage storage) {
        this.storage = storage;
    }

    /** The page of an entry has two to the power of this entries. */
    private static int shift(int entry) {
        int highestBit = Integer.SIZE - 1 - Integer.numberOfLeadingZeros(entry);
        return Math.max(FIRST_SHIFT, Math.min(highestBit - STEP_BITS, LAST_SHIFT));
    }

    private MemorySegment page(int entry, int shift) {
        return pages.get((entry >>> shift) + ((shift - FIRST_SHIFT) << STEP_BITS));
    }

    private static long offset(int entry, int shift) {
        return (long) (entry & ((1 << shift) - 1)) * ENTRY_BYTES;
    }

    /** The page of an entry. Each page begins at a multiple of 64 entries. */
    MemorySegment pageOf(int entry) {
        return page(entry, shift(entry));
    }

    /** Where an entry lies in its page. */
    static long offsetOf(int entry) {
        return offset(entry, shift(entry));
    }

    /** The int at an offset of an entry. */
    int get(int entry, int part) {
        int shift = shift(entry);
        return page(entry, shift).get(RowAccess.INT, offset(entry, shift) + part);
    }

    void set(int entry, int part, int value) {
        int shift = shift(entry);
        page(entry, shift).set(RowAccess.INT, offset(entry, shift) + part, value);
    }

    /**
     * Makes room for the entry after the last one. Its contents are unspecified.
     *
     * @throws OutOfMemoryError if there is none
     */
    void ensure(int entry) {
        if (entry == capacity) {
            pages.ensureCapacity(pages.size() + 1); // first, so that a full heap loses no page
            pages.add(storage.allocateForIndex((long) ENTRY_BYTES << shift(entry)));
            capacity += 1 << shift(entry);
        }
    }

    /** Releases the pages that some entries do not need. One stays while they nearly reach it, as they may again. */
    void trim(int entries) {
        while (capacity > 0) {
            int inPage = 1 << shift(capacity - 1);
            if (entries > 0 && entries > capacity - inPage - inPage / 2) {
                return;
            }
            capacity -= inPage;
            storage.release(pages.removeLast());
        }
    }

    long bytes() {
        return (long) capacity * ENTRY_BYTES;
    }
}
