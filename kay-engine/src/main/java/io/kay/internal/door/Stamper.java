package io.kay.internal.door;

import org.jspecify.annotations.Nullable;

import io.kay.internal.inbox.BlockPool;
import io.kay.internal.message.Envelope;
import io.kay.internal.route.KeyHomes;
import io.kay.internal.route.Stamp;

/**
 * Gives a {@link Stamp} to each message that may be forwarded before this domain knows the others. Only
 * {@linkplain KeyOrder#lock in the order of keys}, at a cut or before the start, unless a method says otherwise.
 */
public final class Stamper {

    /** A stamp would make anything larger too large for a block. */
    private static final int MOST_BYTES =
            BlockPool.MAX_MESSAGE_BYTES - Stamp.BYTES - Envelope.size(Envelope.QUESTION);

    private final KeyHomes homes;
    private final long run;
    private long next;

    /** Volatile: raised by the thread that takes snapshots, read by senders. */
    private volatile long floor;

    Stamper(KeyHomes homes, long run) {
        this.homes = homes;
        this.run = run;
    }

    /** Whether messages with the hash of a key get a stamp. */
    private boolean stamps(long hash) {
        return !homes.isShared() || homes.next(hash) != KeyHomes.NONE;
    }

    /**
     * The stamp for a message of a size; null if it gets none.
     *
     * @param unknown stands for the next domain while this one does not know the others
     */
    public @Nullable Stamp stamp(long hash, int bytes, int unknown) {
        return stamps(hash) && bytes <= MOST_BYTES
                ? new Stamp(run, next++, floor, homes.isShared() ? homes.next(hash) : unknown)
                : null;
    }

    /** The number of the next stamp. */
    public long next() {
        return next;
    }

    /** All numbers below this one were given before the start. */
    public void resumeAt(long number) {
        next = Math.max(next, number);
    }

    /** As {@link Stamp#floor}. Any thread. */
    public long floor() {
        return floor;
    }

    /** A snapshot is complete in which no message with a lower number is unread. Any thread. */
    public void floor(long number) {
        floor = number;
    }
}
