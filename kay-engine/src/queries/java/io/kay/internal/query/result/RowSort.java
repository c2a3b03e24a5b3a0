package io.kay.internal.query.result;

import io.kay.internal.query.heap.HeapAccount;
import io.kay.internal.query.heap.HeapSize;

/**
 * Sorts the numbers of rows of a {@link ResultTable}: by a radix sort of the ranks of the first key, and the ties in the
 * same way by the next key. Few rows, and those whose different values share a rank, get a merge sort.
 */
final class RowSort {

    private static final int FEWEST_FOR_RADIX = 64;
    private static final int MOST_DIGIT_BITS = 11;

    private final ResultTable table;
    private final int[] rows;
    private final long[] ranks;
    // Empty until they are needed. The pages of a walk are in order already.
    private int[] spareRows = {};
    private long[] spareRanks = {};

    private RowSort(ResultTable table, int[] rows) {
        this.table = table;
        this.rows = rows;
        this.ranks = new long[rows.length < FEWEST_FOR_RADIX ? 0 : rows.length];
    }

    static void sort(ResultTable table, int[] rows, HeapAccount heap) {
        if (rows.length > 1) {
            long scratch = HeapSize.ints(rows.length) + 2 * HeapSize.longs(rows.length);
            heap.take(scratch);
            new RowSort(table, rows).sort(0, rows.length, 0);
            heap.free(scratch);
        }
    }

    /** Sorts a range of rows that are equal in the keys before this one. */
    private void sort(int from, int to, int key) {
        if (to - from < FEWEST_FOR_RADIX || key == table.keys()) {
            mergeSort(from, to, key);
            return;
        }
        sortByRank(from, to, key);
        for (int start = from; start < to;) {
            int end = start + 1;
            while (end < to && ranks[end] == ranks[start]) {
                end++;
            }
            if (end - start > 1) {
                sortTies(start, end, key);
            }
            start = end;
        }
    }

    private void sortTies(int from, int to, int key) {
        if (table.hasExactRanks(key) || areEqual(from, to, key)) {
            sort(from, to, key + 1);
        } else {
            mergeSort(from, to, key);
        }
    }

    private boolean areEqual(int from, int to, int key) {
        for (int i = from + 1; i < to; i++) {
            if (table.compare(rows[from], rows[i], key, key + 1) != 0) {
                return false;
            }
        }
        return true;
    }

    /** Bits that all ranks share need no pass. Ids differ in few. */
    private void sortByRank(int from, int to, int key) {
        long differing = 0;
        boolean sorted = true;
        long previous = table.rank(rows[from], key);
        for (int i = from; i < to; i++) {
            long rank = table.rank(rows[i], key);
            differing |= rank ^ previous;
            sorted &= rank >= previous;
            previous = rank;
            ranks[i] = rank ^ Long.MIN_VALUE; // digits have no sign
        }
        int digitBits = Math.min(MOST_DIGIT_BITS, Integer.SIZE - Integer.numberOfLeadingZeros(to - from));
        boolean inSpare = false;
        while (!sorted && differing != 0) {
            int shift = Long.numberOfTrailingZeros(differing);
            distribute(from, to, shift, (1 << digitBits) - 1, inSpare);
            inSpare = !inSpare;
            differing &= ~(((1L << digitBits) - 1) << shift);
        }
        if (inSpare) {
            System.arraycopy(spareRanks, from, ranks, from, to - from);
            System.arraycopy(spareRows, from, rows, from, to - from);
        }
    }

    /** Moves a range to the other pair of arrays, in the order of one digit. Equal digits keep their order. */
    private void distribute(int from, int to, int shift, int mask, boolean inSpare) {
        makeSpares();
        long[] oldRanks = inSpare ? spareRanks : ranks;
        long[] newRanks = inSpare ? ranks : spareRanks;
        int[] oldRows = inSpare ? spareRows : rows;
        int[] newRows = inSpare ? rows : spareRows;
        int[] places = new int[mask + 2];
        places[0] = from;
        for (int i = from; i < to; i++) {
            places[((int) (oldRanks[i] >>> shift) & mask) + 1]++;
        }
        for (int digit = 0; digit < mask; digit++) {
            places[digit + 1] += places[digit];
        }
        for (int i = from; i < to; i++) {
            int place = places[(int) (oldRanks[i] >>> shift) & mask]++;
            newRanks[place] = oldRanks[i];
            newRows[place] = oldRows[i];
        }
    }

    private void makeSpares() {
        if (spareRows.length == 0) {
            spareRows = new int[rows.length];
            spareRanks = new long[ranks.length];
        }
    }

    private void mergeSort(int from, int to, int key) {
        if (to - from < 2) {
            return;
        }
        int middle = (from + to) >>> 1;
        mergeSort(from, middle, key);
        mergeSort(middle, to, key);
        makeSpares();
        System.arraycopy(rows, from, spareRows, from, middle - from);
        int left = from;
        int right = middle;
        for (int place = from; left < middle; place++) {
            boolean takesLeft = right == to || table.compare(spareRows[left], rows[right], key, table.keys()) <= 0;
            rows[place] = takesLeft ? spareRows[left++] : rows[right++];
        }
    }
}
