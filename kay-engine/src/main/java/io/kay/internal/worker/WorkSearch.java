package io.kay.internal.worker;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

import io.kay.internal.dispatch.Safepoint;
import io.kay.internal.lifecycle.Backoff;
import io.kay.internal.lifecycle.SpinHistory;
import io.kay.internal.reply.PendingAsks;

/**
 * What one worker does without work: it looks for some for a moment, then sleeps until it is woken. Only its own thread.
 */
final class WorkSearch {

    /** On a single processor, nobody could bring work meanwhile. */
    private static final int STEPS = Runtime.getRuntime().availableProcessors() > 1 ? 300 : 0;

    private final Others others;
    private final Safepoint safepoint;
    private final PendingAsks asks;
    private final Backoff steps = new Backoff(STEPS);
    private final SpinHistory history = new SpinHistory();
    /** Whether the worker sleeps. Set before its last look for work, and cleared by who wakes it: see {@link Worker#wake}. */
    private final AtomicBoolean parked;
    /** Whether it counts as one that looks for work. */
    private boolean counted;
    /** Whether it began to look by itself, not because it was woken. */
    private boolean begun;
    /** Whether it has been without work since the last turn. */
    private boolean idle;

    /** All workers of the system together. */
    interface Others {

        /** Whether the caller may look for work, too. It then counts as one that does. */
        boolean beginSearch();

        /** The caller has found work. */
        void endSearch();

        /** The caller gives up. Before it sleeps, it looks once more. */
        void giveUpSearch();

        /** Whether there is work, or the workers are to end. */
        boolean mustWake();
    }

    /**
     * The search of one worker.
     *
     * @param parked set while the worker sleeps; others clear it to wake the worker
     */
    WorkSearch(Others others, AtomicBoolean parked, Safepoint safepoint, PendingAsks asks) {
        this.others = others;
        this.parked = parked;
        this.safepoint = safepoint;
        this.asks = asks;
    }

    /**
     * The worker has found work.
     *
     * @return whether it had none for a while
     */
    boolean end() {
        if (counted) {
            counted = false;
            if (begun) {
                begun = false;
                history.ended(true);
            }
            others.endSearch();
        }
        steps.reset();
        boolean wasIdle = idle;
        idle = false;
        return wasIdle;
    }

    /** Whether the worker should look again. If not, it should {@link #sleep}. */
    boolean goesOn() {
        idle = true;
        if (!counted) {
            if (!history.isPromising() || !others.beginSearch()) {
                return false;
            }
            counted = true;
            begun = true;
        }
        return steps.await(asks.areCrowded());
    }

    /** Sleeps until there is work, or another reason to wake up. */
    void sleep() {
        parked.set(true);
        if (counted) {
            counted = false;
            others.giveUpSearch();
        }
        if (begun) {
            begun = false;
            history.ended(false);
        }
        if (!others.mustWake() && !safepoint.isWanted()) {
            LockSupport.park(others);
        }
        counted = !parked.getAndSet(false); // the thread that woke it has counted it
        steps.reset();
    }
}
