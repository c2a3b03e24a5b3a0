package io.kay.internal.timer;

import static io.kay.internal.timer.SystemTime.NEVER;
import static io.kay.internal.timer.TimerRows.FREE;
import static io.kay.internal.timer.TimerRows.GROUP;

import org.jspecify.annotations.Nullable;

import io.kay.internal.memory.ChunkStorage;

/**
 * Timers that follow one clock, outside the heap. Rows are appended in the order of their numbers, so a binary search
 * finds a timer. A {@link DueTree} has the earliest time of each group of rows. So timers fire exactly by their times,
 * and those with equal times in the order in which they were set.
 *
 * <p>A timer that ends leaves a free row. When half of the memory is free, compaction moves the other rows down, a few
 * at a time. Only {@link #compact} changes the row of a timer. One thread at a time.
 */
final class TimerTable {

    static final int NONE = -1;
    /** Fewer free words are not worth a compaction. */
    private static final int MIN_FREE_WORDS = 512;
    /** A table of this size stays in the caches. */
    private static final int CACHED_ROWS = 1024;

    final TimerRows rows;
    private final DueTree tree;
    private final NameIndex names;
    private final boolean named;
    private @Nullable DuePrefetch prefetch;
    private int live;
    private long liveWords;
    private int ending;
    private int repeating;
    private long shortestPeriod = NEVER;
    private long lastNumber;
    /** What {@link #first} returns, if it is known. */
    private int first = NONE;
    /** Compaction has read the rows below {@code read}. Those from {@code written} up to it have no valid number. */
    private int read;
    private int written;
    private int writtenBodies;

    TimerTable(ChunkStorage storage, boolean named) {
        this.rows = new TimerRows(storage);
        this.tree = new DueTree(storage);
        this.names = new NameIndex(storage, rows);
        this.named = named;
    }

    boolean isNamed() {
        return named;
    }

    /** Number of timers that will still fire. */
    int live() {
        return live;
    }

    /** How many of them are {@linkplain TimerRows#isEnding ending}. */
    int ending() {
        return ending;
    }

    long lastNumber() {
        return lastNumber;
    }

    void lastNumber(long number) {
        lastNumber = Math.max(lastNumber, number);
    }

    /** A lower bound of all periods. */
    long shortestPeriod() {
        return shortestPeriod;
    }

    long bytes() {
        return rows.bytes() + tree.bytes() + names.bytes();
    }

    /**
     * Makes room for {@link #add}, which then cannot fail.
     *
     * @throws OutOfMemoryError if there is none, even without the rows of timers that have ended
     */
    void reserve(TimerSpec spec) {
        try {
            allocate(spec);
        } catch (OutOfMemoryError e) {
            if (rows.words() - liveWords <= liveWords / 16) { // else each new timer could move all others
                throw e;
            }
            while (rows.words() > liveWords) {
                moveDown(rows.count());
            }
            allocate(spec);
        }
    }

    private void allocate(TimerSpec spec) {
        rows.reserve(spec);
        tree.ensure(rows.count() / GROUP + 1);
        if (spec.name() != null) {
            names.reserve(spec.name());
        }
    }

    /** Adds a timer that does not fire before it is {@linkplain #schedule scheduled}, and returns its row. */
    int add(TimerSpec spec, long number, long due) {
        assert number > lastNumber : "timers are in the order of their numbers";
        long before = rows.words();
        int row = rows.append(spec, number, ~due);
        lastNumber = number;
        live++;
        liveWords += rows.words() - before;
        if (spec.repeat() != Repeat.ONCE) {
            repeating++;
            shortestPeriod = Math.min(shortestPeriod, spec.interval());
        }
        if (named) {
            names.add(row);
        }
        return row;
    }

    void schedule(int row, long due) {
        assert due >= 0 : "a negative time marks a timer that is not started";
        long before = rows.due(row);
        rows.due(row, due);
        int next = row + 1;
        if (row == first && due > before && next % GROUP != 0 && next < rows.count() && rows.due(next) == before) {
            first = next; // common: the timers of one turn often have the same time
            return;
        }
        first = NONE;
        long earliest = tree.get(row / GROUP);
        if (due < earliest) {
            tree.set(row / GROUP, due);
        } else if (before == earliest) {
            refresh(row / GROUP);
        }
    }

    private void refresh(int group) {
        tree.set(group, rows.earliest(group));
    }

    void remove(int row) {
        if (rows.isEnding(row)) {
            ending--;
        } else if (named) {
            names.remove(row);
        }
        if (repeating > 0 && rows.repeat(row) != Repeat.ONCE && --repeating == 0) {
            shortestPeriod = NEVER;
        }
        live--;
        liveWords -= rows.clear(row);
        schedule(row, FREE);
    }

    /** Frees the name of a timer, and has it end with its next firing. */
    void endAfterFiring(int row) {
        if (!rows.isEnding(row)) {
            if (named) {
                names.remove(row);
            }
            rows.markEnding(row);
            ending++;
        }
    }

    long earliest() {
        return tree.earliest();
    }

    /** The row of the timer that fires next. There must be one. */
    int first() {
        if (first == NONE) {
            int group = tree.first();
            first = group * GROUP + Integer.numberOfTrailingZeros(rows.dueInGroup(group, earliest()));
        }
        return first;
    }

    /** As {@link #first}, for a timer that is due and about to fire. */
    int firstToFire(long now) {
        if (rows.count() > CACHED_ROWS) {
            if (prefetch == null) {
                prefetch = new DuePrefetch();
            }
            prefetch.beforeFiring(tree, rows, now);
        }
        return first();
    }

    int find(String name, int hash) {
        return names.find(name, hash);
    }

    int find(long number) {
        int row = ceiling(number);
        return has(row, number) ? row : NONE;
    }

    boolean has(int row, long number) {
        return row < rows.count() && rows.number(row) == number && !rows.isFree(row);
    }

    /** The first row with this number or a higher one, which may be free; the count of rows if there is none. */
    int ceiling(long number) {
        boolean moved = written > 0 && rows.number(written - 1) >= number;
        int low = moved ? 0 : read;
        int high = moved ? written : rows.count();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (rows.number(middle) < number) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** The next row with a valid number. */
    int after(int row) {
        return row + 1 == written ? read : row + 1;
    }

    boolean needsCompaction() {
        return read > 0 || rows.words() - liveWords >= Math.max(MIN_FREE_WORDS, liveWords);
    }

    /** Continues the compaction by a number of rows, if one is needed. */
    void compact(int atMost) {
        if (needsCompaction()) {
            moveDown(atMost);
        }
    }

    private void moveDown(int atMost) {
        first = NONE;
        if (live == 0) {
            truncate(0, 0);
            return;
        }
        int firstRead = read;
        int firstWritten = written;
        for (int end = Math.min(rows.count(), read + atMost); read < end; read++) {
            if (!rows.isFree(read)) {
                writtenBodies = rows.move(read, written, writtenBodies);
                if (named && !rows.isEnding(written)) {
                    names.moved(read, written);
                }
                written++;
            }
        }
        if (written > firstWritten) {
            refresh(firstWritten, written);
            refresh(firstRead, read);
        }
        if (read == rows.count()) {
            truncate(written, writtenBodies);
        }
    }

    private void refresh(int fromRow, int toRow) {
        for (int group = fromRow / GROUP; group * GROUP < toRow; group++) {
            refresh(group);
        }
    }

    private void truncate(int count, int bodyWords) {
        rows.truncate(count, bodyWords);
        tree.trim(Math.ceilDiv(count, GROUP));
        names.trim();
        read = 0;
        written = 0;
        writtenBodies = 0;
    }
}
