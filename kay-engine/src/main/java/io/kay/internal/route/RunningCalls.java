package io.kay.internal.route;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Finds the handler call that the calling thread runs, if that call can be undone. It serves the effects that do not pass
 * through a {@link io.kay.World}, such as {@link io.kay.Timer#cancel}. Any thread.
 */
public final class RunningCalls {

    /** One for each worker that has run such a call. */
    private final List<Call> calls = new CopyOnWriteArrayList<>();

    /** The calls of one worker. */
    public interface Call {

        /** Whether the calling thread runs one. Any thread. */
        boolean isOnThisThread();

        /** Runs an action once the running call has succeeded, and never if it fails. */
        void whenKept(Runnable action);
    }

    public void add(Call call) {
        calls.add(call);
    }

    /** Runs an action at once, unless the calling thread runs a call that can be undone: then it waits for its success. */
    public void whenKept(Runnable action) {
        for (Call call : calls) {
            if (call.isOnThisThread()) {
                call.whenKept(action);
                return;
            }
        }
        action.run();
    }
}
