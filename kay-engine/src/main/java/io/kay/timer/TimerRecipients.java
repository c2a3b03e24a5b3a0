package io.kay.timer;

import java.util.Arrays;
import java.util.BitSet;

import io.kay.Id;
import io.kay.store.InstanceStore;

/**
 * The instances of one partition to whose id a timer will send once. Nothing leads from an instance to its timers, so
 * the first question of a tick looks at all of them, and later ones at those that were set since. Owner only.
 */
public final class TimerRecipients {

    private final PartitionTimers timers;
    private final InstanceStore store;
    private final int partitionBits;
    /** By slot within the partition, as rows move when instances die. */
    private final BitSet slots = new BitSet(0);
    /** By table: the highest number that has been looked at. */
    private final long[] seen;

    public TimerRecipients(PartitionTimers timers, InstanceStore store) {
        this.timers = timers;
        this.store = store;
        this.partitionBits = Integer.numberOfTrailingZeros(timers.mailbox.type().mailboxes().size());
        this.seen = new long[timers.tables.length];
    }

    /** Whether such a timer is set for a live instance, or has been since {@link #forget}. */
    public boolean contains(long id) {
        if (!timers.isUsed()) {
            return false;
        }
        synchronized (timers) {
            for (int table = 0; table < seen.length; table++) {
                TimerTable from = timers.tables[table];
                if (from.lastNumber() > seen[table]) {
                    add(from, seen[table] + 1);
                    seen[table] = from.lastNumber();
                }
            }
        }
        return slots.get(Id.slot(id) >>> partitionBits);
    }

    private void add(TimerTable table, long firstNumber) {
        TimerRows rows = table.rows;
        for (int row = table.ceiling(firstNumber); row < rows.count(); row = table.after(row)) {
            long to = rows.to(row);
            if (!rows.isFree(row) && rows.repeat(row) == Repeat.ONCE && Id.version(to) != 0
                    && store.find(to) != InstanceStore.NONE) {
                slots.set(Id.slot(to) >>> partitionBits);
            }
        }
    }

    /** A tick has ended. */
    public void forget() {
        slots.clear();
        Arrays.fill(seen, 0);
    }
}
