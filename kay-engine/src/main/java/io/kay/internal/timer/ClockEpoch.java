package io.kay.internal.timer;

import org.jspecify.annotations.Nullable;

import io.kay.message.Moment;

/** The time from one large jump of the wall clock to the next. Immutable; all times are in nanoseconds. */
public final class ClockEpoch {

    /** Before any jump. */
    static final ClockEpoch FIRST = new ClockEpoch(null, new Moment(0, 0), 0, 0, null);

    final @Nullable ClockEpoch previous;
    /** The first reading after the jump. */
    final Moment start;
    /** What the wall clock would have shown then without the jump. */
    final long expected;
    final long lag;
    final @Nullable Revoked revoked;
    private final int number;

    /**
     * Wall times that the clock showed before it went back.
     *
     * @param uptime when it went back
     */
    record Revoked(long from, long until, long uptime) {}

    ClockEpoch(@Nullable ClockEpoch previous, Moment start, long expected, long lag, @Nullable Revoked revoked) {
        this.previous = previous;
        this.start = start;
        this.expected = expected;
        this.lag = lag;
        this.revoked = revoked;
        this.number = previous == null ? 0 : previous.number + 1;
    }

    /** By how many microseconds the expiry clock is behind the wall clock: the sum of all jumps so far. */
    public long lagMicros() {
        return lag / 1000;
    }

    /** Whether the clock has gone back, so that repeating work may be due too late. */
    public boolean followsJumpBack() {
        return revoked != null;
    }

    /**
     * When a repeating alarm is due after a jump back. Its first time may be any number of periods ahead, so it moves
     * only if it lies within a period of a time that the clock has taken back. All in microseconds.
     */
    public long pulledBackAlarm(long due, long period, long now) {
        return revoked != null && due >= revoked.from / 1000 && due - period <= revoked.until / 1000
                ? pulledBack(due, period, now)
                : due;
    }

    /**
     * A time that is more than two periods ahead, moved by whole periods to within one. A nearer one stays, or a daily
     * job would run twice because the clock went back by minutes.
     */
    static long pulledBack(long due, long period, long now) {
        return period > 0 && (due - now) / 2 > period ? now + (due - now - 1) % period + 1 : due;
    }

    boolean isAfter(ClockEpoch other) {
        return number > other.number;
    }

    /** This epoch or an earlier one: that in which the clocks were read. */
    ClockEpoch at(long wallTime, long uptime) {
        ClockEpoch epoch = this;
        while (epoch.previous != null && !epoch.hasBegun(wallTime, uptime)) {
            epoch = epoch.previous;
        }
        return epoch;
    }

    /** The uptime stands still from a stop to the next start, so readings on both sides of a jump may share it. */
    private boolean hasBegun(long wallTime, long uptime) {
        return uptime == start.uptime() ? Math.abs(wallTime - start.now()) <= Math.abs(wallTime - expected)
                : uptime > start.uptime();
    }
}
