package io.kay.sim;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.internal.guard.UserCode;
import io.kay.internal.tick.Ticker;
import io.kay.internal.tick.Tickers;

/**
 * Runs the ticks of a simulation in real time. A tick consists of phases, usually steps, and each phase begins when the one
 * before it has ended.
 *
 * {@snippet :
 * StepTimer timer = StepTimer.every(Duration.ofMillis(50), () -> sheep.step(Sheep::move), () -> wolves.step(Wolf::hunt));
 * }
 *
 * <p>Ticks never overlap. One that takes longer than the period delays the next, and none is made up for. The first
 * failure is logged and ends the timer.
 *
 * <p>A timer may be a bean: its first step waits until the system has started. A stop of the system lets the running tick
 * end before it refuses messages and takes the last snapshot, and ends the timer. It waits for a minute, or for its drain
 * timeout if that is longer. If the tick takes longer or has failed, the state is saved as it is, and the stop logs an
 * error. The timer knows its system from the steps that a phase begins on the timer's own thread.
 *
 * <p>The timer belongs to its process and is not stored. Each pod that starts one drives its own ticks through the whole
 * cluster. It ignores the simulated time of tests, which call the steps themselves. Any thread.
 */
public final class StepTimer implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(StepTimer.class);

    private final long periodNanos;
    private final List<Phase> phases;
    private final CountDownLatch closed = new CountDownLatch(1);
    /** Completes with {@link #closed}, to end a wait for the start. */
    private final CompletableFuture<Boolean> neverStarts = new CompletableFuture<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final Thread thread = Thread.ofVirtual().name("kay-step-timer").unstarted(this::run);
    private final Ticker ticker = new Link();
    /** The systems whose stops wait for this timer. For the timer's thread. */
    private final Set<Tickers> systems = new HashSet<>();
    /** Whether a phase has got through to a system. For the timer's thread. */
    private boolean begun;
    /** Whether the first tick was given up before it could change anything. For the timer's thread. */
    private boolean givenUp;
    /** Volatile: written by the timer's thread, read by any. */
    private volatile long ticks;

    /** A part of a tick. */
    @FunctionalInterface
    public interface Phase {

        /**
         * Begins the phase, on a thread of the timer that may block.
         *
         * @return completes when the phase has ended
         */
        CompletionStage<?> begin();
    }

    private StepTimer(long periodNanos, List<Phase> phases) {
        this.periodNanos = periodNanos;
        this.phases = phases;
    }

    /**
     * Starts a timer, whose first tick begins at once, or when the system has started.
     *
     * @param period the least time between the beginnings of two ticks; zero to run them without a pause
     * @param phases the parts of each tick, in their order
     * @return the running timer
     * @throws IllegalArgumentException if the period is negative, or there is no phase
     */
    public static StepTimer every(Duration period, Phase... phases) {
        if (period.isNegative()) {
            throw new IllegalArgumentException("The period of a StepTimer is " + period + "; use zero or more");
        } else if (phases.length == 0) {
            throw new IllegalArgumentException("A StepTimer needs a phase, such as () -> sheep.step(Sheep::move)");
        }
        StepTimer timer = new StepTimer(TimeUnit.NANOSECONDS.convert(period), List.of(phases));
        timer.thread.start();
        return timer;
    }

    private void run() {
        Tickers.discover(this::join, () -> {
            Throwable thrown = UserCode.attempt(this::tickUntilClosed);
            if (thrown == null || givenUp) {
                ended.complete(null);
            } else {
                fail(thrown instanceof CompletionException && thrown.getCause() != null ? thrown.getCause() : thrown);
            }
        });
        systems.forEach(system -> system.remove(ticker));
    }

    private void tickUntilClosed() throws InterruptedException {
        long pause = 0;
        for (long tick = 1; !closed.await(pause, TimeUnit.NANOSECONDS); tick++) {
            long begin = System.nanoTime();
            for (Phase phase : phases) {
                phase.begin().toCompletableFuture().join();
                if (givenUp) { // the phase has caught the exception
                    return;
                }
            }
            ticks = tick;
            pause = periodNanos - (System.nanoTime() - begin);
        }
    }

    private void fail(Throwable cause) {
        String tick = "Tick " + (ticks + 1) + " of a StepTimer";
        LOG.error("{} has failed, and no further one follows", tick, cause);
        systems.forEach(system -> system.noteFailure(tick));
        ended.completeExceptionally(cause);
    }

    /** A phase is about to use a system. The first use waits for the system's start. */
    private void join(Tickers system) {
        if (givenUp || (systems.add(system) && !(system.add(ticker) && awaitStart(system)))) {
            givenUp = !begun;
            throw new CancellationException("The StepTimer was closed, or its system stopped, before its first step");
        }
        begun = true;
    }

    private boolean awaitStart(Tickers system) {
        CompletableFuture<Boolean> started = system.started();
        var _ = CompletableFuture.anyOf(started, neverStarts).join();
        return started.getNow(false);
    }

    private void beginNoFurtherTick() {
        closed.countDown();
        neverStarts.complete(false);
    }

    /** Keeps the methods for the system out of the timer's API. */
    private final class Link implements Ticker {

        @Override
        public CompletableFuture<?> finish() {
            beginNoFurtherTick();
            return ended();
        }

        @Override
        public Thread thread() {
            return thread;
        }

        @Override
        public String toString() {
            return "a StepTimer";
        }
    }

    /** {@return the number of ticks whose phases have all ended} */
    public long ticks() {
        return ticks;
    }

    /** {@return completes after the last tick, if the timer is closed or its system stops, or fails with the exception of a phase} */
    public CompletableFuture<Void> ended() {
        return ended.copy();
    }

    /**
     * Begins no further tick, and waits until the running one has ended. A tick that still waits for the start of the
     * system is given up. A phase that calls this does not wait.
     */
    @Override
    public void close() {
        beginNoFurtherTick();
        if (!Thread.currentThread().equals(thread)) {
            ended.exceptionally(_ -> null).join();
        }
    }
}
