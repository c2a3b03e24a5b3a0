package io.kay.internal.worker;

import java.lang.ref.WeakReference;

import org.jspecify.annotations.Nullable;

import io.kay.internal.turn.Runner;

/**
 * Tells most threads that they are no workers, by one read of memory that hardly ever changes. Asking the workers would
 * take their cache lines from them at each send. A thread needs to see only its own mark, so nothing is ordered.
 */
public final class WorkerMarks {

    private static final boolean[] MARKS = new boolean[1 << 14];

    /** The worker that a thread has run last. The thread may outlive its system. */
    private static final ThreadLocal<WeakReference<Runner>> LAST = new ThreadLocal<>();

    private WorkerMarks() {}

    /** The calling thread is about to run handlers that may be undone. */
    static void mark(WeakReference<Runner> worker) {
        if (!worker.equals(LAST.get())) { // each turn comes here, and a store costs the barriers of the garbage collector
            LAST.set(worker);
            MARKS[index()] = true;
        }
    }

    /** False only for a thread that runs no such handlers. */
    private static boolean isMarked() {
        return MARKS[index()];
    }

    /** Whether the calling thread runs a handler that may be undone, in any system of this process. */
    public static boolean isInUndoableHandler() {
        Runner worker = current();
        return worker != null && worker.call().isOpen();
    }

    /** The worker that the calling thread is, if it runs handlers that may be undone. */
    public static @Nullable Runner current() {
        WeakReference<Runner> last = isMarked() ? LAST.get() : null;
        Runner worker = last == null ? null : last.get();
        return worker != null && worker.isCurrentThread() ? worker : null;
    }

    private static int index() {
        return (int) Thread.currentThread().threadId() & (MARKS.length - 1);
    }
}
