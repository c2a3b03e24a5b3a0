package io.kay.internal.turn;

import java.util.concurrent.CompletableFuture;

import io.kay.internal.dispatch.Dispatcher;
import io.kay.internal.timer.Timers;

/** How the turns of a system are run. */
public interface TurnExecution {

    /**
     * Starts, on the first call, the work to be done before the JIT compiles handlers. The future completes when it is
     * done, never exceptionally. Calls after that cost nothing. Any thread.
     */
    CompletableFuture<?> prepare();

    /** The dispatcher for the handlers of a partition, given the generated one. */
    Dispatcher dispatcher(TurnState turn, Dispatcher generated);

    /** Retries soon an action that could not be done yet. Any thread. */
    void retry(Timers timers, Runnable action);
}
