package io.kay.internal.turn.run;

import org.jspecify.annotations.Nullable;

import io.kay.Fate;
import io.kay.internal.dispatch.AlarmRules;
import io.kay.internal.memory.AlarmIndex;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.turn.Alarms;
import io.kay.internal.turn.Job;
import io.kay.internal.turn.MessageBatch;
import io.kay.internal.turn.Suspended;
import io.kay.internal.turn.TurnState;
import io.kay.internal.turn.failure.FailedCalls;
import io.kay.internal.turn.request.OwedAnswers;
import io.kay.internal.turn.request.RequestTables;

/**
 * Fires the alarms of one partition. A tick goes up the rows in slices, and stays in the inbox until it has passed the
 * last. Only the rows say what is due, and firing changes them; so a tick that a snapshot contains simply begins again.
 * Owner only.
 */
final class AlarmPass {
    private final TurnState turn;
    private final InstanceStore store;
    private final Alarms alarms;
    private final AlarmIndex index;
    private final AlarmRules rules;
    private final FailedCalls failures;
    private final RequestTables requests;
    private final IdleExpiry idle;
    private final OwedAnswers owed;
    /** The row that the unfinished tick has reached. */
    private int cursor;
    /** The instance and the alarm of the current or last handler call. */
    private long firing;
    private int firingAlarm;
    /** A bit for each alarm of that instance that the unfinished tick has fired. */
    private long fired;

    AlarmPass(TurnState turn, FailedCalls failures, IdleExpiry idle, OwedAnswers owed) {
        this.turn = turn;
        this.store = turn.store();
        this.alarms = turn.alarms();
        this.index = store.alarms();
        this.rules = alarms.rules();
        this.failures = failures;
        this.requests = new RequestTables(turn);
        this.idle = idle;
        this.owed = owed;
    }

    /** Handles a slice of a tick. Returns whether the tick is finished. */
    boolean fire(long tick) {
        alarms.updateIndex();
        boolean revoked = turn.time().isRevoked(tick * 1000);
        alarms.followClock();
        boolean finished = revoked || index.bound() > tick || slice(tick);
        if (finished) {
            cursor = 0;
            fired = 0;
            idle.done();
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
        return turn.isPaused() || turn.hasTasks() || turn.isSpent() || turn.runner().safepoint().isWanted();
    }

    /**
     * Fires the next due alarm of a group, or leaves the group. The cursor stays on a row that fired: it may have
     * another alarm, or hold another instance after a death.
     */
    private void step(int from, long tick) {
        int first = from - from % AlarmIndex.ROWS;
        for (int row = from, end = alarms.end(first); row < end; row++) {
            if (index.earliest(row) <= tick && !alarms.isPaused(row)) {
                long done = store.id(row) == firing ? fired : 0;
                int alarm = rules.firstDue(store.chunk(row), store.offset(row), tick, done);
                if (alarm != AlarmRules.NONE) {
                    cursor = row;
                    if (rules.isIdle(alarm) && !idle.prepare(row)) {
                        return;
                    }
                    fired = done | (1L << alarm);
                    callOrQueue(row, alarm);
                    return;
                }
            }
        }
        alarms.reindex(first);
        cursor = first + AlarmIndex.ROWS;
    }

    private void callOrQueue(int row, int alarm) {
        if (turn.isLocked(row)) {
            turn.locks().queue(row, new QueuedAlarm(store.id(row)));
        } else {
            call(row, alarm);
        }
    }

    /** An alarm that waits for a lock, or whose handler calls. It is not stored, as its row still says that it is due. */
    private final class QueuedAlarm implements Job {

        private final long id;

        QueuedAlarm(long id) {
            this.id = id;
            alarms.queue(id);
        }

        @Override
        public void run() {
            int row = store.find(id);
            turn.time().expire();
            int alarm = row == InstanceStore.NONE || turn.paused().reason(id) != null ? AlarmRules.NONE
                    : rules.firstDue(store.chunk(row), store.offset(row), alarms.now(), 0);
            if (alarm != AlarmRules.NONE) {
                turn.watermark().raise();
                fired = 0;
                call(row, alarm);
                idle.done();
            }
        }

        @Override
        public void end() {
            alarms.dequeue(id);
        }
    }

    private void call(int row, int alarm) {
        firing = store.id(row);
        firingAlarm = alarm;
        store.settle();
        store.touch(row);
        boolean died;
        try {
            if (requests.isAlarm(alarm)) {
                owed.refuseForgotten(row);
                requests.compact(row);
                return;
            }
            if (rules.isIdle(alarm) && idle.hasWork(row)) {
                alarms.renew(row);
                return;
            }
            if (rules.isIdle(alarm) && alarms.postponeExpiry(row)) {
                return;
            }
            turn.run().beginAlarm(row, alarm);
            died = rules.fire(alarm, store.chunk(row), store.offset(row), turn.dispatcher(), turn.world()) == Fate.DIE;
            turn.run().returned(row, died);
        } catch (Throwable caught) { // any of them: JVM errors are panics too
            Throwable thrown = turn.run().causeOf(caught);
            turn.run().threw(thrown, firing, () -> null);
            if (thrown instanceof Suspended) {
                turn.locks().suspend(firing, () -> new QueuedAlarm(firing));
            } else {
                failures.alarm(thrown, firing, alarm);
            }
            return;
        }
        turn.overtakeRetries(row);
        turn.run().keep(row, died);
        if (died && rules.isIdle(alarm)) {
            idle.expire(row);
        } else if (died) {
            store.remove(row);
        }
    }

    /** Ends a handler whose thread never returns: by a panic if there is a cause, and otherwise by a rollback. */
    void cutShort(@Nullable Throwable panic) {
        if (panic != null) {
            failures.alarm(panic, firing, firingAlarm);
            return;
        }
        int row = store.find(firing);
        turn.undo(row);
        rules.advance(firingAlarm, store.chunk(row), store.offset(row), turn.dispatcher());
    }

    /** Begins the user messages of a turn. */
    void fireRetries() {
        while (alarms.hasRetries() && !turn.isPaused()) {
            int row = store.find(alarms.nextRetry());
            int alarm = row == InstanceStore.NONE || alarms.isPaused(row) ? AlarmRules.NONE
                    : rules.firstDue(store.chunk(row), store.offset(row), alarms.now(), 0);
            if (alarm != AlarmRules.NONE) {
                fired = 0;
                callOrQueue(row, alarm);
                idle.done();
            }
        }
    }
}
