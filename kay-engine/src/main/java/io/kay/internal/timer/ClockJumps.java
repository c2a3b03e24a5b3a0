package io.kay.internal.timer;

import static io.kay.internal.timer.SystemTime.MILLISECOND;
import static io.kay.internal.timer.SystemTime.SECOND;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.OptionalLong;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.internal.timer.ClockEpoch.Revoked;
import io.kay.message.Moment;

/**
 * Finds the large jumps of the wall clock, by comparing it with the uptime, and keeps them over restarts. Idle times and
 * request ids follow the <em>expiry clock</em>: the wall clock without these jumps. So a wrong clock neither shortens
 * nor prolongs them, whether they began before it or under it.
 *
 * <p>The result depends only on the readings given. In a journal these are the recorded ones, so a replay finds the
 * same jumps. Any thread; times are in nanoseconds.
 *
 * <pre>
 * stored  | run | skew | began | epoch, oldest first … |                      all longs
 * epoch   | wall clock | uptime | expected | lag | revoked: from | until, or 0 | uptime |
 * </pre>
 */
public final class ClockJumps {

    /** A smaller step is an ordinary correction, and counts as time. */
    static final long LARGE = 60 * SECOND;

    private static final Logger LOG = LoggerFactory.getLogger(SystemTime.class);
    /** A start cannot tell downtime from a clock that is ahead. Beyond this, a wrong date is more likely. */
    private static final Duration LONGEST_DOWNTIME = Duration.ofDays(90);
    /** Two clocks are never read at the same instant. Smaller differences are ignored, so that commits need not store them. */
    private static final long NOISE = 100 * MILLISECOND;
    /** For so much uptime after a jump back, each start pulls repeating work back: the last run may not have finished. */
    private static final long PULL_BACK = 3600 * SECOND;
    private static final int STORED_EPOCHS = 16;
    private static final int HEAD_BYTES = 3 * Long.BYTES;
    private static final int EPOCH_BYTES = 7 * Long.BYTES;
    private static final long UNKNOWN = Long.MIN_VALUE;

    private final boolean virtual;
    /** Volatile: written under the lock, read without. */
    private volatile ClockEpoch latest = ClockEpoch.FIRST;
    /** Names the run of the last reading, by the wall time of its start. */
    private long run = UNKNOWN;
    /** Wall clock minus uptime at the last reading. */
    private long skew = UNKNOWN;
    /** The first wall time of the latest epoch. */
    private long began;

    ClockJumps(boolean virtual) {
        this.virtual = virtual;
    }

    public ClockEpoch latest() {
        return latest;
    }

    /** What the expiry clock showed at an uptime of the last known run; empty if no run has stored its clocks. */
    public synchronized OptionalLong expiryTimeAt(long uptime) {
        return skew == UNKNOWN ? OptionalLong.empty() : OptionalLong.of(uptime + skew - latest.lag);
    }

    /** Notes a reading of a running system. */
    public synchronized void observe(Moment read) {
        if (read.uptime() >= latest.start.uptime()) { // a record may repeat a reading from before a snapshot's
            note(read, false);
        }
    }

    /** Notes a reading while the uptime stands still. */
    synchronized void observeStanding(Moment read) {
        note(read, true);
    }

    /** Notes that the next readings belong to the run that started at a moment; nothing if the last ones did too. */
    public synchronized void resume(Moment start) {
        if (virtual) { // each test kit begins at the same time, and its downtime is meant to count
            skew = UNKNOWN;
        } else if (start.now() != run) {
            note(start, true);
        }
        run = start.now();
    }

    /** The epoch in which a run begins. Notes nothing. */
    public synchronized ClockEpoch epochOf(Moment start) {
        return virtual || start.now() == run ? latest : epochAfter(start, true);
    }

    private void note(Moment read, boolean afterDowntime) {
        ClockEpoch epoch = epochAfter(read, afterDowntime);
        if (skew == UNKNOWN || epoch != latest) {
            began = read.now();
        }
        if (skew == UNKNOWN || Math.abs(step(read)) >= NOISE) {
            skew = read.now() - read.uptime();
        }
        latest = epoch;
    }

    private long step(Moment read) {
        return read.now() - read.uptime() - skew;
    }

    private ClockEpoch epochAfter(Moment read, boolean afterDowntime) {
        if (skew == UNKNOWN) {
            return latest;
        }
        long step = step(read);
        long jump = afterDowntime && step > 0 ? step - downtime(step) : step;
        if (Math.abs(jump) < LARGE) {
            return latest;
        }
        long expected = read.now() - step;
        Revoked revoked = revoked(latest, read.uptime());
        if (jump < 0) {
            revoked = new Revoked(Math.min(began, revoked == null ? began : revoked.from()),
                    Math.max(SystemTime.plus(expected, SECOND), revoked == null ? 0 : revoked.until()), read.uptime());
        }
        return new ClockEpoch(latest, read, expected, latest.lag + jump, revoked);
    }

    /** How much of the time between two runs counts. What takes back an earlier jump back does not. */
    private long downtime(long gap) {
        long rest = latest.lag < 0 && gap + latest.lag > -LARGE ? Math.max(0, gap + latest.lag) : gap;
        return rest > LONGEST_DOWNTIME.toNanos() ? 0 : rest;
    }

    private static @Nullable Revoked revoked(ClockEpoch epoch, long uptime) {
        return epoch.revoked != null && uptime - epoch.revoked.uptime() < PULL_BACK ? epoch.revoked : null;
    }

    /** As {@link #resume}, for the run of this process, which reports a clock that does not fit the stored state. */
    public synchronized void begin(Moment start) {
        ClockEpoch before = latest;
        resume(start);
        if (latest == before) {
            return;
        }
        Instant now = Instant.ofEpochSecond(0, start.now());
        Instant stored = Instant.ofEpochSecond(0, latest.expected);
        if (now.isBefore(stored)) {
            LOG.warn("The clock shows {}, but the stored state is from {}. Repeating alarms and named timers are pulled"
                    + " back. Other alarms keep their times, also those set under a wrong clock", now, stored);
        } else {
            LOG.warn("The clock shows {}, but the stored state is from {}. Alarms and named timers that are due by now"
                    + " fire. As a clock may be wrong, {} s of that gap do not count for idle expiry and request ids",
                    now, stored, (latest.lag - before.lag) / SECOND);
        }
    }

    /** The stored form, at a cut. */
    public synchronized byte[] save(long uptime) {
        Deque<ClockEpoch> epochs = new ArrayDeque<>();
        for (ClockEpoch each = latest; each.previous != null && epochs.size() < STORED_EPOCHS; each = each.previous) {
            epochs.addFirst(each);
        }
        ByteBuffer out = ByteBuffer.allocate(HEAD_BYTES + epochs.size() * EPOCH_BYTES);
        out.putLong(run).putLong(skew).putLong(began);
        for (ClockEpoch epoch : epochs) {
            Revoked pending = revoked(epoch, uptime);
            Revoked revoked = pending == null ? new Revoked(0, 0, 0) : pending;
            out.putLong(epoch.start.now()).putLong(epoch.start.uptime()).putLong(epoch.expected).putLong(epoch.lag);
            out.putLong(revoked.from()).putLong(revoked.until()).putLong(revoked.uptime());
        }
        return out.array();
    }

    /** What the wall clock showed at an uptime, according to a result of {@link #save}; empty if it was never read. */
    public static Optional<Instant> wallTime(ByteBuffer saved, long uptime) {
        ClockJumps jumps = new ClockJumps(false);
        jumps.restore(saved);
        return jumps.skew == UNKNOWN ? Optional.empty() : Optional.of(Instant.ofEpochSecond(0, uptime + jumps.skew));
    }

    /** Forgets all readings: their uptime did not continue the stored one. Before the first turn. */
    public synchronized void forget() {
        skew = UNKNOWN;
        latest = ClockEpoch.FIRST;
    }

    /** Continues from what {@link #save} returned. Before the first turn. */
    public synchronized void restore(ByteBuffer in) {
        run = in.getLong();
        skew = in.getLong();
        began = in.getLong();
        ClockEpoch epoch = ClockEpoch.FIRST;
        while (in.hasRemaining()) {
            Moment start = new Moment(in.getLong(), in.getLong());
            long expected = in.getLong();
            long lag = in.getLong();
            Revoked revoked = new Revoked(in.getLong(), in.getLong(), in.getLong());
            epoch = new ClockEpoch(epoch, start, expected, lag, revoked.until() == 0 ? null : revoked);
        }
        latest = epoch;
    }
}
