package io.kay.internal.reply;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;

import io.kay.AskTimeoutException;
import io.kay.KayException;
import io.kay.internal.door.AnswerRoom;
import io.kay.internal.door.Ingress;
import io.kay.internal.door.OutputGate;
import io.kay.internal.guard.Durations;
import io.kay.internal.guard.Heap;
import io.kay.internal.guard.UserCode;
import io.kay.internal.lifecycle.Callbacks;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.timer.Timers;

/**
 * The results that wait at the {@link OutputGate}. Each is completed on a callback thread of its own, as its
 * continuation may wait for a later commit, or for another result of the same one. The exception is one that is
 * {@linkplain SystemFuture#onlyAwait only awaited}. Any thread.
 */
public final class HeldResults {

    private static final Duration CHECK_INTERVAL = Duration.ofMillis(50);

    final OutputGate gate;
    final AnswerRoom room;
    private final Callbacks callbacks;
    private final Timers timers;
    private final TimeSource time;
    private final Duration timeout;
    /** True while a check is due: set after a result is held, cleared by the check before it reads anything. */
    private final AtomicBoolean checkDue = new AtomicBoolean();
    /** Whether the last check found a result that had waited since the one before. Volatile: read by the workers. */
    private volatile boolean stalled;

    /**
     * The held results of one system.
     *
     * @param timeout how long a result is held that has no timeout of its own
     */
    public HeldResults(Ingress ingress, Callbacks callbacks, Timers timers, TimeSource time, Duration timeout) {
        this.gate = ingress.gate();
        this.room = ingress.room().answers();
        this.callbacks = callbacks;
        this.timers = timers;
        this.time = time;
        this.timeout = timeout;
    }

    /** Completes a future once {@link OutputGate#holdAnswer} lets it, unless an earlier outcome waits for it. */
    <T> void hold(SystemFuture<T> future, UserCode.Outcome<T> outcome, long commit, long cause, long confirmation) {
        if (!future.decide()) {
            return;
        }
        if (stalled && future instanceof AskFuture ask) { // measuring costs too much for answers that leave at once
            room.charge(ask.to(), ask, Heap.sizeOf(outcome.value()));
        }
        if (gate.holdAnswer(commit, cause, confirmation, new Result<>(future, outcome))) {
            checkLater();
        }
    }

    private void checkLater() {
        if (!checkDue.get() && checkDue.compareAndSet(false, true)) {
            timers.after(CHECK_INTERVAL, this::check);
        }
    }

    private void check() {
        checkDue.set(false);
        long now = time.nanoTime();
        for (OutputGate.Output late : gate.withdraw(output -> output instanceof Result<?> one && one.isLate(now))) {
            late.fail(((Result<?>) late).timedOut());
        }
        stalled = gate.hasHeldSince(now - CHECK_INTERVAL.toNanos());
        if (!gate.isIdle()) {
            checkLater();
        }
    }

    private final class Result<T> implements OutputGate.Output {

        private final SystemFuture<T> future;
        private final UserCode.Outcome<T> outcome;
        private final long since = time.nanoTime();

        Result(SystemFuture<T> future, UserCode.Outcome<T> outcome) {
            this.future = future;
            this.outcome = outcome;
        }

        boolean isLate(long now) {
            return (future instanceof AskFuture ask ? ask.isLate(now) : now - since >= Durations.nanos(timeout))
                    && time.timesOut();
        }

        AskTimeoutException timedOut() {
            return future instanceof AskFuture ask
                    ? ask.late(whyHeld())
                    : new AskTimeoutException("No result within " + timeout + ": " + whyHeld());
        }

        @Override
        public void release() {
            if (future.handOver(outcome)) {
                return;
            }
            if (future.isOnlyAwaited()) {
                UserCode.complete(future, outcome);
            } else {
                callbacks.run(() -> UserCode.complete(future, outcome));
            }
        }

        @Override
        public void fail(KayException reason) {
            callbacks.fail(future, reason);
        }
    }

    String whyHeld() {
        return "the outcome is not yet durable, as " + gate.delay();
    }
}
