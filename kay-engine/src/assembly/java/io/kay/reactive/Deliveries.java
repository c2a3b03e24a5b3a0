package io.kay.reactive;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs many tasks that are usually brief, but may block. A thread for each would cost more than the task, so one thread
 * runs task after task. Before each, it sees to it that another thread is on its way for the rest. So a task that
 * blocks holds up no other. Any thread.
 */
final class Deliveries implements Executor {

    private final Executor threads;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    /** Whether a thread is on its way. Volatile: set after a task is added, cleared before the thread takes any. */
    private final AtomicBoolean called = new AtomicBoolean();

    Deliveries(Executor threads) {
        this.threads = threads;
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
        callThread();
    }

    private void callThread() {
        if (!called.get() && !tasks.isEmpty() && !called.getAndSet(true)) {
            threads.execute(this::work);
        }
    }

    private void work() {
        called.set(false);
        for (Runnable task; (task = tasks.poll()) != null;) {
            callThread();
            task.run();
        }
    }
}
