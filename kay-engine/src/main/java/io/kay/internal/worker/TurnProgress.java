package io.kay.internal.worker;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

import io.kay.internal.route.Mailbox;

/** How far a worker is with its turns. Its own thread reports; any thread reads. */
final class TurnProgress {

    /** Twice the number of turns begun, minus one while a turn runs. */
    private final AtomicLong progress = new AtomicLong();
    /**
     * The partition whose turn runs, and since when. Opaque: written before the release of progress, read by observers
     * after its acquire, see {@link Worker#activity()}.
     */
    private final AtomicInteger lane = new AtomicInteger();
    private final AtomicLong began = new AtomicLong();

    private long started;

    /** A turn begins. Own thread only. */
    void begin(Mailbox partition, long now) {
        lane.setOpaque(partition.lane());
        began.setOpaque(now);
        started++;
        progress.setRelease(2 * started - 1); // only this thread writes; pairs with getAcquire in get()
    }

    /** The turn has ended and published what it sent. Own thread only. */
    void end() {
        progress.setRelease(2 * started); // as in begin
    }

    /** Number of turns begun. Own thread only. */
    long started() {
        return started;
    }

    /** Odd while a turn runs. If even, all turns so far have published what they sent. */
    long get() {
        return progress.getAcquire();
    }

    /** The lane of the partition whose turn runs or ran last. */
    int lane() {
        return lane.getOpaque();
    }

    /** When that turn began. */
    long began() {
        return began.getOpaque();
    }
}
