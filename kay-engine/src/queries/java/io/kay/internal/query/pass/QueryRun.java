package io.kay.internal.query.pass;

import java.time.Duration;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

import org.jspecify.annotations.Nullable;

import io.kay.InspectionException;
import io.kay.internal.guard.UserCode;
import io.kay.internal.lifecycle.Pauses;
import io.kay.internal.query.heap.HeapBudget;
import io.kay.internal.query.heap.HeapBudget.Lease;
import io.kay.internal.query.heap.Shortage;
import io.kay.internal.reply.Joiner;
import io.kay.internal.route.RegisteredType;

/**
 * Gets one result within the {@link HeapBudget}. A query only reads, so it can begin again after a {@link Shortage}:
 * later if other queries have the heap, in a way that takes less if it is too large, and at once if changes have
 * overtaken it. Any thread.
 */
public final class QueryRun<T> {

    private static final Pauses PAUSES = Pauses.doubling(Duration.ofMillis(50), Duration.ofSeconds(2));

    /** What is attempted. One attempt at a time. */
    public interface Work<T> {

        CompletableFuture<T> run(Attempt attempt);

        /** Makes the next attempt take less heap than the last, and returns whether that is possible. */
        default boolean shrink() {
            return false;
        }
    }

    private final QueryHost host;
    private final RegisteredType<?> type;
    private final Duration timeout;
    private final Work<T> work;
    private final String advice;
    private final CompletableFuture<T> result;
    private final Joiner joiner = new Joiner();

    /** Volatile: whoever completes the result ends the attempt, and a new attempt checks the result after it is set. */
    private volatile Attempt attempt;
    // An attempt begins after the one before it has failed, which orders the accesses.
    private Duration waited = Duration.ZERO;
    private int shortages;

    /**
     * Runs nothing yet.
     *
     * @param timeout for all its waits together
     * @param advice how the user can make it smaller
     */
    public QueryRun(QueryHost host, RegisteredType<?> type, Duration timeout, Work<T> work, String advice) {
        this.host = host;
        this.type = type;
        this.timeout = timeout;
        this.work = work;
        this.advice = advice;
        // All futures that are derived from the result refer to the first one, so that must not get the large value.
        CompletableFuture<Boolean> first = host.results.of("a query of " + type.name(), type.mailboxes(), joiner);
        this.result = first.newIncompleteFuture();
        UserCode.whenDone(result, (_, _) -> first.complete(true));
        UserCode.whenDone(first, (_, failure) -> { // the test kit fails what a test waits for in vain
            if (failure != null) {
                result.completeExceptionally(failure);
            }
        });
        this.attempt = new Attempt(host.budget.open(), false, joiner);
    }

    public CompletableFuture<T> start() {
        UserCode.whenDone(result, (_, _) -> attempt.end());
        run();
        return result;
    }

    private void run() {
        UserCode.Outcome<CompletableFuture<T>> begun = UserCode.call(() -> work.run(attempt));
        if (begun.returned()) {
            UserCode.whenDone(Objects.requireNonNull(begun.value()), this::ended);
        } else {
            ended(null, begun.failure());
        }
    }

    /** The heap goes back before the continuations run, as these may wait for another query. */
    private void ended(@Nullable T found, @Nullable Throwable wrapped) {
        attempt.end();
        Throwable failure = wrapped == null ? null : unwrapped(wrapped);
        if (failure instanceof Shortage shortage && !result.isDone()) {
            failure = UserCode.attempt(() -> again(shortage));
            if (failure == null) {
                return;
            }
        }
        UserCode.complete(result, new UserCode.Outcome<>(found, failure == null ? null : explained(failure)));
    }

    public static Throwable unwrapped(Throwable thrown) {
        return thrown instanceof CompletionException ? Objects.requireNonNullElse(thrown.getCause(), thrown) : thrown;
    }

    private Throwable explained(Throwable failure) {
        if (!(failure instanceof OutOfMemoryError)) {
            return failure;
        }
        InspectionException full = new InspectionException("The heap ran out during a query of " + type.name()
                + "; give the JVM more, or its queries less (-D" + HeapBudget.PROPERTY + ")");
        full.addSuppressed(failure);
        return full;
    }

    private void again(Shortage shortage) {
        Attempt last = attempt;
        if (shortage.isOfView()) {
            await(host.budget.open(), last.serial, shortage).complete(true);
        } else if (!shortage.isPassing()) {
            if (last.serial && !work.shrink()) {
                throw host.refusal(
                        "The query of " + type.name() + " is too large: " + shortage.getMessage() + "; " + advice);
            }
            await(host.budget.open(), true, shortage).complete(true);
        } else if (last.lease.refused() > 0) {
            Lease queued = host.budget.queue(last.lease.refused());
            CompletableFuture<Boolean> turn = await(queued, last.serial, shortage);
            UserCode.whenDone(queued.granted, (_, _) -> host.callbacks.complete(turn, true));
        } else {
            // The pause is random, as two machines may each have a query that needs the heap of the other.
            long millis = new SplittableRandom(host.time.nanoTime() + host.registry.domain())
                    .nextLong(PAUSES.after(++shortages).toMillis());
            CompletableFuture<Boolean> turn = await(host.budget.open(), last.serial, shortage);
            host.timers.after(Duration.ofMillis(1 + millis), () -> host.callbacks.complete(turn, true));
        }
    }

    /** Prepares the next attempt, which runs when the returned future is completed. */
    private CompletableFuture<Boolean> await(Lease lease, boolean serial, Shortage reason) {
        attempt = new Attempt(lease, serial, joiner);
        if (result.isDone()) {
            attempt.end();
        }
        long since = host.time.nanoTime();
        CompletableFuture<Boolean> turn = host.waitForHeap(type, timeout, waited, String.valueOf(reason.getMessage()));
        attempt.include(turn);
        UserCode.whenDone(turn, (_, failure) -> {
            if (failure == null) {
                waited = waited.plusNanos(host.time.nanoTime() - since);
                run();
            } else {
                attempt.end();
                result.completeExceptionally(failure);
            }
        });
        return turn;
    }
}
