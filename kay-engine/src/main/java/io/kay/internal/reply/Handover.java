package io.kay.internal.reply;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

import org.jspecify.annotations.Nullable;

import io.kay.internal.guard.UserCode;

/**
 * Passes an answer from the output gate straight to the thread that waits for it, which then completes the future. The
 * gate must not do that itself, as it would run continuations on a worker. So without a waiting thread it needs a
 * callback thread, which costs more than the rest of an ask. Any thread.
 */
final class Handover {

    private final CompletableFuture<Object> answer;
    /** Volatile, as is the next: each side writes its own and then reads the other, so one of them sees both. */
    private volatile UserCode.@Nullable Outcome<Object> offered;
    /** What the waiting thread watches in the place of the answer. No user can add a continuation to it. */
    private volatile @Nullable CompletableFuture<Boolean> waiter;

    Handover(CompletableFuture<Object> answer) {
        this.answer = answer;
    }

    /** Returns whether a thread has taken the outcome. If not, the caller must have the answer completed. */
    boolean offer(UserCode.Outcome<Object> outcome) {
        offered = outcome;
        CompletableFuture<Boolean> taker = waiter;
        return taker != null && taker.complete(true);
    }

    /** Returns when the answer is complete, or with the flag set if the thread is interrupted. */
    void await(AnswerWait spinning) {
        CompletableFuture<Boolean> taker = new CompletableFuture<>();
        waiter = taker;
        if (offered == null && !answer.isDone()) {
            spinning.await(taker);
            sleep(taker);
        }
        taker.complete(false); // a later offer finds nobody
        UserCode.Outcome<Object> outcome = offered;
        if (outcome != null) {
            UserCode.complete(answer, outcome);
        }
    }

    private void sleep(CompletableFuture<Boolean> taker) {
        if (taker.isDone()) {
            return;
        }
        UserCode.whenDone(answer, (_, _) -> taker.complete(false)); // as by a timeout, or by another domain
        try {
            taker.get();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException e) {
            throw new IllegalStateException("Nothing fails this future", e);
        }
    }
}
