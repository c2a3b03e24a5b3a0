package io.kay.internal.timer;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

import io.kay.Id;
import io.kay.internal.memory.InstanceStore;

/**
 * Ends the timers of one partition whose recipients have died. Nothing leads from an instance to its timers, so after
 * deaths a sweep looks at all of them, a few in each turn. Owner only.
 */
public final class OrphanSweep {

    private static final int ROWS_PER_TURN = 4096;
    /** A sweep begins at once if it costs no more than this for each death. */
    private static final int TIMERS_PER_DEATH = 16;
    private static final int TIMERS_PER_DEATH_IN_TESTS = 4096;
    /** Otherwise it waits so long for each timer, about a hundred times what it takes. */
    private static final long NANOS_PER_TIMER = 5_000;
    /** So many orphans of a table still become dead letters when they are due, which shows the mistake if it is one. */
    private static final int DEAD_LETTERS = 256;

    private final PartitionTimers timers;
    private final InstanceStore store;
    /** The deaths before the last sweep began, and those when it was last put off. */
    private long swept;
    private long seen;
    private boolean planned;
    /** The numbers of the orphans that wait to become dead letters. Some may have fired. */
    private final Set<Long> spared = new LinkedHashSet<>();
    /** Where the sweep continues; beyond the tables if none is under way. */
    private int table = Integer.MAX_VALUE;
    private long number;

    public OrphanSweep(PartitionTimers timers, InstanceStore store) {
        this.timers = timers;
        this.store = store;
    }

    /** Does the work of one turn. Returns whether more remains to be done. */
    public boolean step() {
        if (!isUnderWay() && store.deaths() != seen) {
            consider();
        }
        if (isUnderWay()) {
            sweep();
        }
        return isUnderWay() || store.deaths() != seen;
    }

    /** Sweeps restored timers, as the earlier process may have ended before its sweep. Before the first turn. */
    public void restored() {
        if (timers.isUsed()) {
            begin();
            while (isUnderWay()) {
                sweep();
            }
        }
    }

    /** Whether orphans may wait to become dead letters. Also at a cut. */
    public boolean hasSpared() {
        return !spared.isEmpty();
    }

    /** Ends those orphans, and returns their messages, each with its envelope. */
    public List<byte[]> takeSpared() {
        List<byte[]> letters = new ArrayList<>();
        if (!timers.system.lifeCycle.accepting()) { // the last snapshot has them, so the next run reports them
            return letters;
        }
        synchronized (timers) {
            for (long orphan : spared) {
                int row = timers.table(orphan).find(orphan);
                if (row != TimerTable.NONE) {
                    letters.add(timers.table(orphan).rows.spec(row).letter());
                    timers.cancel(orphan);
                }
            }
        }
        spared.clear();
        return letters;
    }

    private boolean isUnderWay() {
        return table <= PartitionTimers.NAMED;
    }

    private void consider() {
        seen = store.deaths();
        long count = timers.count(true);
        boolean virtual = timers.system.ticks().time().source().isVirtual();
        if (count == 0) {
            swept = seen;
        } else if ((seen - swept) * (virtual ? TIMERS_PER_DEATH_IN_TESTS : TIMERS_PER_DEATH) >= count) {
            begin();
        } else if (!planned) {
            planned = true;
            timers.system.after(Duration.ofNanos(count * NANOS_PER_TIMER),
                    () -> timers.mailbox.executeSoon(this::beginAsPlanned, _ -> {
                    }));
        }
    }

    private void beginAsPlanned() {
        planned = false;
        if (!isUnderWay() && seen != swept) {
            begin();
        }
    }

    private void begin() {
        swept = seen;
        table = 0;
        number = 0;
    }

    private void sweep() {
        synchronized (timers) {
            int left = ROWS_PER_TURN;
            for (; isUnderWay() && left > 0; left--) {
                TimerTable from = timers.tables[table];
                int row = from.ceiling(number);
                for (; row < from.rows.count() && left > 0; row = from.after(row), left--) {
                    endIfOrphan(from, row);
                }
                number = row < from.rows.count() ? from.rows.number(row) : 0;
                table += number == 0 ? 1 : 0;
            }
            timers.announce();
        }
    }

    private void endIfOrphan(TimerTable from, int row) {
        long to = from.rows.to(row);
        if (from.rows.isFree(row) || Id.version(to) == 0
                || !timers.mailbox.equals(timers.system.registry.mailboxOf(to))
                || store.find(to) != InstanceStore.NONE || store.unborn(to)) {
            return;
        }
        if (from.rows.isEnding(row) || from.ending() < DEAD_LETTERS) {
            from.endAfterFiring(row);
            if (spared.add(from.rows.number(row)) && spared.size() > DEAD_LETTERS * (StoredTable.TABLES + 1)) {
                spared.removeIf(orphan -> timers.table(orphan).find(orphan) == TimerTable.NONE);
            }
        } else {
            from.remove(row);
        }
    }
}
