package io.kay.internal.route;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

import org.jctools.queues.varhandle.MpscUnboundedVarHandleArrayQueue;
import org.jspecify.annotations.Nullable;

/** Tasks for a partition's owner to run while no handler runs. Any thread adds them; the owner runs them. */
public final class TaskQueue {

    private static final int CHUNK = 16;

    private final MpscUnboundedVarHandleArrayQueue<Task> tasks = new MpscUnboundedVarHandleArrayQueue<>(CHUNK);
    /** Tasks that change nothing, so they may also run between two rows of a broadcast. */
    private final MpscUnboundedVarHandleArrayQueue<Task> copies = new MpscUnboundedVarHandleArrayQueue<>(CHUNK);
    /**
     * Number of tasks: one read instead of four, as the owner checks constantly and rarely finds any. A volatile add
     * counts a task after it is queued and before the partition is scheduled. The owner uses volatile reads. It may
     * take a task before it is counted, so this may briefly be negative.
     */
    private final AtomicInteger count = new AtomicInteger();

    private record Task(Runnable run, Consumer<Throwable> abandon, boolean onlyReads) {}

    private record Abandonment(Consumer<Throwable> abandon, Throwable reason) implements Runnable {

        @Override
        public void run() {
            abandon.accept(reason);
        }
    }

    /**
     * Adds a task.
     *
     * @param abandon called instead if the system stops first
     */
    void add(Runnable task, Consumer<Throwable> abandon, boolean onlyReads) {
        tasks.offer(new Task(task, abandon, onlyReads));
        count.incrementAndGet();
    }

    /** As {@link #add}, for a task that changes nothing. */
    void addCopy(Runnable copy, Consumer<Throwable> abandon) {
        copies.offer(new Task(copy, abandon, true));
        count.incrementAndGet();
    }

    /** Whether there are no tasks. Any thread. */
    public boolean isEmpty() {
        return count.get() == 0;
    }

    /** Whether a task waits that may change something. Owner only. */
    public boolean hasChanges() {
        return !isEmpty() && !tasks.isEmpty();
    }

    /** Whether {@link #runNext} is known to run a task that changes nothing after all. Owner only. */
    public boolean nextOnlyReads() {
        Task next = tasks.peek();
        return next != null && next.onlyReads;
    }

    /** Runs the next task that may change something, if there is one. Owner only. */
    public boolean runNext() {
        return !isEmpty() && runNext(tasks);
    }

    /**
     * Runs one task that changes nothing, if there is one. A snapshot asks for the next copy as soon as one is made, so
     * a loop over all of them would keep messages waiting until everything is copied. Owner only.
     */
    public boolean runCopy() {
        return !isEmpty() && runNext(copies);
    }

    private boolean runNext(MpscUnboundedVarHandleArrayQueue<Task> queue) {
        Task task = queue.poll();
        if (task == null) {
            return false;
        }
        count.decrementAndGet();
        task.run.run();
        return true;
    }

    /**
     * Removes all tasks. Adds their abandonments, which call user continuations, to the list for the caller to run.
     * Only after all workers have ended.
     */
    public void abandon(Throwable reason, List<Runnable> abandonments) {
        abandon(tasks, reason, abandonments);
        abandon(copies, reason, abandonments);
    }

    private static void abandon(MpscUnboundedVarHandleArrayQueue<Task> queue, Throwable reason,
            List<Runnable> abandonments) {
        for (@Nullable
        Task task = queue.poll(); task != null; task = queue.poll()) {
            abandonments.add(new Abandonment(task.abandon, reason));
        }
    }
}
