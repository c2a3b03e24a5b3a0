package io.kay.internal.route;

import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;

/**
 * The statistics of one partition. The owner counts in plain fields and publishes them when a turn ends. It writes with
 * setRelease and readers use getAcquire, so a thread that sees a turn's messages also sees its counts.
 */
public final class Counters {

    private static final int INSTANCES = 0;
    private static final int STORE_BYTES = 1;
    private static final int HANDLED = 2;
    private static final int DEAD = 3;
    private static final int PANICS = 4;
    private static final int REFUSED = 5;
    private static final int TURNS = 6;
    private static final int TURN_NANOS = 7;

    /** One array, so that a turn writes few cache lines. */
    private final AtomicLongArray published = new AtomicLongArray(TURN_NANOS + 1);
    private final LongAdder rejected = new LongAdder();
    private final LongAdder misdirected = new LongAdder();
    /** Apart from the others, so that a turn without a failure publishes nothing more. */
    private final LongAdder failures = new LongAdder();

    // The owner's own counts. No other thread may read them.

    /** Messages handled; a broadcast counts once per instance. Turns are paced by it, so it includes the next. */
    public long handled;
    /** Births that only came with a message by key, and that users do not count as messages of their own. */
    public long uncounted;
    /** Messages whose recipient was dead or unknown. */
    public long dead;
    /** Messages by key that were passed on to a later domain. */
    public long forwarded;
    /** Panics. */
    public long panics;
    /** Births refused by their handlers. */
    public long refused;
    /** Turns run. */
    public long turns;
    /** Time spent in turns, in nanoseconds. */
    public long turnNanos;

    /**
     * Shows the owner's counts to other threads. Owner only, at the end of a turn.
     *
     * @param instancesNow number of instances alive
     * @param storeBytesNow memory used by rows and slots, in bytes
     */
    public void publish(long instancesNow, long storeBytesNow) {
        published.setRelease(INSTANCES, instancesNow);
        published.setRelease(STORE_BYTES, storeBytesNow);
        published.setRelease(HANDLED, handled - uncounted);
        published.setRelease(DEAD, dead);
        published.setRelease(PANICS, panics);
        published.setRelease(REFUSED, refused);
        published.setRelease(TURN_NANOS, turnNanos);
        published.setRelease(TURNS, turns);
    }

    /** Births that came with messages by key have made no instance. Owner only. */
    public void birthsInVain(int births) {
        handled += births;
        uncounted += births;
    }

    /** An external message was not enqueued, because the inbox was full. Any thread. */
    public void reject() {
        rejected.increment();
    }

    /** A message was not enqueued because the type does not understand it. Any thread. */
    void misdirected() {
        misdirected.increment();
    }

    /** A call has failed, and is undone. */
    public void failed() {
        failures.increment();
    }

    /** {@return the number of calls that have failed and are undone} */
    public long failures() {
        return failures.sum();
    }

    /** {@return the number of instances alive} */
    public long instances() {
        return published.getAcquire(INSTANCES);
    }

    /** {@return the memory used by rows and slots, in bytes} */
    public long storeBytes() {
        return published.getAcquire(STORE_BYTES);
    }

    /** {@return the number of messages handled; a broadcast counts once per instance} */
    public long handled() {
        return published.getAcquire(HANDLED);
    }

    /** {@return the number of messages to a dead or unknown instance, or to a type that does not understand them} */
    public long dead() {
        return published.getAcquire(DEAD) + misdirected.sum();
    }

    /** {@return the number of panics} */
    public long panics() {
        return published.getAcquire(PANICS);
    }

    /** {@return the number of births refused by their handlers} */
    public long refusedBirths() {
        return published.getAcquire(REFUSED);
    }

    /** {@return the number of turns run} */
    public long turns() {
        return published.getAcquire(TURNS);
    }

    /** {@return the time spent in turns, in nanoseconds} */
    public long turnNanos() {
        return published.getAcquire(TURN_NANOS);
    }

    /** {@return the number of external messages that were rejected} */
    public long rejected() {
        return rejected.sum();
    }
}
