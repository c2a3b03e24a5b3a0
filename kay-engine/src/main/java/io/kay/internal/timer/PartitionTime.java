package io.kay.internal.timer;

import org.jspecify.annotations.Nullable;

import io.kay.message.Moment;

/**
 * The {@link SystemTime} as the handlers of one partition see it. In a replay it is <em>recorded</em>: it moves only
 * by {@link #advance}, so a replay sees the same. Owner only.
 */
public final class PartitionTime {

    private final Ticks ticks;
    private long now;
    private long micros;
    private long expiryMicros;
    private long uptime;
    /** That of {@link #now}; null before the first reading. */
    private @Nullable ClockEpoch epoch;
    private boolean fresh;
    private boolean shared;

    public PartitionTime(Ticks ticks) {
        this.ticks = ticks;
    }

    /** Moves a recorded time to those of a message or a tick, unless they are past. */
    public void advance(long wallTime, long runTime) {
        if (ticks.isRecorded()) {
            set(wallTime, ticks.time().jumps().latest().at(wallTime, runTime));
            uptime = Math.max(uptime, runTime);
        }
    }

    private void set(long wallTime, ClockEpoch of) {
        if (of == epoch) {
            now = Math.max(now, wallTime);
        } else if (epoch == null || of.isAfter(epoch)) {
            epoch = of;
            now = wallTime;
        } else {
            return;
        }
        micros = now / 1000;
        expiryMicros = micros - of.lagMicros();
    }

    /** The epoch of the last reading, or before any that of the system. Reads no clock. */
    public ClockEpoch epoch() {
        return epoch == null ? ticks.time().jumps().latest() : epoch;
    }

    /** The epoch in which the snapshot was restored; see {@link Ticks#resumed}. */
    public ClockEpoch resumedEpoch() {
        return ticks.resumedEpoch();
    }

    /** Whether the clock has gone back since a tick was sent. It must fire nothing: nothing is due by its time. */
    public boolean isRevoked(long tickTime) {
        return tickTime > now();
    }

    /** Has the next reader of the wall clock read it anew. */
    public void expire() {
        fresh = false;
        if (shared && (now != 0 || !ticks.isRecorded())) {
            refresh();
        }
    }

    /**
     * Gives all handlers of a batch one reading, which {@link #expire} takes. For types with alarms: reading the clock
     * costs more than resetting an alarm.
     */
    public void share() {
        shared = true;
    }

    /** As {@link #now}. The JIT profiles this copy apart, finds it always fresh, and leaves the call out of loops. */
    public long sharedNow() {
        if (!fresh) {
            refresh();
        }
        return now;
    }

    public boolean isShared() {
        return shared;
    }

    /** Whether a tick was sent after the last jump of the clock. */
    boolean isOfEpoch(Tick tick) {
        return epoch().at(tick.now(), tick.uptime()) == epoch();
    }

    /** The wall clock in nanoseconds, as first read after {@link #expire}. */
    public long now() {
        if (!fresh) {
            refresh();
        }
        return now;
    }

    /** As {@link #now}, in microseconds. */
    public long micros() {
        if (!fresh) {
            refresh();
        }
        return micros;
    }

    /**
     * The expiry clock in microseconds: {@link #micros} without the {@linkplain ClockJumps large jumps} of the wall clock.
     * Whatever is forgotten after a time takes its deadline from this clock, and compares it with this clock only.
     */
    public long expiryMicros() {
        if (!fresh) {
            refresh();
        }
        return expiryMicros;
    }

    /** As {@link #expiryMicros}, for a look between turns. It leaves the time of the handlers as it is. */
    public long peekExpiryMicros() {
        return ticks.time().now() / 1000 - ticks.time().epoch().lagMicros();
    }

    /** As {@link #expiryMicros}, for what follows from a record that may have overtaken a recorded time. */
    public long expiryMicrosAt(Moment cause) {
        long reached = expiryMicros();
        return ticks.isRecorded() ? Math.max(reached, cause.now() / 1000 - epoch().lagMicros()) : reached;
    }

    private void refresh() {
        fresh = true;
        if (!ticks.isRecorded()) {
            SystemTime time = ticks.time();
            ClockEpoch of;
            long read;
            do {
                of = time.epoch();
                read = time.now();
            } while (of != time.epoch());
            set(read, of);
        } else if (now == 0) { // no message has brought a time yet
            advance(ticks.time().now(), ticks.time().uptime());
        }
    }

    /** The time from which delays count. */
    public long uptime() {
        if (!ticks.isRecorded()) {
            return ticks.time().uptime();
        }
        refresh();
        return uptime;
    }

    /** What {@link io.kay.World#nanoTime} returns. */
    public long nanoTime() {
        return ticks.isRecorded() ? uptime() : ticks.time().source().nanoTime();
    }
}
