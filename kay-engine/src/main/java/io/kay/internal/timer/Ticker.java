package io.kay.internal.timer;

import static io.kay.internal.timer.SystemTime.MILLISECOND;
import static io.kay.internal.timer.SystemTime.NEVER;
import static io.kay.internal.timer.SystemTime.SECOND;

import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.ActorSystemStoppedException;
import io.kay.internal.door.InboxRoom;
import io.kay.internal.guard.Durations;
import io.kay.internal.lifecycle.Clock;
import io.kay.internal.route.Mailbox;

/**
 * Decides when one partition gets a {@link Tick}: when its next timer or alarm is due. While that tick waits behind a
 * backlog, the clock cannot know what is due after it. So further ticks follow, which keep later firings near their
 * place among the messages. Any thread; no lock of the engine is taken under its own.
 */
public final class Ticker {

    private static final Logger LOG = LoggerFactory.getLogger(Ticker.class);
    /** Each waiting tick holds a small block. Beyond this number, repeating timers get no ticks for their periods. */
    private static final int MAX_WAITING = 1024;
    /** A further tick follows after this part of the time that the partition is behind. */
    private static final int BACKLOG_PART = 8;

    private final Mailbox mailbox;
    private final Ticks ticks;
    private final SystemTime time;
    private final Clock clock;
    private final InboxRoom room;

    /** By the uptime. */
    private long unnamedDue = NEVER;
    /** By the wall clock, as is the next. */
    private long namedDue = NEVER;
    private long alarmDue = NEVER;
    private long shortestPeriod = NEVER;

    private Tick last = new Tick(-1, -1, false, 0);
    private int waiting;
    private boolean waitingPaused;
    /** The uptime up to which the partition has nothing left to fire, while ticks wait. */
    private long behindSince;
    /** No tick is sent before this uptime. */
    private long notBefore;
    private @Nullable Future<?> wakeUp;
    private long wakeUpAt = NEVER;
    /** Wall clock minus uptime, as the partition last learnt them. */
    private long knownSkew;

    Ticker(Mailbox mailbox, Ticks ticks, SystemTime time, Clock clock, InboxRoom room) {
        this.room = room;
        this.mailbox = mailbox;
        this.ticks = ticks;
        this.time = time;
        this.clock = clock;
    }

    /** Sets the wall time in microseconds at which the next alarm is due; {@link SystemTime#NEVER} for none. */
    public synchronized void alarmDue(long micros) {
        alarmDue = micros >= NEVER / 1000 ? NEVER : Math.max(0, micros) * 1000;
        arm();
    }

    synchronized void timersDue(long unnamed, long named, long period) {
        if (unnamed < unnamedDue || named < namedDue) {
            notBefore = 0; // else a chain of short delays would take a millisecond for each
        }
        unnamedDue = unnamed;
        namedDue = named;
        shortestPeriod = period;
        arm();
    }

    /** Whether a time is due by a tick that has been sent and not yet handled. */
    synchronized boolean isCovered(long due, boolean byWallClock) {
        return (waiting > 0 || waitingPaused) && due <= (byWallClock ? last.now() : last.uptime());
    }

    synchronized void issued(Tick tick) {
        last = tick;
        if (tick.paused()) {
            waitingPaused = true;
        } else {
            knownSkew = tick.now() - tick.uptime();
            if (waiting++ == 0) {
                behindSince = tick.uptime();
            }
        }
        if (!time.source().isVirtual() && shortestPeriod >= 2 * MILLISECOND) {
            notBefore = (tick.uptime() / MILLISECOND + 1) * MILLISECOND; // one wake-up serves all partitions
        }
    }

    /** A tick has been handled, and the times that are due next have been set. */
    public synchronized void handled(Tick tick) {
        if (tick.paused()) {
            waitingPaused = false;
        } else {
            waiting = Math.max(0, waiting - 1); // one from a snapshot was not counted
            behindSince = tick.uptime();
        }
        arm();
    }

    /** Something due could not be done: the next tick comes a moment later. */
    public void backOff() {
        backOff(MILLISECOND);
    }

    synchronized void backOff(long nanos) {
        notBefore = time.uptime() + nanos;
    }

    /** The uptime at which the next tick is to be sent. */
    private long next(long uptime, boolean paused) {
        long timers = Math.min(unnamedDue, toUptime(namedDue, uptime));
        long alarms = hasJumped(uptime) ? uptime : toUptime(alarmDue, uptime);
        long next = Math.min(timers, alarms);
        if (paused) {
            next = Math.min(waitingPaused ? NEVER : timers, waiting > 0 ? NEVER : alarms);
        } else if (waiting > 0) {
            long gap = Math.min((last.uptime() - behindSince) / BACKLOG_PART,
                    waiting < MAX_WAITING && room.isIn(mailbox.lane()) ? shortestPeriod / 2 : NEVER);
            next = Math.max(next, last.uptime() + Math.max(MILLISECOND, gap));
        }
        return Math.max(next, notBefore);
    }

    /** After a jump of the clock, the times that are due next may be wrong. A tick has the partition look at them. */
    private boolean hasJumped(long uptime) {
        return Math.min(namedDue, alarmDue) != NEVER
                && Math.abs(time.now() - uptime - knownSkew) >= ClockJumps.LARGE / 2;
    }

    private long toUptime(long wallTime, long uptime) {
        if (wallTime == NEVER) {
            return NEVER;
        }
        return wallTime <= time.now() ? uptime : SystemTime.plus(uptime, Math.max(0, wallTime - time.runningTime()));
    }

    /** Has the clock wake this up in time. A wake-up that is too early stays, as it costs less than replacing it. */
    synchronized void arm() {
        if (!time.isStarted()) {
            return;
        }
        long uptime = time.uptime();
        long at = Math.max(uptime, next(uptime, mailbox.isPaused()));
        boolean virtual = time.source().isVirtual();
        if (!virtual && Math.min(namedDue, alarmDue) != NEVER) {
            at = Math.min(at, (uptime / SECOND + 1) * SECOND); // the wall clock may jump
        }
        if (virtual ? at == wakeUpAt : at >= wakeUpAt) {
            return;
        }
        if (wakeUp != null) {
            wakeUp.cancel(false);
        }
        wakeUpAt = at;
        try {
            wakeUp = at == NEVER ? null : clock.after(Math.min(at - uptime, Durations.MAX_NANOS), this::wake);
        } catch (RejectedExecutionException e) {
            LOG.debug("The system is stopping: nothing fires any longer", e);
        }
    }

    void start() {
        synchronized (this) {
            long skew = time.now() - time.uptime();
            knownSkew = time.jumps().latest().followsJumpBack() ? skew + ClockJumps.LARGE : skew;
        }
        wake();
    }

    private void wake() {
        boolean paused = mailbox.isPaused();
        boolean due;
        synchronized (this) {
            wakeUpAt = NEVER;
            long uptime = time.uptime();
            due = next(uptime, paused) <= uptime;
            paused &= !waitingPaused && Math.min(unnamedDue, toUptime(namedDue, uptime)) <= uptime;
        }
        try {
            if (due) {
                ticks.send(mailbox, paused);
            }
        } catch (ActorSystemStoppedException e) {
            LOG.debug("Something became due while the system was stopping", e);
            return;
        } catch (RuntimeException | OutOfMemoryError e) { // the clock would swallow it, and never wake this up again
            LOG.error("The timers and alarms of {} are delayed by a second", mailbox, e);
            synchronized (this) {
                notBefore = time.uptime() + SECOND;
            }
        }
        arm();
    }
}
