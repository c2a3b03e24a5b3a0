package io.kay.internal.query;

import java.util.Arrays;
import java.util.Set;

import io.kay.internal.memory.RowsInOrder;

/** What {@code PlantedIndexFaultsTest} has a query call instead of its own methods. */
final class LookupFaults {

    private LookupFaults() {}

    static Set<Long> nobody(PausedRows paused) {
        return Set.of();
    }

    static int[] sorted(int[] rows) {
        Arrays.sort(rows);
        return rows;
    }

    static boolean noTie(RowsInOrder index, int place, int neighbour) {
        return false;
    }
}
