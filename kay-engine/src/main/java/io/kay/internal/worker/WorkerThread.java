package io.kay.internal.worker;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.locks.LockSupport;

/** What runs a worker: a thread of its own, or those that the domains of a pod share. Any thread. */
sealed interface WorkerThread {

    void start();

    /** Has the worker look for work, or see that it is to end. */
    void wake();

    void interrupt();

    /** Waits until the worker has ended, after it was told to, and tells whether it has. */
    boolean join(long nanos) throws InterruptedException;

    /** Whether the worker will never run again. */
    boolean hasEnded();

    /** A thread that lives as long as its worker. */
    record Own(Thread thread) implements WorkerThread {

        static Own of(ThreadFactory factory, String name, Runnable life) {
            Thread thread = Objects.requireNonNull(factory.newThread(life),
                    "The ThreadFactory given to threads(...) returned null; return a new thread");
            thread.setName(name);
            thread.setDaemon(true);
            return new Own(thread);
        }

        @Override
        public void start() {
            thread.start();
        }

        @Override
        public void wake() {
            LockSupport.unpark(thread);
        }

        @Override
        public void interrupt() {
            thread.interrupt();
        }

        @Override
        public boolean join(long nanos) throws InterruptedException {
            return thread.getState() == Thread.State.NEW || thread.join(Duration.ofNanos(nanos));
        }

        @Override
        public boolean hasEnded() {
            return thread.getState() == Thread.State.TERMINATED;
        }
    }

    /** A task, which gets a thread for one slice of time after the other. */
    record Borrowed(SharedThreads threads, SharedThreads.Task slice) implements WorkerThread {

        @Override
        public void start() {
            slice.submit();
        }

        @Override
        public void wake() {
            slice.submit();
        }

        @Override
        public void interrupt() {
            slice.interrupt();
        }

        @Override
        public boolean join(long nanos) {
            return slice.awaitRest(nanos);
        }

        @Override
        public boolean hasEnded() {
            return threads.areDead();
        }
    }
}
