package io.kay.internal.timer;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.NamedTimer.Pending;
import io.kay.internal.route.KeySuffix;
import io.kay.internal.route.KeyedRecipient;
import io.kay.internal.route.Mailbox;
import io.kay.internal.row.KeyFormat;

/** Finds the timers to one id or key in a partition, on the caller's thread. For one search. */
public final class TimerSearch {

    /** The owner of the partition may wait for the lock meanwhile. */
    private static final int ROWS_PER_LOCK = 1024;
    private static final int MAX_ROWS = 1_000_000;
    private static final long DONE = -1;

    private final Timers timers;
    private final long id;
    private final byte @Nullable [] key;
    private final int limit;
    private final List<Pending> next = new ArrayList<>();
    private long total;
    private int examined;

    /**
     * Prepares a search.
     *
     * @param key as in {@link KeyFormat}; null if there is none
     * @param limit how many timers to keep
     */
    public TimerSearch(Timers timers, long id, byte @Nullable [] key, int limit) {
        this.timers = timers;
        this.id = id;
        this.key = key;
        this.limit = limit;
    }

    /** Returns whether it has examined all. Throws an {@link io.kay.ActorSystemStoppedException} after the stop. */
    public boolean run(Mailbox mailbox) {
        PartitionTimers partition = timers.of(mailbox);
        int slot = key == null ? -1 : Id.slot(mailbox.type().keyedIn(0, KeyFormat.hash(key)));
        return timers.system.lifeCycle.whileRunning(() -> {
            for (TimerTable table : partition.tables) {
                for (long number = 0; number != DONE;) {
                    if (examined >= MAX_ROWS) {
                        return false;
                    }
                    synchronized (partition) {
                        number = searchSome(table, number, mailbox.type().number(), slot);
                    }
                }
            }
            return true;
        });
    }

    /** Returns the number to continue with: rows move while the lock is free, but keep their order. */
    private long searchSome(TimerTable table, long from, int type, int keySlot) {
        TimerRows rows = table.rows;
        int row = table.ceiling(from);
        for (int seen = 0; seen < ROWS_PER_LOCK && row < rows.count(); seen++, row = table.after(row)) {
            examined++;
            if (!rows.isFree(row) && !rows.isEnding(row)) {
                long to = rows.to(row);
                if (KeySuffix.isNamedBy(to)
                        ? Id.type(to) == type && Id.slot(KeyedRecipient.unmarked(to)) == keySlot && hasKey(rows, row)
                        : to == id) {
                    add(TimerByName.describe(StoredTimer.at(rows, row), timers.system));
                }
            }
        }
        return row < rows.count() ? rows.number(row) : DONE;
    }

    private boolean hasKey(TimerRows rows, int row) {
        byte[] payload = rows.spec(row).payload();
        MemorySegment bytes = MemorySegment.ofArray(payload);
        return KeySuffix.isAt(bytes, 0, payload.length) && Arrays.equals(KeySuffix.key(bytes, payload.length), key);
    }

    private void add(Pending timer) {
        total++;
        next.add(timer);
        next.sort(Comparator.comparing(Pending::due));
        if (next.size() > limit) {
            next.removeLast();
        }
    }

    /** How many it has found. */
    public long total() {
        return total;
    }

    /** Those that are due first. */
    public List<Pending> next() {
        return List.copyOf(next);
    }
}
