package io.kay.simulation;

import java.time.Duration;
import java.time.Instant;

import io.kay.internal.guard.Durations;

/** The time of a simulation, common to all its systems. It advances only when it is moved. One thread. */
final class VirtualTime {

    private static final Instant BEGINNING = Instant.parse("2026-01-01T00:00:00Z");
    /** Not 0, which means no time in the engine's counters. */
    private static final long FIRST_NANOS = Duration.ofSeconds(1).toNanos();

    private long nanos = FIRST_NANOS;

    long nanos() {
        return nanos;
    }

    Instant now() {
        return BEGINNING.plusNanos(nanos - FIRST_NANOS);
    }

    /** Moves the time without running actions, at most to a time that leaves room for the longest delay. */
    void moveTo(long target) {
        nanos = Math.max(nanos, Math.min(target, Durations.MAX_NANOS));
    }
}
