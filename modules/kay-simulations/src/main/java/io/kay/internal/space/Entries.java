package io.kay.internal.space;

/** Copies and sorts entries of a few words each, in place. The JDK sorts only single words and objects. */
final class Entries {

    /** Up to so many entries, an insertion sort is the fastest. */
    private static final int FEW = 24;

    private Entries() {}

    static void copy(long[] from, int at, long[] to, int place, int stride) {
        if (stride == 1) {
            to[place] = from[at];
        } else {
            System.arraycopy(from, at, to, place, stride);
        }
    }

    /** Sorts the entries from one index to before another by their words, without signs. This is Shell's sort. */
    static void sort(long[] words, int stride, int first, int end) {
        if (end - first > FEW) {
            for (int gap = (end - first) / 2; gap > 1; gap = (int) (gap * 4L / 9)) {
                insert(words, stride, first * stride, end * stride, (gap | 1) * stride);
            }
        }
        insert(words, stride, first * stride, end * stride, stride);
    }

    private static void insert(long[] words, int stride, int from, int to, int gap) {
        for (int next = from + gap; next < to; next += stride) {
            for (int at = next; at - gap >= from && isBefore(words, at, at - gap, stride); at -= gap) {
                swap(words, at, at - gap, stride);
            }
        }
    }

    private static boolean isBefore(long[] words, int one, int other, int stride) {
        int word = 0;
        while (words[one + word] == words[other + word] && word < stride - 1) {
            word++;
        }
        return Long.compareUnsigned(words[one + word], words[other + word]) < 0;
    }

    private static void swap(long[] words, int one, int other, int stride) {
        for (int word = 0; word < stride; word++) {
            long kept = words[one + word];
            words[one + word] = words[other + word];
            words[other + word] = kept;
        }
    }
}
