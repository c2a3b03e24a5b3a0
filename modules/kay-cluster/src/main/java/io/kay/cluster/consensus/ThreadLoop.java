package io.kay.cluster.consensus;

import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Real time and a platform thread, which runs while the application occupies all virtual threads and pools. */
public final class ThreadLoop implements EventLoop, AutoCloseable {

    private static final int CLOSE_SECONDS = 5;

    private final long origin = System.nanoTime();
    private final ScheduledThreadPoolExecutor executor;

    /**
     * The thread starts with the first task.
     *
     * @param name of the thread
     */
    public ThreadLoop(String name) {
        executor = new ScheduledThreadPoolExecutor(1, Thread.ofPlatform().daemon().name(name).factory(),
                new ThreadPoolExecutor.DiscardPolicy());
        executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    @Override
    public long millis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - origin);
    }

    @Override
    public void schedule(Runnable task, long delay) {
        ScheduledFuture<?> _ = executor.schedule(task, delay, TimeUnit.MILLISECONDS);
    }

    /** Waits for the tasks that are due, since the caller closes the log that they write to. A stuck one is left behind. */
    @Override
    public void close() {
        executor.shutdown();
        try {
            var _ = executor.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
