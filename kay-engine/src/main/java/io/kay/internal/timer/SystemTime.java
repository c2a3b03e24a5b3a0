package io.kay.internal.timer;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.internal.lifecycle.TimeSource;
import io.kay.message.Moment;

/**
 * The two clocks of a system, both in nanoseconds. The <em>wall clock</em> counts from 1970 and follows the machine's
 * clock. When that goes back a little, it stands still until that has caught up. It follows a {@linkplain ClockJumps
 * large jump} back at once if that undoes a jump ahead, and else runs on until the machine has kept its new time for a
 * while. The <em>uptime</em> is how long the system has run, over all its starts. It stands still until the journal is
 * replayed, and never jumps. Any thread.
 */
public final class SystemTime {

    /** Instead of a time: nothing is due. */
    public static final long NEVER = Long.MAX_VALUE;

    static final long MILLISECOND = 1_000_000;
    static final long SECOND = 1_000_000_000;

    private static final Logger LOG = LoggerFactory.getLogger(SystemTime.class);
    private static final long LOGGED_JUMP = 2 * SECOND;
    private static final Duration DOUBT = Duration.ofMinutes(10);

    private final TimeSource source;
    private final ClockJumps jumps;
    /** The uptime before the start. Volatile: written by the thread that restores and replays, read by any. */
    private volatile long standing;
    /** Uptime minus nanoTime; {@link #NEVER} before the start. Volatile, as above. */
    private volatile long offset = NEVER;
    /** Volatile: replaced under the lock, read without. */
    private volatile Check last;
    /** The machine's wall time minus nanoTime at the last check. Under the lock of this object, as are the next. */
    private long skew;
    /** The lowest skew that the wall clock has followed. */
    private long lowestSkew;
    /** The nanoTime at which the wall clock follows a machine that is behind it. */
    private long doubtUntil;
    /** Whether the checks look for large jumps: not while stored ones are restored, nor if a journal's records do. */
    private boolean observes = true;

    /**
     * What a check for a jump has found. It holds while the machine's clock stays within a second.
     *
     * @param lead by how much the wall clock is ahead of the machine's
     * @param latest the highest wall time given out. Each epoch has its own, so a late reader cannot mix two
     */
    private record Check(long machineTime, long lead, AtomicLong latest, ClockEpoch epoch) {}

    public SystemTime(TimeSource source) {
        this.source = source;
        this.jumps = new ClockJumps(source.isVirtual());
        long read = machineTime();
        this.last = new Check(read, 0, new AtomicLong(), jumps.latest());
        this.skew = read - source.nanoTime();
        this.lowestSkew = skew;
    }

    /** A time after a delay; at the latest just before {@link #NEVER}. */
    static long plus(long time, long delay) {
        return time >= NEVER - 1 - delay ? NEVER - 1 : time + delay;
    }

    /** The wall clock. */
    public long now() {
        Check known = last;
        long read = machineTime();
        return Math.abs(read - known.machineTime) >= SECOND ? checkForJump()
                : known.latest.accumulateAndGet(read + known.lead, Math::max);
    }

    /** The epoch of {@link #now} without a journal. A time belongs to it if it is the same before and after the reading. */
    ClockEpoch epoch() {
        return last.epoch;
    }

    public ClockJumps jumps() {
        return jumps;
    }

    /** Turns the search for large jumps off while another source gives {@link #jumps} their readings, or on again. */
    public synchronized void observeJumps(boolean on) {
        observes = on;
        checkForJump();
    }

    /** The wall clock without its standing still. */
    long runningTime() {
        return machineTime() + last.lead;
    }

    private long machineTime() {
        Instant now = source.now();
        return Math.clamp(now.getEpochSecond(), 0, NEVER / SECOND - 1) * SECOND + now.getNano();
    }

    /** Returns the wall clock. */
    private synchronized long checkForJump() {
        Check known = last;
        long nanoTime = source.nanoTime();
        long read = machineTime();
        if (source.nanoTime() - nanoTime > SECOND / 2) { // a pause between the readings would look like a jump
            nanoTime = source.nanoTime();
            read = machineTime();
        }
        long jump = read - nanoTime - skew;
        skew = read - nanoTime;
        long lead = lead(known.lead, nanoTime);
        long shown = known.latest.get();
        boolean goesBack = shown - (read + lead) >= ClockJumps.LARGE;
        long now = goesBack ? read + lead : Math.max(shown, read + lead);
        if (observes && isStarted()) {
            jumps.observe(new Moment(now, nanoTime + offset));
        } else if (observes) {
            jumps.observeStanding(new Moment(now, standing));
        }
        ClockEpoch epoch = jumps.latest();
        AtomicLong latest = goesBack || epoch != known.epoch ? new AtomicLong() : known.latest;
        now = latest.accumulateAndGet(now, Math::max);
        last = new Check(read, lead, latest, epoch);
        report(jump, known.lead, lead, Instant.ofEpochSecond(0, read));
        return now;
    }

    /** A clock that falls into the past mostly returns, and alarms set meanwhile would then fire at once. */
    private long lead(long before, long nanoTime) {
        if (lowestSkew - skew >= ClockJumps.LARGE) {
            if (before == 0) {
                doubtUntil = nanoTime + DOUBT.toNanos();
            }
            if (nanoTime - doubtUntil < 0) {
                return lowestSkew - skew;
            }
        }
        lowestSkew = Math.min(lowestSkew, skew);
        return 0;
    }

    private static void report(long jump, long leadBefore, long lead, Instant to) {
        long millis = Math.abs(jump) / MILLISECOND;
        if (lead > 0) {
            if (Math.abs(jump) >= LOGGED_JUMP) {
                LOG.warn("The clock has jumped {} by {} ms, to {}. As that may be wrong, World.now(), alarms and timers"
                        + " run on from the former time for up to {} minutes. If it is right, a restart adopts it at once",
                        jump < 0 ? "back" : "ahead", millis, to, DOUBT.toMinutes());
            }
        } else if (leadBefore > 0) {
            LOG.warn("World.now() follows the clock again, which shows {}", to);
        } else if (jump >= LOGGED_JUMP) {
            LOG.warn(
                    "The clock has jumped ahead by {} ms, to {}. Alarms and named timers that are due by then fire now."
                            + " For idle expiry and request ids the jump {}. If that time is wrong, correct it",
                    millis, to,
                    jump >= ClockJumps.LARGE ? "does not count" : "counts");
        } else if (jump <= -ClockJumps.LARGE) {
            LOG.warn("The clock has jumped back by {} ms, to {}, and World.now() with it. Repeating alarms and named"
                    + " timers are pulled back. Other alarms keep their times, also those set under a wrong clock",
                    millis, to);
        } else if (jump <= -LOGGED_JUMP) {
            LOG.warn("The clock has jumped back by {} ms, to {}. World.now(), alarms and named timers stand still until"
                    + " it has caught up, or until a restart", millis, to);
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

    synchronized void start() {
        checkForJump(); // the time until here is downtime
        offset = standing - source.nanoTime();
    }

    boolean isStarted() {
        return offset != NEVER;
    }

    TimeSource source() {
        return source;
    }
}
