package io.kay.internal.transaction;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

import io.kay.internal.guard.Durations;
import io.kay.internal.lifecycle.Pauses;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.reply.Throttled;

/** Decides whether a transaction gets another attempt. One thread at a time. */
public final class Retries {

    private static final int MAX_DIVERGENCES = 3;
    private static final int TIMELESS_RETRIES = 50;
    private static final Pauses PATIENCE = Pauses.doubling(Duration.ofSeconds(1), Duration.ofMinutes(1));

    private final Duration timeout;
    private final long deadline;
    private int divergences;
    private int stalls;
    private int busy;
    private Setback last = Setback.WOUNDED;

    /** The transaction gives up a tenth before its asker would, who thus learns that nothing has happened. */
    public Retries(Duration timeout, long now) {
        this.timeout = timeout;
        this.deadline = now + Durations.nanos(timeout) / 10 * 9;
    }

    public long nanosLeft(long now, TimeSource time) {
        return deadline - now > 0 || time.timesOut() ? deadline - now : Durations.nanos(timeout);
    }

    /** How long the next attempt waits for a call or a vote that another domain may have lost. */
    public long patienceNanos() {
        return PATIENCE.after(stalls + 1L).toNanos();
    }

    public void note(Setback setback) {
        divergences += setback.kind() == Setback.Kind.DIVERGED ? 1 : 0;
        stalls += setback.kind() == Setback.Kind.STALLED ? 1 : 0;
        busy += setback.kind() == Setback.Kind.BUSY ? 1 : 0;
        last = setback;
    }

    /** The clock of the test kit stands still while a test waits, so there the first retries follow at once. */
    public boolean needsPause(TimeSource time) {
        return last.kind() == Setback.Kind.BUSY && (!time.isVirtual() || busy > TIMELESS_RETRIES);
    }

    /** Why there is no further attempt; null if there is one. */
    @Nullable
    public RuntimeException failure(long now, TimeSource time) {
        if (divergences >= MAX_DIVERGENCES) {
            return new IllegalStateException(last.reason()
                    + " does something else each time that it runs. " + Divergence.WAY_OUT);
        }
        return nanosLeft(now, time) > 0 && last.kind() != Setback.Kind.TIMEOUT ? null
                : new Throttled.Unavailable("The transaction did not end within " + timeout
                        + " (kay.ask.timeout), and nothing was changed. It was waiting for " + last.reason()
                        + ". Try again");
    }
}
