package io.kay.internal.query.pass;

import java.util.Arrays;
import java.util.Set;

import io.kay.internal.memory.RowsInOrder;
import io.kay.internal.transaction.EarlierRows;

/** What {@code PlantedIndexFaultsTest} has a query call instead of its own methods. */
public final class LookupFaults {

    private LookupFaults() {}

    static Set<Long> nobody(PausedRows paused) {
        return Set.of();
    }

    /** The reader also asks for these ids, which the fault leaves alone. */
    static Set<Long> nobody(EarlierRows earlier) {
        return earlier.ids();
    }

    public static int[] sorted(int[] rows) {
        Arrays.sort(rows);
        return rows;
    }

    public static boolean noTie(RowsInOrder index, int place, int neighbour) {
        return false;
    }
}
