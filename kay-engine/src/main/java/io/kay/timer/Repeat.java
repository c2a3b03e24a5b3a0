package io.kay.timer;

import java.time.Duration;
import java.util.List;

import io.kay.guard.Durations;

/** How a timer repeats. Snapshots, journals and links contain the ordinals. */
public enum Repeat {

    ONCE,
    /** Missed times are skipped: one message is sent late, the next at the next time in the future. */
    SKIPPING,
    /** A message is sent for each missed time, as soon as possible. */
    CATCHING_UP;

    static final List<Repeat> ALL = List.of(values());

    /** Checks a delay or period, and returns it in nanoseconds. */
    long nanos(Duration interval) {
        return Durations.nanos(this == ONCE ? Durations.requireNotNegative("delay", interval)
                : Durations.requirePositive("period", interval));
    }
}
