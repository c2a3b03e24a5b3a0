package io.kay.internal.timer;

import io.kay.internal.route.EncodedMessage;

/** A copy of all that {@link TimerRows} has of a timer. */
public record StoredTimer(TimerSpec spec, long number, long due, long lag, long downtime, boolean ending) {

    static StoredTimer at(TimerRows rows, int row) {
        return new StoredTimer(rows.spec(row), rows.number(row), rows.deadline(row), rows.lag(row), rows.downtime(row),
                rows.isEnding(row));
    }

    /** The same timer with another message. */
    public StoredTimer with(EncodedMessage message) {
        return new StoredTimer(spec.with(message), number, due, lag, downtime, ending);
    }
}
