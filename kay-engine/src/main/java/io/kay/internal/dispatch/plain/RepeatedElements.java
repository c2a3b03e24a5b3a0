package io.kay.internal.dispatch.plain;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.kay.internal.row.PageHashes;

/**
 * Makes a stored set keep only the first of equal elements, at the end of a call. An element can come to equal another
 * one by a change in place, or by losing a transient field or a detail that its converter leaves out.
 *
 * @param suspects the indexes of the elements that may equal another one. All others differ from each other
 */
record RepeatedElements(ListView<?> elements, PageHashes.Hashes hashes, BitSet suspects) {

    /** Returns whether it has removed any. That leaves the table invalid. */
    boolean remove(@Nullable PageHashes validTable) {
        if (suspects.isEmpty()) {
            return false;
        }
        BitSet repeated = validTable != null ? byTable(validTable) : bySorting();
        for (int i = repeated.length() - 1; i >= 0; i = repeated.previousSetBit(i - 1)) {
            elements.deleteRange(i, i + 1);
        }
        return !repeated.isEmpty();
    }

    private BitSet byTable(PageHashes table) {
        BitSet repeated = new BitSet();
        suspects.stream().forEach(index -> {
            Object element = elements.decode(index);
            while (!repeated.get(index)) {
                int other = table.find(hashes.at(index),
                        at -> at != index && !repeated.get(at) && Objects.equals(element, elements.decode(at)));
                if (other < 0) {
                    return;
                }
                repeated.set(Math.max(index, other));
            }
        });
        return repeated;
    }

    /** Keeps eight bytes for each element on the heap, and the elements of one hash. */
    private BitSet bySorting() {
        long[] sorted = new long[elements.count()];
        Arrays.setAll(sorted, index -> (hashes.at(index) << Integer.SIZE) | index);
        Arrays.sort(sorted);
        BitSet repeated = new BitSet();
        for (int from = 0, to = 0; from < sorted.length; from = to) {
            while (to < sorted.length && sorted[to] >> Integer.SIZE == sorted[from] >> Integer.SIZE) {
                to++;
            }
            List<@Nullable Object> kept = new ArrayList<>();
            List<@Nullable Object> keptSuspects = new ArrayList<>();
            for (int i = from; to - from > 1 && i < to; i++) {
                int index = (int) sorted[i];
                Object element = elements.decode(index);
                if ((suspects.get(index) ? kept : keptSuspects).contains(element)) {
                    repeated.set(index);
                } else {
                    kept.add(element);
                }
                if (suspects.get(index)) {
                    keptSuspects.add(element);
                }
            }
        }
        return repeated;
    }
}
