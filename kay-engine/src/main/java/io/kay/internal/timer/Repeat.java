package io.kay.internal.timer;

import java.time.Duration;
import java.util.List;

import io.kay.internal.guard.Durations;

/** How a timer repeats. */
public enum Repeat {

    ONCE(0),
    /** Missed times are skipped: one message is sent late, the next at the next time in the future. */
    SKIPPING(1),
    /** A message is sent for each missed time, as soon as possible. */
    CATCHING_UP(2);

    /** By code. */
    static final List<Repeat> ALL = List.of(ONCE, SKIPPING, CATCHING_UP);

    /** Stands for it in snapshots, journals and links. */
    final int code;

    Repeat(int code) {
        this.code = code;
    }

    /** Checks a delay or period, and returns it in nanoseconds. */
    long nanos(Duration interval) {
        return Durations.nanos(this == ONCE ? Durations.requireNotNegative("delay", interval)
                : Durations.requirePositive("period", interval));
    }
}
