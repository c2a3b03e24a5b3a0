package io.kay.internal.turn.run;

import io.kay.internal.timer.DueTimers;
import io.kay.internal.timer.PartitionTimers;
import io.kay.internal.timer.SystemTime;
import io.kay.internal.timer.Tick;
import io.kay.internal.timer.Ticker;
import io.kay.internal.timer.Timers;
import io.kay.internal.turn.TurnState;
import io.kay.internal.turn.request.Requests;

/** Fires what is due in one partition when it reads a {@link Tick}, and tells the clock what is next. Owner only. */
final class Firings {

    private final TurnState turn;
    private final AlarmPass alarms;
    private final Requests requests;
    private final Ticker ticker;
    private final DueTimers due;
    /** What the ticker knows. */
    private long alarmDue = SystemTime.NEVER;
    /** Whether the unfinished tick has dropped its share of the requests of dead instances. */
    private boolean hasForgotten;

    Firings(TurnState turn, AlarmPass alarms, Requests requests, Timers timers, PartitionTimers own) {
        this.due = new DueTimers(own, turn.user(), turn.time());
        this.turn = turn;
        this.alarms = alarms;
        this.requests = requests;
        this.ticker = timers.ticks().of(turn.mailbox());
    }

    /** Does a short part of a tick's work. Returns whether the tick is done; otherwise it must stay unread. */
    boolean fire(Tick tick) {
        turn.time().advance(tick.now(), tick.uptime());
        if (!fireTimers(tick)) {
            return false;
        }
        if (!tick.paused() && !(forgetRequests() && fireAlarms(tick))) {
            return false;
        }
        hasForgotten = false;
        due.done();
        announceAlarms();
        ticker.handled(tick);
        return true;
    }

    private boolean forgetRequests() {
        hasForgotten = hasForgotten || requests.forget();
        return hasForgotten;
    }

    private boolean fireAlarms(Tick tick) {
        turn.alarms().graceUntil(tick.graceMillis() == 0 ? 0 : tick.now() / 1000 + tick.graceMillis() * 1000);
        try {
            return alarms.fire(tick.now() / 1000);
        } finally {
            turn.alarms().graceUntil(0); // the retry of an idle handler does not wait
        }
    }

    private boolean fireTimers(Tick tick) {
        turn.probe().timersSend(true);
        try {
            return due.fire(tick, turn.runner().outbox());
        } finally {
            turn.probe().timersSend(false);
        }
    }

    /** Gives up a tick in which the engine itself threw. A later one does the rest. */
    void abandon(Tick tick) {
        hasForgotten = false;
        due.done();
        ticker.backOff();
        ticker.handled(tick);
    }

    /** Tells the clock when the next alarm is due. */
    void announceAlarms() {
        long due = Math.min(turn.alarms().nextDue(), requests.nextDue());
        if (due != alarmDue) {
            alarmDue = due;
            ticker.alarmDue(due);
        }
    }
}
