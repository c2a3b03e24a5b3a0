package io.kay.internal.timer;

import java.util.Arrays;
import java.util.BitSet;

import io.kay.Id;
import io.kay.internal.memory.InstanceStore;

/**
 * The instances of one partition to whose id a timer will send once. Nothing leads from an instance to its timers, so
 * a tick looks at all of them, a few at a time, and each question at those that were set since. Owner only.
 */
public final class TimerRecipients {

    private static final int ROWS_AT_ONCE = 4096;

    private final PartitionTimers timers;
    private final InstanceStore store;
    private final int partitionBits;
    /** By slot within the partition, as rows move when instances die. */
    private final BitSet slots = new BitSet(0);
    /** By table: the highest number that has been looked at. */
    private final long[] seen;
    /** Where reading in advance ends, or a thread that sets timers could prolong it for ever; 0 before it begins. */
    private long firstNew;
    private boolean read;

    public TimerRecipients(PartitionTimers timers, InstanceStore store) {
        this.timers = timers;
        this.store = store;
        this.partitionBits = Integer.numberOfTrailingZeros(timers.mailbox.type().mailboxes().size());
        this.seen = new long[timers.tables.length];
    }

    /** Whether the timers that were there at the first {@link #readSome} of this tick have been looked at. */
    public boolean isRead() {
        return read || !timers.isUsed();
    }

    /** Looks at some timers in advance, so that {@link #contains} is short. Returns the number of their rows. */
    public int readSome() {
        synchronized (timers) {
            if (firstNew == 0) {
                firstNew = timers.nextNumber(PartitionTimers.UNNAMED);
            }
            int rows = readBelow(firstNew, ROWS_AT_ONCE);
            read = rows < ROWS_AT_ONCE;
            return rows;
        }
    }

    /** Whether such a timer is set for a live instance, or has been since {@link #forget}. */
    public boolean contains(long id) {
        if (!timers.isUsed()) {
            return false;
        }
        synchronized (timers) {
            var _ = readBelow(Long.MAX_VALUE, Integer.MAX_VALUE);
        }
        return slots.get(Id.slot(id) >>> partitionBits);
    }

    /** Looks at a limited number of rows whose timers have numbers below one, and returns how many they were. */
    private int readBelow(long end, int atMost) {
        int count = 0;
        for (int table = 0; table < seen.length && count < atMost; table++) {
            TimerTable from = timers.tables[table];
            TimerRows rows = from.rows;
            long last = Math.min(from.lastNumber(), end - 1);
            int row = last > seen[table] ? from.ceiling(seen[table] + 1) : rows.count();
            for (; row < rows.count() && rows.number(row) <= last && count < atMost; row = from.after(row), count++) {
                add(rows, row);
            }
            seen[table] = Math.max(seen[table], row < rows.count() ? Math.min(last, rows.number(row) - 1) : last);
        }
        return count;
    }

    private void add(TimerRows rows, int row) {
        long to = rows.to(row);
        if (!rows.isFree(row) && rows.repeat(row) == Repeat.ONCE && Id.version(to) != 0
                && store.find(to) != InstanceStore.NONE) {
            slots.set(Id.slot(to) >>> partitionBits);
        }
    }

    /** A tick has ended. */
    public void forget() {
        slots.clear();
        Arrays.fill(seen, 0);
        firstNew = 0;
        read = false;
    }
}
