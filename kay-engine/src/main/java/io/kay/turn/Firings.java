package io.kay.turn;

import io.kay.timer.SystemTime;
import io.kay.timer.Tick;
import io.kay.timer.Ticker;
import io.kay.timer.Timers;

/** Fires what is due in one partition when it reads a {@link Tick}, and tells the clock what is next. Owner only. */
final class Firings {

    private final TurnState turn;
    private final AlarmPass alarms;
    private final Ticker ticker;
    /** What the ticker knows. */
    private long alarmDue = SystemTime.NEVER;

    Firings(TurnState turn, AlarmPass alarms, Timers timers) {
        this.turn = turn;
        this.alarms = alarms;
        this.ticker = timers.ticks().of(turn.mailbox());
    }

    /** Does a short part of a tick's work. Returns whether the tick is done; otherwise it must stay unread. */
    boolean fire(Tick tick) {
        turn.time().advance(tick.now(), tick.uptime());
        if (!tick.paused() && !alarms.fire(tick.now() / 1000)) {
            return false;
        }
        announceAlarms();
        ticker.handled(tick);
        return true;
    }

    /** Gives up a tick in which the engine itself threw. A later one does the rest. */
    void abandon(Tick tick) {
        ticker.backOff();
        ticker.handled(tick);
    }

    /** Tells the clock when the next alarm is due. */
    void announceAlarms() {
        long due = turn.alarms().nextDue();
        if (due != alarmDue) {
            alarmDue = due;
            ticker.alarmDue(due);
        }
    }
}
