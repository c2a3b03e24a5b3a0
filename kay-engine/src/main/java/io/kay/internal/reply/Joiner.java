package io.kay.internal.reply;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

import org.jspecify.annotations.Nullable;

import io.kay.internal.guard.UserCode;

/**
 * The thread that waits in {@code join()} for a result, or for a future derived from it. It has to be woken anyway, so it
 * can take the last step towards the result, which a worker must not take and which would need a callback thread. Any
 * thread.
 */
public final class Joiner {

    /** What the first thread that joins waits for. Volatile, and racy: an offer that misses it is refused. */
    private final AtomicReference<@Nullable CompletableFuture<Runnable>> errand = new AtomicReference<>();

    /** Returns whether a thread has taken the step, which must not throw. At most one is taken. Never blocks. */
    public boolean offer(Runnable step) {
        CompletableFuture<Runnable> waiting = errand.get();
        return waiting != null && waiting.complete(step);
    }

    /** Returns when the future is complete, or the caller has taken a step, or at once if another thread waits here. */
    void await(CompletableFuture<?> joined, AnswerWait spinning) {
        CompletableFuture<Runnable> waiting = new CompletableFuture<>();
        UserCode.whenDone(joined, (_, _) -> waiting.complete(() -> {}));
        if (errand.compareAndSet(null, waiting)) {
            Runnable step = spinning.join(waiting);
            waiting.obtrudeValue(() -> {}); // derived futures refer to this, and must not keep what the step has
            step.run();
        }
    }
}
