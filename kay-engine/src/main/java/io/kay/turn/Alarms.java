package io.kay.turn;

import io.kay.Fate;
import io.kay.dispatch.AlarmRules;
import io.kay.state.AlarmClock;
import io.kay.state.RowAlarm;
import io.kay.store.AlarmIndex;
import io.kay.store.InstanceStore;
import io.kay.timer.PartitionTime;
import java.util.ArrayDeque;

/**
 * Fires the alarms of one partition. A tick goes up the rows in slices, and stays in the inbox until it has passed the
 * last. Only the rows say what is due, and firing changes them; so a tick that a snapshot contains simply begins again.
 *
 * <p>The index leaves out paused instances, or their overdue alarms would cause ticks without end. Times are
 * microseconds since 1970. Owner only.
 */
public final class Alarms implements AlarmClock {
    /** Rows of a broadcast between two updates of the index. */
    static final int BROADCAST_ROWS = 1024;

    /** Groups of loaded rows that are indexed between two turns. */
    private static final int INDEXED_AT_ONCE = 64;

    private final TurnState turn;
    private final InstanceStore store;
    private final AlarmIndex index;
    private final AlarmRules rules;
    private final PanicRecorder panics;
    private final PartitionTime time;
    /**
     * Ids of instances with an alarm that the index does not cover yet. Updating it at once would put a call into the
     * loops of handlers, and the JIT would repeat all checks for each row.
     */
    private final long[] uncovered;
    private int uncoveredCount;
    /** Instances that were rolled back after the handler of an alarm threw. */
    private final ArrayDeque<Long> retries = new ArrayDeque<>();
    /** The row that the unfinished tick has reached. */
    private int cursor;
    /** The instance and the alarm of the current or last handler call. */
    private long firing;
    private int firingAlarm;
    /** A bit for each alarm of that instance that the unfinished tick has fired. */
    private long fired;

    Alarms(TurnState turn, PanicRecorder panics) {
        this.turn = turn;
        this.store = turn.store();
        this.index = store.alarms();
        this.panics = panics;
        this.rules = new AlarmRules(turn.type().definition(), this);
        this.time = turn.time();
        int alarms = turn.type().definition().alarms().size();
        this.uncovered = new long[alarms * BROADCAST_ROWS];
        if (alarms > 0) {
            time.share();
        }
    }

    @Override
    public long now() {
        return time.micros();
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
    void updateIndex() {
        for (; uncoveredCount > 0; uncoveredCount--) {
            include(uncovered[uncoveredCount - 1]);
        }
    }

    /** Covers the alarms of an instance, if it lives. Needed after a panic: they count again, or were rolled back. */
    void include(long id) {
        int row = store.find(id);
        if (row != InstanceStore.NONE) {
            index.include(row);
        }
    }

    /**
     * When the next tick is needed; {@link RowAlarm#NEVER} if none is. None is until all loaded rows are indexed: it
     * would have to read them while messages wait behind it.
     */
    long nextDue() {
        updateIndex();
        return index.bound() == AlarmIndex.UNKNOWN ? RowAlarm.NEVER : index.bound();
    }

    /** Handles a slice of a tick. Returns whether the tick is finished. */
    boolean fire(long tick) {
        updateIndex();
        boolean finished = index.bound() > tick || slice(tick);
        if (finished) {
            cursor = 0;
            fired = 0;
        }
        return finished;
    }

    private boolean slice(long tick) {
        for (int steps = 0;; steps++) {
            int from = index.next(cursor, tick);
            if (from == AlarmIndex.NONE) {
                return true;
            }
            if (steps == MessageBatch.MAX || (steps > 0 && mustYield())) {
                return false;
            }
            step(from, tick);
        }
    }

    private boolean mustYield() {
        return turn.isPaused() || turn.hasTasks() || turn.runner().safepoint().isWanted();
    }

    /**
     * Fires the next due alarm of a group, or leaves the group. The cursor stays on a row that fired: it may have
     * another alarm, or hold another instance after a death.
     */
    private void step(int from, long tick) {
        int first = from - from % AlarmIndex.ROWS;
        for (int row = from, end = end(first); row < end; row++) {
            if (index.earliest(row) <= tick && !isPaused(row)) {
                long done = store.id(row) == firing ? fired : 0;
                int alarm = rules.firstDue(store.chunk(row), store.offset(row), tick, done);
                if (alarm != AlarmRules.NONE) {
                    cursor = row;
                    fired = done | (1L << alarm);
                    call(row, alarm);
                    return;
                }
            }
        }
        reindex(first);
        cursor = first + AlarmIndex.ROWS;
    }

    private void call(int row, int alarm) {
        firing = store.id(row);
        firingAlarm = alarm;
        store.touch(row);
        boolean died;
        try {
            if (turn.requests().tables().isAlarm(alarm)) {
                turn.requests().tables().compact(row);
                return;
            }
            died = rules.fire(alarm, store.chunk(row), store.offset(row), turn.dispatcher(), turn.world()) == Fate.DIE;
        } catch (Throwable thrown) { // any of them: JVM errors are panics too
            var _ = panics.panicOnAlarm(thrown, firing, rules.subject(alarm));
            return;
        }
        turn.counters().handled++;
        if (turn.watches().contains(firing)) {
            turn.watches().handled(row, rules.subject(alarm), died);
        }
        if (died) {
            store.remove(row);
        }
    }

    private void reindex(int first) {
        long bound = RowAlarm.NEVER;
        for (int row = first, end = end(first); row < end; row++) {
            long due = index.earliest(row);
            if (due < bound && !isPaused(row)) {
                bound = due;
            }
        }
        index.replace(first, bound);
    }

    private int end(int first) {
        return Math.min(first + AlarmIndex.ROWS, store.count());
    }

    private boolean isPaused(int row) {
        return turn.paused().reason(store.id(row)) != null;
    }

    /** Ends the running handler as if it had done nothing: its thread never returns. */
    void cutShort() {
        int row = store.find(firing);
        turn.undo(row);
        rules.advance(firingAlarm, store.chunk(row), store.offset(row), turn.dispatcher());
    }

    // Panics

    /** Has the overdue alarm of an instance that was rolled back fire before the next user message. */
    public void retry(long id) {
        retries.add(id);
    }

    /** Begins the user messages of a turn. */
    void fireRetries() {
        while (!retries.isEmpty() && !turn.isPaused()) {
            int row = store.find(retries.remove());
            int alarm = row == InstanceStore.NONE || isPaused(row) ? AlarmRules.NONE
                    : rules.firstDue(store.chunk(row), store.offset(row), now(), 0);
            if (alarm != AlarmRules.NONE) {
                fired = 0;
                call(row, alarm);
            }
        }
    }

    // Idle expiry

    /** The instance in a touched row is about to handle its birth, or a message or question to it alone. */
    void renew(int row) {
        updateIndex();
        if (rules.expires()) {
            rules.renew(store.chunk(row), store.offset(row), now());
        }
    }

    /** As {@link #renew(int)}, for a range of an array of rows. */
    void renew(int[] rows, int from, int to) {
        updateIndex();
        for (int i = from; rules.expires() && i < to; i++) {
            rules.renew(store.chunk(rows[i]), store.offset(rows[i]), now());
        }
    }

    // Starting

    /** Starts the idle time of converted instances that had none. Before the first turn. */
    public void converted(long now) {
        for (int row = 0; rules.expires() && row < store.count(); row++) {
            if (rules.lacksDeadline(store.chunk(row), store.offset(row))) {
                store.touch(row);
                rules.renew(store.chunk(row), store.offset(row), now);
            }
        }
    }

    /** Indexes some of the rows that a snapshot brought, before or between turns. Returns whether more remain. */
    public boolean indexLoaded() {
        for (int left = INDEXED_AT_ONCE; index.bound() == AlarmIndex.UNKNOWN; left--) {
            if (left == 0) {
                return true;
            }
            reindex(index.next(0, AlarmIndex.UNKNOWN));
        }
        return false;
    }
}
