package io.kay.timer;

/**
 * The {@link SystemTime} as the handlers of one partition see it. With a journal it is <em>recorded</em>: it moves only
 * by {@link #advance}, so a replay sees the same. Owner only.
 */
public final class PartitionTime {

    private final Ticks ticks;
    private long now;
    private long micros;
    private long uptime;
    private boolean fresh;
    private boolean shared;

    public PartitionTime(Ticks ticks) {
        this.ticks = ticks;
    }

    /** Moves a recorded time to those of a message or a tick, unless they are past. */
    public void advance(long wallTime, long runTime) {
        if (ticks.isRecorded()) {
            set(wallTime);
            uptime = Math.max(uptime, runTime);
        }
    }

    private void set(long wallTime) {
        now = Math.max(now, wallTime);
        micros = now / 1000;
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

    private void refresh() {
        fresh = true;
        if (!ticks.isRecorded()) {
            set(ticks.time().now());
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
