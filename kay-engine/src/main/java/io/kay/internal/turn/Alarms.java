package io.kay.internal.turn;

import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.AlarmDefinition;
import io.kay.internal.dispatch.AlarmRules;
import io.kay.internal.memory.AlarmIndex;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.row.AlarmClock;
import io.kay.internal.row.RowAccess;
import io.kay.internal.row.RowAlarm;
import io.kay.internal.timer.ClockEpoch;
import io.kay.internal.timer.PartitionTime;
import io.kay.message.Moment;

/**
 * Knows when the alarms of one partition are due, and restarts idle times. {@code AlarmPass} fires them.
 *
 * <p>The index leaves out paused instances, or their overdue alarms would cause ticks without end. Times are
 * microseconds since 1970. Owner only.
 */
public final class Alarms implements AlarmClock {
    /** Rows of a broadcast between two updates of the index. */
    public static final int BROADCAST_ROWS = 1024;

    /** Groups of loaded rows that are indexed between two turns. */
    private static final int INDEXED_AT_ONCE = 64;

    private final InstanceStore store;
    private final AlarmIndex index;
    private final AlarmRules rules;
    private final int count;
    private final PausedInstances paused;
    private final PartitionTime time;
    /**
     * Ids of instances with an alarm that the index does not cover yet. Updating it at once would put a call into the
     * loops of handlers, and the JIT would repeat all checks for each row.
     */
    private final long[] uncovered;
    private int uncoveredCount;
    /** Instances that were rolled back after the handler of an alarm threw. */
    private final ArrayDeque<Long> retries = new ArrayDeque<>();
    private final Set<Long> queued = new HashSet<>();
    private final List<AlarmDefinition> repeating;
    /** The epoch for which the repeating alarms were last pulled back. */
    private @Nullable ClockEpoch pulledBack;
    /** The wall time before which the running tick lets no instance expire; 0 if it has no grace period. */
    private long graceUntil;
    private final long idleDistance;

    Alarms(ActorTypeDefinition<?> type, InstanceStore store, PausedInstances paused, PartitionTime time) {
        this.store = store;
        this.index = store.alarms();
        this.paused = paused;
        this.rules = new AlarmRules(type, this);
        this.time = time;
        this.repeating = type.alarms().stream().filter(alarm -> alarm.period() > 0 && !alarm.idle()).toList();
        this.idleDistance = type.alarms()
                .stream()
                .filter(AlarmDefinition::idle)
                .mapToLong(alarm -> type.layout().distance(alarm.offset()))
                .findFirst()
                .orElse(-1);
        this.count = type.alarms().size();
        this.uncovered = new long[count * BROADCAST_ROWS];
        if (count > 0) {
            time.share();
        }
    }

    public AlarmRules rules() {
        return rules;
    }

    @Override
    public long now() {
        return time.micros();
    }

    @Override
    public long expiryLag() {
        return time.epoch().lagMicros();
    }

    @Override
    public long startOfDelay() {
        return (time.sharedNow() + 999) / 1000;
    }

    @Override
    public void dueEarlier(long id, long due) {
        if (uncoveredCount == uncovered.length) {
            updateIndex();
        }
        uncovered[uncoveredCount++] = id;
    }

    /** Covers the alarms that handlers have set. Called before each batch, so that {@link #dueEarlier} finds room. */
    public void updateIndex() {
        for (; uncoveredCount > 0; uncoveredCount--) {
            include(uncovered[uncoveredCount - 1]);
        }
    }

    /** Covers the alarms of an instance, if it lives. Needed after a panic: they count again, or were rolled back. */
    public void include(long id) {
        int row = store.find(id);
        if (row != InstanceStore.NONE) {
            index.include(row);
        }
    }

    /**
     * When the next tick is needed; {@link RowAlarm#NEVER} if none is. None is until all loaded rows are indexed: it
     * would have to read them while messages wait behind it.
     */
    public long nextDue() {
        updateIndex();
        return index.bound() == AlarmIndex.UNKNOWN ? RowAlarm.NEVER : index.bound();
    }

    /** Makes the bound of the group that begins with a row exact. */
    public void reindex(int first) {
        long bound = RowAlarm.NEVER;
        for (int row = first, end = end(first); row < end; row++) {
            long due = index.earliest(row);
            if (due < bound && !isPaused(row)) {
                bound = due;
            }
        }
        index.replace(first, bound);
    }

    /** The row after the last of the group that begins with a row. */
    public int end(int first) {
        return Math.min(first + AlarmIndex.ROWS, store.count());
    }

    public boolean isPaused(int row) {
        return paused.reason(store.id(row)) != null || (!queued.isEmpty() && queued.contains(store.id(row)));
    }

    /** An alarm of an instance waits for its lock, or is a transaction. Ticks pass it over as if it were paused. */
    public void queue(long id) {
        queued.add(id);
    }

    public void dequeue(long id) {
        queued.remove(id);
        include(id);
    }

    /** Begins a part of a tick: catches up with the jumps of the clock. */
    public void followClock() {
        ClockEpoch epoch = time.epoch();
        index.expiryLag(epoch.lagMicros(), store.count());
        if (epoch != pulledBack && epoch.followsJumpBack()) {
            repeating.forEach(alarm -> pullBack(alarm, epoch));
            pulledBack = epoch;
        }
    }

    private void pullBack(AlarmDefinition alarm, ClockEpoch epoch) {
        long distance = store.layout().distance(alarm.offset());
        for (int row = 0; row < store.count(); row++) {
            long due = store.chunk(row).get(RowAccess.LONG, store.offset(row) + distance);
            long earlier = epoch.pulledBackAlarm(due, alarm.period(), now());
            if (earlier != due) {
                store.settle();
                store.touch(row);
                store.chunk(row).set(RowAccess.LONG, store.offset(row) + distance, earlier);
                index.lower(row, earlier);
            }
        }
    }

    // Panics

    /** Has the overdue alarm of an instance that was rolled back fire before the next user message. */
    public void retry(long id) {
        retries.add(id);
    }

    /** The alarm that the subject of a panic names; {@link AlarmRules#NONE} if this build has no such alarm. */
    public int named(String subject) {
        return IntStream.range(0, count)
                .filter(alarm -> rules.subject(alarm).equals(subject))
                .findFirst()
                .orElse(AlarmRules.NONE);
    }

    /** Whether the subject of a panic is the alarm of idle expiry. */
    public boolean isIdle(String subject) {
        return rules.expires() && rules.isIdle(named(subject));
    }

    public List<Long> retries() {
        return retries.isEmpty() ? List.of() : List.copyOf(retries);
    }

    public boolean hasRetries() {
        return !retries.isEmpty();
    }

    public long nextRetry() {
        return retries.remove();
    }

    // Idle expiry

    /** The instance in a touched row is about to handle its birth, or a message or question to it alone. */
    public void renew(int row) {
        updateIndex();
        if (rules.expires()) {
            rules.renew(store.chunk(row), store.offset(row), time.expiryMicros());
        }
    }

    /** As {@link #renew(int)}, for a range of an array of rows. */
    public void renew(int[] rows, int from, int to) {
        updateIndex();
        for (int i = from; rules.expires() && i < to; i++) {
            rules.renew(store.chunk(rows[i]), store.offset(rows[i]), time.expiryMicros());
        }
    }

    public void graceUntil(long wallTime) {
        graceUntil = wallTime;
    }

    /** Moves the passed idle deadline in a touched row to the end of the grace period. Returns whether there is one. */
    public boolean postponeExpiry(int row) {
        if (graceUntil != 0) {
            store.chunk(row).set(RowAccess.LONG, store.offset(row) + idleDistance, graceUntil - expiryLag());
        }
        return graceUntil != 0;
    }

    /**
     * Restarts the idle time of an instance, if it lives: nobody could reach it during its panic.
     *
     * @param resolved the journal's moment of the resolution, which may overtake the time of the partition
     */
    public void renewAfterPanic(long id, Moment resolved) {
        int row = store.find(id);
        if (row != InstanceStore.NONE && rules.expires()) {
            store.settle();
            store.touch(row);
            rules.renew(store.chunk(row), store.offset(row), time.expiryMicrosAt(resolved));
        }
    }

    // Starting

    /** Starts the idle time of converted instances that had none. Before the first turn. */
    public void converted(long wallTime) {
        long now = wallTime - time.resumedEpoch().lagMicros();
        for (int row = 0; rules.expires() && row < store.count(); row++) {
            if (rules.lacksDeadline(store.chunk(row), store.offset(row))) {
                store.touch(row);
                rules.renew(store.chunk(row), store.offset(row), now);
            }
        }
    }

    /** Indexes some rows after a start or a jump of the clock, before or between turns. Returns whether more remain. */
    public boolean indexLoaded() {
        index.expiryLag(expiryLag(), store.count());
        for (int left = INDEXED_AT_ONCE; index.bound() == AlarmIndex.UNKNOWN; left--) {
            if (left == 0) {
                return true;
            }
            reindex(index.next(0, AlarmIndex.UNKNOWN));
        }
        return false;
    }
}
