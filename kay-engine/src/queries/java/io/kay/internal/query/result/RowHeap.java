package io.kay.internal.query.result;

import io.kay.internal.query.heap.HeapSize;

/**
 * A binary heap of the numbers of rows of a {@link ResultTable}, with the last in their order at its top. It keeps the
 * rank of each row's first key, so only ties need a look at the table. One thread at a time.
 */
final class RowHeap {

    private final ResultTable table;
    private final int[] rows;
    private final long[] ranks;
    private int size;

    RowHeap(ResultTable table, int capacity) {
        this.table = table;
        this.rows = new int[capacity];
        this.ranks = new long[capacity];
    }

    static long bytes(int capacity) {
        return HeapSize.ints(capacity) + HeapSize.longs(capacity);
    }

    int size() {
        return size;
    }

    int last() {
        return rows[0];
    }

    long lastRank() {
        return ranks[0];
    }

    /** All its rows, once it is full. It is not used again. */
    int[] rows() {
        return rows;
    }

    void add(int row) {
        long rank = table.rank(row, 0);
        int place = size++;
        while (place > 0 && follows(row, rank, (place - 1) / 2)) {
            move((place - 1) / 2, place);
            place = (place - 1) / 2;
        }
        rows[place] = row;
        ranks[place] = rank;
    }

    /** Puts a row in the place of the last one, unless it follows that. Returns the one of them that is left out. */
    int offer(int row) {
        long rank = table.rank(row, 0);
        if (follows(row, rank, 0)) {
            return row;
        }
        int displaced = rows[0];
        int place = 0;
        for (int child = 1; child < size; child = 2 * place + 1) {
            if (child + 1 < size && follows(rows[child + 1], ranks[child + 1], child)) {
                child++;
            }
            if (follows(row, rank, child)) {
                break;
            }
            move(child, place);
            place = child;
        }
        rows[place] = row;
        ranks[place] = rank;
        return displaced;
    }

    private boolean follows(int row, long rank, int place) {
        return rank != ranks[place] ? rank > ranks[place] : table.compare(row, rows[place], 0, table.keys()) > 0;
    }

    private void move(int from, int to) {
        rows[to] = rows[from];
        ranks[to] = ranks[from];
    }
}
