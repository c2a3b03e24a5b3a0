package io.kay.internal.memory;

import java.util.Arrays;

/**
 * The rows that a reader has yet to visit, over several turns. A row's bit moves with it when an instance dies. So an
 * instance that lives throughout is visited exactly once, and none that is born later. Owner only.
 */
public final class UnreadRows {

    private final long[] bits;
    /** No row below it is unread. */
    private int first;

    UnreadRows(int count) {
        bits = new long[count / Long.SIZE + 1];
        Arrays.fill(bits, -1L);
        bits[count / Long.SIZE] = (1L << count) - 1;
    }

    /** The lowest unread row, or -1. */
    public int first() {
        for (int word = first / Long.SIZE; word < bits.length; word++) {
            if (bits[word] != 0) {
                first = word * Long.SIZE + Long.numberOfTrailingZeros(bits[word]);
                return first;
            }
        }
        return -1;
    }

    /** Marks unread rows that follow each other as read, and returns their number. */
    public int take(int from, int most) {
        int row = from;
        while (row - from < most && has(row)) {
            int run = Math.min(Long.numberOfTrailingZeros(~(bits[row / Long.SIZE] >>> row)), most - (row - from));
            bits[row / Long.SIZE] &= ~((-1L >>> (Long.SIZE - run)) << row);
            row += run;
        }
        return row - from;
    }

    /** The instance in a row has died, and the last row takes its place. */
    void replace(int row, int last) {
        take(row, 1);
        if (take(last, 1) > 0) {
            bits[row / Long.SIZE] |= 1L << row;
            first = Math.min(first, row);
        }
    }

    private boolean has(int row) {
        return row / Long.SIZE < bits.length && (bits[row / Long.SIZE] & (1L << row)) != 0;
    }
}
