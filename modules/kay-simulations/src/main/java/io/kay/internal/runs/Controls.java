package io.kay.internal.runs;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.ActorSystemStoppedException;
import io.kay.internal.runs.Protocol.Announce;
import io.kay.internal.runs.Protocol.Leaving;
import io.kay.internal.runs.Protocol.Outcome;
import io.kay.internal.runs.Protocol.Wish;
import io.kay.runs.Reading;
import io.kay.runs.Run;
import io.kay.runs.RunFailedException;
import io.kay.runs.RunStatus;
import io.kay.runs.RunStatus.State;

/**
 * Where the application and the thread of a run meet: what the one wishes, and how far the other has come. Any thread;
 * this object guards all fields.
 */
final class Controls {

    private static final Logger LOG = LoggerFactory.getLogger(Run.class);
    private static final String STARTING = "It is starting";
    private static final long STOP_PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long FIRST_LOG_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long NEXT_LOG_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final String name;
    private final Feed feed;
    private final Queue<Runnable> jobs = new ArrayDeque<>();

    // What the application wishes, as in a Wish.
    private long wanted = -1;
    private boolean reached;
    private boolean background;
    private boolean paused;
    private long stepTo;
    private long paceNanos;
    private Leaving leaving = Leaving.NO;
    private long stopBegan;
    /** Counts what the thread of the run should look at. */
    private long changes;
    /** The changes that the driver had seen when it last rested. */
    private long restedAt;

    // How the run stands.
    private long tick;
    private List<Reading> readings = List.of();
    private boolean started;
    /** Whether an attempt holds that has its instances. */
    private boolean ready;
    private boolean driverCloses;
    private String waiting = STARTING;
    private long logAt = System.nanoTime() + FIRST_LOG_NANOS;
    private String driver = "";
    private boolean drives;
    private @Nullable RunFailedException failure;
    private @Nullable Outcome outcome;
    private boolean closed;
    /** The earliest tick that a caller waits for. Waking callers at each tick would slow a small model down. */
    private long wakeAt = Long.MAX_VALUE;

    Controls(String name, Feed feed) {
        this.name = name;
        this.feed = feed;
    }

    // For the application

    synchronized void until(long target) {
        wanted = Math.max(wanted, target);
        reached = started && tick >= wanted;
        background = false;
        change();
        try {
            awaitTick(target, () -> driverCloses);
        } catch (RuntimeException e) {
            if (Thread.currentThread().isInterrupted()) {
                wanted = -1;
                change();
            }
            throw e;
        }
    }

    /** Also waits for the start, which is at tick 0 or later. */
    synchronized void awaitTick(long target, BooleanSupplier orElse) {
        while (!started || tick < target) {
            if (failure != null) {
                throw copyOf(failure);
            } else if (closed && leaving.stops()) {
                throw new ActorSystemStoppedException("The system has stopped at tick " + tick + " of the run " + name);
            } else if (!leaving.stops() && (isOver() || orElse.getAsBoolean())) {
                return;
            }
            wakeAt = Math.min(wakeAt, target);
            awaitChange();
        }
    }

    /** @param boundedElsewhere whether the machine that asks is in an {@code until} */
    synchronized void resume(boolean boundedElsewhere) {
        requireOpen();
        paused = false;
        failure = null;
        if (!boundedElsewhere && !isBounded()) {
            background = true;
            reached = false;
        }
        change();
    }

    synchronized boolean isBounded() {
        return wanted > tick;
    }

    synchronized void pause(boolean waits) {
        requireOpen();
        paused = true;
        long seen = change();
        while (waits && paused && ready && drives && restedAt < seen && !isOver()) {
            awaitChange();
        }
    }

    synchronized void step() {
        if (background || isBounded()) {
            pause(true);
        }
        requireOpen();
        long target = Math.max(stepTo, tick) + 1;
        if (failure == null) {
            stepTo = target;
            change();
        }
        awaitTick(target, () -> !drives);
        if (tick < target) {
            throw new IllegalStateException("The run " + name + " was closed, or got another driver, before the tick");
        }
    }

    synchronized void pace(long nanos) {
        paceNanos = nanos;
        change();
    }

    /** Returns false if the job will never run. */
    synchronized boolean offer(Runnable job) {
        change();
        return leaving == Leaving.NO && !closed && jobs.add(job);
    }

    synchronized void close() {
        if (leaving == Leaving.NO) {
            leaving = Leaving.CLOSE;
            change();
        }
    }

    synchronized void stop() {
        if (!leaving.stops() && !closed) {
            leaving = Leaving.STOP;
            stopBegan = System.nanoTime();
            change();
        }
    }

    synchronized void requireOpen() {
        if (outcome != null && failure != null) {
            throw copyOf(failure);
        } else if (isOver() || leaving != Leaving.NO) {
            throw new IllegalStateException("The run " + name + " is closed; start another");
        }
    }

    /** Each caller gets its own lines, and may add suppressed exceptions. */
    static RunFailedException copyOf(RunFailedException failure) {
        return new RunFailedException(String.valueOf(failure.getMessage()), failure.getCause());
    }

    synchronized RunStatus status() {
        if (closed || (outcome != null && failure == null)) {
            return status(State.CLOSED, "");
        } else if (failure != null) {
            return status(State.FAILED, String.valueOf(failure.getMessage()));
        }
        return status(!waiting.isEmpty() ? State.WAITING : isGoing() ? State.RUNNING : State.PAUSED, waiting);
    }

    private RunStatus status(State state, String reason) {
        return new RunStatus(name, tick, state, reason, driver, drives);
    }

    private boolean isGoing() {
        return failure == null && (stepTo > tick || (!paused && (background || isBounded())));
    }

    synchronized long tick() {
        return tick;
    }

    synchronized List<Reading> readings() {
        return readings;
    }

    synchronized @Nullable RunFailedException failure() {
        return failure;
    }

    @SuppressWarnings("WaitNotInLoop") // the callers have the loops
    private void awaitChange() {
        try {
            wait();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("The thread that waits for the run " + name + " was interrupted", e);
        }
    }

    // For the thread of the run, and for the member

    synchronized Wish wish() {
        boolean patient = leaving.stops() && reached && System.nanoTime() - stopBegan < STOP_PATIENCE_NANOS;
        return new Wish(wanted, reached, background, paused || failure != null, stepTo,
                patient ? Leaving.STOP_SOON : leaving);
    }

    /** Whether this machine leaves without waiting for a further attempt. A run that was complete is closed by all. */
    synchronized boolean leavesNow() {
        return leaving.stops() || (leaving == Leaving.CLOSE && !reached);
    }

    /** Whether the application has all that it asked for. It may be reading the instances or the CSV file then. */
    synchronized boolean isContent() {
        return reached && tick >= Math.max(wanted, stepTo) && leaving == Leaving.NO;
    }

    synchronized long paceNanos() {
        return paceNanos;
    }

    /** Takes the jobs that are to run between ticks. */
    synchronized List<Runnable> takeJobs() {
        List<Runnable> taken = List.copyOf(jobs);
        jobs.clear();
        return taken;
    }

    /** Wakes all threads, and returns the number of this change. */
    synchronized long change() {
        wakeAt = Long.MAX_VALUE;
        notifyAll();
        return ++changes;
    }

    synchronized long changes() {
        return changes;
    }

    /** Waits between ticks until there is a change that the caller has not seen, or for some time. */
    synchronized void rest(long seen, long nanos) {
        if (restedAt < seen) {
            restedAt = seen;
            notifyAll();
        }
        long begin = System.nanoTime();
        for (long left = nanos; changes == seen && left > 0; left = nanos - (System.nanoTime() - begin)) {
            try {
                TimeUnit.NANOSECONDS.timedWait(this, left);
            } catch (InterruptedException _) { // a phase has left the flag set; only close and stop end a run
                return;
            }
        }
    }

    synchronized void drivenBy(String machine, boolean here) {
        driver = machine;
        if (drives != here) {
            drives = here;
            stepTo = 0;
            change();
        }
    }

    /** All machines have confirmed a tick. */
    synchronized void arrive(long confirmed, List<Reading> taken) {
        boolean first = !ready;
        tick = confirmed;
        readings = taken;
        started = true;
        ready = true;
        feed.add(confirmed, taken);
        if (first) {
            waiting = "";
        }
        boolean reaches = !reached && !background && wanted >= 0 && tick >= wanted;
        reached |= reaches;
        if (first || reaches || tick >= wakeAt) {
            change();
        }
    }

    /** What the driver tells the others. */
    synchronized Announce announcement(long confirmed, List<Reading> taken) {
        return new Announce(confirmed, taken, isGoing(), paused, background,
                leaving == Leaving.CLOSE && (!reached || confirmed >= wanted), ready ? waiting : "",
                failure == null ? null : failure.getMessage());
    }

    /** Takes over what the driver tells, also to go on in its place. */
    synchronized void follow(Announce news) {
        if (isOver()) {
            return;
        }
        boolean wakes = news.closing() != driverCloses || (news.failure() == null) != (failure == null);
        paused = news.paused();
        background = news.background();
        reached &= !background;
        driverCloses = news.closing();
        failure = news.failure() == null ? null : new RunFailedException(news.failure(), null);
        arrive(news.tick(), news.readings());
        waitFor(news.waiting());
        if (wakes) {
            change();
        }
    }

    /** Says what the run waits for, or with an empty text that it does not. A wait that lasts is logged. */
    synchronized void waitFor(String reason) {
        long now = System.nanoTime();
        if (waiting.isEmpty()) {
            logAt = now + FIRST_LOG_NANOS;
        } else if (!reason.isEmpty() && now - logAt >= 0) {
            logAt = now + NEXT_LOG_NANOS;
            LOG.warn("The run {} waits at tick {}. {}", name, tick, reason);
        }
        waiting = reason;
    }

    synchronized void keepWaiting() {
        waitFor(waiting);
    }

    /** No attempt holds. */
    synchronized void interrupt(String reason) {
        waitFor(reason);
        suspend();
    }

    /** An attempt is about to begin, or makes its instances. */
    synchronized void prepare() {
        logAt = waiting.isEmpty() ? System.nanoTime() + FIRST_LOG_NANOS : logAt;
        waiting = STARTING;
        suspend();
    }

    private void suspend() {
        if (ready) {
            ready = false;
            change();
        }
    }

    /** Holds the run until it is resumed. */
    synchronized void fail(RunFailedException cause) {
        failure = cause;
        stepTo = 0;
        change();
    }

    /** The run is over on all machines. Only the first outcome counts. */
    synchronized void end(Outcome end, @Nullable Throwable cause) {
        if (isOver()) {
            return;
        }
        if (end.failure() == null) {
            arrive(end.tick(), end.readings());
        }
        outcome = end;
        failure = end.failure() == null ? null : new RunFailedException(end.failure(), cause);
        feed.end(failure);
        change();
    }

    synchronized @Nullable Outcome outcome() {
        return outcome;
    }

    synchronized boolean isOver() {
        return outcome != null || closed;
    }

    synchronized boolean hasStarted() {
        return started;
    }

    synchronized boolean isReady() {
        return ready;
    }

    /** The thread of the run has let go of everything. */
    synchronized void closed() {
        closed = true;
        feed.end(null);
        change();
    }
}
