package io.kay.internal.memory;

import java.util.Arrays;

/** A set of rows, as a bit for each. To add one makes no object, and to take one searches nothing. One thread at a time. */
final class MarkedRows {

    private long[] bits = {};
    /** A stack of the words that are not zero. */
    private int[] words = {};
    private int wordCount;
    private int count;

    int count() {
        return count;
    }

    /** Only a row below the size that it was last {@linkplain #fit fitted} to. */
    void add(int row) {
        int word = row / Long.SIZE;
        long before = bits[word];
        if ((before & (1L << row)) == 0) {
            if (before == 0) {
                words[wordCount++] = word;
            }
            bits[word] = before | (1L << row);
            count++;
        }
    }

    /** Removes and returns one of the rows. There must be one. */
    int take() {
        int word = words[wordCount - 1];
        int row = word * Long.SIZE + Long.numberOfTrailingZeros(bits[word]);
        bits[word] &= ~(1L << row);
        wordCount -= bits[word] == 0 ? 1 : 0;
        count--;
        return row;
    }

    /** Has room for a number of rows, and if it is empty, not for far more. */
    void fit(int rows) {
        int needed = Math.ceilDiv(rows, Long.SIZE);
        if (needed > bits.length || (count == 0 && needed < bits.length / 2)) {
            int length = needed + needed / 2;
            int[] stack = Arrays.copyOf(words, length);
            bits = Arrays.copyOf(bits, length);
            words = stack;
        }
    }

    void clear() {
        while (wordCount > 0) {
            bits[words[--wordCount]] = 0;
        }
        count = 0;
    }
}
