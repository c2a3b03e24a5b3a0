package io.kay.internal.link.stream;

import java.util.concurrent.locks.LockSupport;

/** Wakes one thread that waits for work. */
public final class Bell {

    private final Thread thread;
    /** Whether it rang since the thread last looked. The thread clears it before it looks for work, and rings follow work. */
    private volatile boolean rang;

    /** Wakes this thread. */
    public Bell(Thread thread) {
        this.thread = thread;
    }

    /** Wakes the thread. Any thread; cheap if it rang already. */
    public void ring() {
        if (!rang) {
            rang = true;
            LockSupport.unpark(thread);
        }
    }

    /** Call before looking for work. The waiting thread only. */
    public void listen() {
        rang = false;
    }

    /** Waits until it rings, at most for a time. The waiting thread only. */
    public void await(long nanos) {
        long end = System.nanoTime() + nanos;
        for (long left = nanos; !rang && left > 0; left = end - System.nanoTime()) {
            LockSupport.parkNanos(this, left); // returns at once if the thread was woken when it no longer waited
            var _ = Thread.interrupted(); // by user code that interrupts all threads; else parking would not wait again
        }
    }
}
