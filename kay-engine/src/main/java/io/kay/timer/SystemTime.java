package io.kay.timer;

import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.lifecycle.TimeSource;

/**
 * The two clocks of a system, both in nanoseconds. The <em>wall clock</em> counts from 1970 and never goes back: when
 * the machine's clock does, it stands still until that has caught up. The <em>uptime</em> is how long the system has
 * run, over all its starts. It stands still until the journal is replayed, and never jumps. Any thread.
 */
public final class SystemTime {

    /** Instead of a time: nothing is due. */
    public static final long NEVER = Long.MAX_VALUE;

    static final long MILLISECOND = 1_000_000;
    static final long SECOND = 1_000_000_000;

    private static final Logger LOG = LoggerFactory.getLogger(SystemTime.class);
    private static final long LOGGED_JUMP = 2 * SECOND;

    private final TimeSource source;
    /** The highest wall time given out. Volatile: any thread raises it. */
    private final AtomicLong latest = new AtomicLong();
    /** The uptime before the start. Volatile: written by the thread that restores and replays, read by any. */
    private volatile long standing;
    /** Uptime minus nanoTime; {@link #NEVER} before the start. Volatile, as above. */
    private volatile long offset = NEVER;
    /** The machine's wall time at the last check for a jump. Volatile: written under the lock, read without. */
    private volatile long checked;
    /** The machine's wall time minus nanoTime at that check. Under the lock of this object. */
    private long skew;

    public SystemTime(TimeSource source) {
        this.source = source;
        this.checked = machineTime();
        this.skew = checked - source.nanoTime();
    }

    /** A time after a delay; at the latest just before {@link #NEVER}. */
    static long plus(long time, long delay) {
        return time >= NEVER - 1 - delay ? NEVER - 1 : time + delay;
    }

    /** The wall clock. */
    public long now() {
        long read = machineTime();
        if (Math.abs(read - checked) >= SECOND) {
            checkForJump();
        }
        return latest.accumulateAndGet(read, Math::max);
    }

    /** The wall time of the machine, which may go back. */
    long machineTime() {
        Instant now = source.now();
        return Math.clamp(now.getEpochSecond(), 0, NEVER / SECOND - 1) * SECOND + now.getNano();
    }

    private synchronized void checkForJump() {
        long before = source.nanoTime();
        long read = machineTime();
        if (source.nanoTime() - before > SECOND / 2) {
            return; // a pause between the readings would look like a jump
        }
        long jump = read - before - skew;
        skew = read - before;
        checked = read;
        if (jump >= LOGGED_JUMP) {
            LOG.warn("The clock has jumped ahead by {} ms, to {}. Alarms, idle expiry and named timers that are due by"
                    + " then fire now. If that time is wrong, correct it and restart", jump / MILLISECOND,
                    Instant.ofEpochSecond(0, read));
        } else if (jump <= -LOGGED_JUMP) {
            LOG.warn("The clock has jumped back by {} ms, to {}. World.now(), alarms and named timers stand still until"
                    + " it has caught up, or until a restart", -jump / MILLISECOND, Instant.ofEpochSecond(0, read));
        }
    }

    public long uptime() {
        long known = offset;
        return known == NEVER ? standing : source.nanoTime() + known;
    }

    /** Notes an uptime that an earlier run had reached. Before the start. */
    public synchronized void reached(long uptime) {
        standing = Math.max(standing, uptime);
    }

    void start() {
        offset = standing - source.nanoTime();
    }

    boolean isStarted() {
        return offset != NEVER;
    }

    TimeSource source() {
        return source;
    }
}
