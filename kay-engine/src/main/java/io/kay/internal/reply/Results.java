package io.kay.internal.reply;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

import io.kay.PanickedException;
import io.kay.internal.door.AnswerRoom;
import io.kay.internal.door.Durability;
import io.kay.internal.door.OutputGate;
import io.kay.internal.guard.UserCode;
import io.kay.internal.lifecycle.LifeCycle;
import io.kay.internal.route.Mailbox;
import io.kay.internal.route.Scheduler;

/** Makes the futures of one system, and is the one place through which answers leave it. Any thread. */
public final class Results {

    private final LifeCycle lifeCycle;
    private final Waiting waiting;
    private final Scheduler workers;
    private final HeldResults held;
    final Durability durability;
    /** How a {@link Joiner} waits. */
    final AnswerWait joins;
    private final Diagnosis.Source diagnoses;

    /** How threads wait for results. */
    public interface Waiting {

        /** A result has been requested. */
        void created(SystemFuture<?> result);

        /**
         * A thread is about to wait for a result that is not yet available.
         *
         * @param onWorker whether the thread is a worker
         * @throws IllegalStateException if the result cannot arrive while this thread waits
         */
        void awaits(SystemFuture<?> result, boolean onWorker);
    }

    public Results(LifeCycle lifeCycle, Waiting waiting, Scheduler workers,
            Diagnosis.Source diagnoses, HeldResults held, Durability durability) {
        this.lifeCycle = lifeCycle;
        this.waiting = waiting;
        this.workers = workers;
        this.held = held;
        this.durability = durability;
        this.joins = new AnswerWait(durability);
        this.diagnoses = diagnoses;
    }

    /**
     * A result that some partitions complete.
     *
     * @param what the result, such as {@code "the answers to Price"}
     * @param partitions the partitions whose workers complete it
     */
    public <T> CompletableFuture<T> of(String what, List<Mailbox> partitions) {
        return new OfPartitions<>(this, what, partitions, null);
    }

    /** The same for one that the thread that waits for it may help to complete. */
    public <T> CompletableFuture<T> of(String what, List<Mailbox> partitions, Joiner joiner) {
        return new OfPartitions<>(this, what, partitions, joiner);
    }

    /** Lets the result for a handler bypass the gate: a crash undoes its cause and its effects together. */
    public static void keepInside(CompletableFuture<?> result) {
        ((SystemFuture<?>) result).keepInside();
    }

    /**
     * Lets an answer or a refusal leave; with commits, once all that has happened so far is durable. The first one
     * counts. May run continuations, so the caller holds no lock. Never throws.
     */
    public <T> void release(CompletableFuture<T> future, @Nullable T answer, @Nullable Throwable refusal) {
        release(future, answer, refusal, held.gate.open());
    }

    /** The same for one that follows only from the commits up to one. */
    public <T> void release(CompletableFuture<T> future, @Nullable T answer, @Nullable Throwable refusal, long cause) {
        release(future, answer, refusal, cause, Duration.ZERO);
    }

    /** The same for one that may be stale. */
    public <T> void release(CompletableFuture<T> future, @Nullable T answer, @Nullable Throwable refusal, long cause,
            Duration staleness) {
        release(future, new UserCode.Outcome<>(answer, refusal), cause, staleness, OutputGate.NO_CONFIRMATION);
    }

    /** The same for one whose confirmation was {@linkplain #requestConfirmation requested} beforehand. */
    public <T> void release(CompletableFuture<T> future, UserCode.Outcome<T> outcome, long cause, Duration staleness,
            long confirmation) {
        long commit = commitFor(cause, staleness);
        if (commit != Durability.UNGATED && future instanceof SystemFuture<T> result && !result.isInternal()) {
            held.hold(result, outcome, commit, cause, confirmation);
        } else {
            complete(future, outcome);
        }
    }

    private long commitFor(long cause, Duration staleness) {
        long commit = durability.commitForAnswer(cause);
        return commit <= cause ? commit : Math.min(commit, held.gate.neededForRead(cause, staleness));
    }

    /** As {@link OutputGate#requestConfirmation}, for an answer that may be so stale. */
    public long requestConfirmation(Duration staleness) {
        return held.gate.fencesReads() ? held.gate.requestConfirmation(commitFor(OutputGate.NO_COMMIT, staleness))
                : OutputGate.NO_CONFIRMATION;
    }

    /**
    * Completes when an answer with this cause may leave. That takes no thread for callbacks, so the continuations must be
    * kay's own, and brief.
    */
    public CompletableFuture<Boolean> clearance(long cause, Duration staleness, long confirmation) {
        Clearance clearance = new Clearance(this);
        release(clearance, new UserCode.Outcome<>(true, null), cause, staleness, confirmation);
        return clearance;
    }

    private static final class Clearance extends SystemFuture<Boolean> {

        Clearance(Results results) {
            super(results);
        }

        @Override
        boolean handOver(UserCode.Outcome<Boolean> outcome) {
            UserCode.complete(this, outcome);
            return true;
        }

        @Override
        public String about() {
            return results().whyHeld();
        }
    }

    <T> void complete(CompletableFuture<T> future, UserCode.Outcome<T> outcome) {
        UserCode.complete(future, outcome);
    }

    /** The result of a question that was not sent. If a panic is the reason, it fails once that is durable. */
    public <T> CompletableFuture<T> refused(Throwable reason) {
        if (!(reason instanceof PanickedException)
                || durability.commitForAnswer(OutputGate.NO_COMMIT) == Durability.UNGATED) {
            return CompletableFuture.failedFuture(reason);
        }
        CompletableFuture<T> result = of("the commit of a panic", List.of());
        release(result, null, reason, OutputGate.NO_COMMIT);
        return result;
    }

    /** A value that inspection has read, once the state that it saw is durable. */
    public <T> CompletableFuture<T> committed(T value) {
        CompletableFuture<T> result = of("a commit", List.of());
        release(result, value, null);
        return result;
    }

    /** As {@link AnswerRoom#isCrowded}, for so many results besides those that wait for a commit. */
    boolean isCrowded(long others) {
        return held.room.isCrowded(others + held.gate.statistics().waiting());
    }

    /** Charges an ask to the type that it asks. */
    void charge(AskFuture ask) {
        held.room.charge(ask.to(), ask, AnswerRoom.ASK_BYTES);
    }

    String whyHeld() {
        return held.whyHeld();
    }

    /** Explains why results are missing. */
    public Diagnosis diagnosis() {
        return diagnoses.begin();
    }

    void created(SystemFuture<?> result) {
        waiting.created(result);
    }

    void awaits(SystemFuture<?> result) {
        if (lifeCycle.phase() == LifeCycle.Phase.NEW) {
            lifeCycle.tickers().meetCaller(); // the thread of a StepTimer waits here for the start
        }
        if (lifeCycle.phase() == LifeCycle.Phase.NEW) {
            throw new IllegalStateException("No instance can answer yet. " + result.about()
                    + ". Wait after start(), or use thenAccept");
        }
        waiting.awaits(result, workers.isCurrent());
    }

    private static final class OfPartitions<T> extends SystemFuture<T> {

        private final String what;
        private final List<Mailbox> partitions;
        private final @Nullable Joiner joiner;

        OfPartitions(Results results, String what, List<Mailbox> partitions, @Nullable Joiner joiner) {
            super(results);
            this.what = what;
            this.partitions = partitions;
            this.joiner = joiner;
            results.created(this);
        }

        @Override
        @Nullable
        Joiner joiner() {
            return joiner;
        }

        @Override
        public String about() {
            return "Still waiting for " + what + ": "
                    + (isDecided() ? results().whyHeld() : results().diagnosis().of(partitions));
        }
    }
}
