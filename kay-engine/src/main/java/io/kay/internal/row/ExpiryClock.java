package io.kay.internal.row;

import java.time.Instant;

import io.kay.Alarm;

/**
 * The wall clock without its large jumps, as request ids follow it. A built-in actor that forgets something after a
 * time measures that time by this clock, since its alarm fires early while the machine's clock is ahead. Readings of
 * one domain can be compared, also after a restart or a move.
 */
public final class ExpiryClock {

    private ExpiryClock() {}

    /** The time for the running handler. Any alarm of its instance leads to the clock. */
    public static Instant now(Alarm alarm) {
        AlarmClock clock = ((RowAlarm) alarm).clock();
        return RowAlarm.instant(clock.now() - clock.expiryLag());
    }
}
