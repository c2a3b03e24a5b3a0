package io.kay.internal.timer;

import java.util.HashMap;
import java.util.Map;

import io.kay.Id;
import io.kay.internal.sample.DueCounts;

/** Counts the timers of a system by due time, on the caller's thread. A timer that is set throughout counts once. */
public final class TimerCensus {

    /** The owner of a partition may wait for the lock meanwhile. */
    private static final int ROWS_PER_LOCK = 1024;
    private static final long DONE = -1;

    private final Map<Group, DueCounts> groups = new HashMap<>();

    /** The timers with one message class to the type or trait with a number. */
    public record Group(int type, short tag) {}

    private TimerCensus() {}

    /** Throws an {@link io.kay.ActorSystemStoppedException} if the system has stopped. */
    public static Map<Group, DueCounts> of(Timers timers) {
        return timers.system.lifeCycle.whileRunning(() -> new TimerCensus().count(timers));
    }

    private Map<Group, DueCounts> count(Timers timers) {
        SystemTime time = timers.ticks().time();
        for (PartitionTimers partition : timers.homes.partitions) {
            for (TimerTable table : partition.tables) {
                long end;
                synchronized (partition) {
                    end = table.lastNumber();
                }
                long number = 0;
                while (number != DONE && number <= end) {
                    long now = table.isNamed() ? time.now() : time.uptime();
                    synchronized (partition) {
                        number = countSome(table, number, now);
                    }
                }
            }
        }
        return groups;
    }

    /** Returns the number to continue with: rows move while the lock is free, but keep their order. */
    private long countSome(TimerTable table, long from, long now) {
        TimerRows rows = table.rows;
        int row = table.ceiling(from);
        for (int seen = 0; seen < ROWS_PER_LOCK && row < rows.count(); seen++, row = table.after(row)) {
            if (!rows.isFree(row) && !rows.isEnding(row)) {
                groups.computeIfAbsent(new Group(Id.type(rows.to(row)), rows.tag(row)), _ -> new DueCounts())
                        .add(Math.ceilDiv(rows.deadline(row) - now, 1000));
            }
        }
        return row < rows.count() ? rows.number(row) : DONE;
    }
}
