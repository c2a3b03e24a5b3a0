package io.kay.internal.route;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicLongArray;

import org.jspecify.annotations.Nullable;

/**
 * Records which external outboxes hold messages for which partition: one word per partition, one bit per outbox.
 * Writers set bits, the partition's owner takes them. Every external message reads a word, so no two words share a
 * processor cache line.
 *
 * <p>A second word for each partition says which outboxes have an open block for it. Whoever sends to the partition gets
 * behind these blocks, so a message follows all whose send has returned.
 */
public final class PendingOutboxes {

    /** Longs between two words: two cache lines of 64 bytes, as processors fetch lines in pairs. */
    private static final int APART = 16;

    private final AtomicLongArray words;
    /** Set before the first message is sent, which publishes it. */
    private @Nullable Publisher publisher;

    /** Takes the open blocks of some outboxes to the inbox of a lane. */
    public interface Publisher {
        void publish(int lane, long outboxes);
    }

    PendingOutboxes(int partitions) {
        words = new AtomicLongArray((partitions + 1) * APART);
    }

    private static int index(int lane) {
        return (lane + 1) * APART;
    }

    /**
     * Whether an outbox's bit is set. The caller must hold the outbox's lock. The owner will still see a bit found set
     * here: it takes the bits (a full fence) before it takes the lock.
     */
    public boolean contains(int lane, int outbox) {
        return (words.getAcquire(index(lane)) & 1L << outbox) != 0;
    }

    /** Sets an outbox's bit; a full fence. The caller must then schedule the partition. */
    public void add(int lane, int outbox) {
        words.accumulateAndGet(index(lane), 1L << outbox, (bits, more) -> bits | more);
    }

    /** Whether no outbox holds messages. A volatile read, for the owner's last check. */
    boolean isEmpty(int lane) {
        return words.get(index(lane)) == 0;
    }

    /** The outboxes with an open block for a lane. A bit that is read as clear has its block in the inbox. */
    public long open(int lane) {
        return words.getAcquire(index(lane) + 1);
    }

    /** An outbox has written to a new block, or has put that into the inbox. A full fence, under the lock of that outbox. */
    public void open(int lane, int outbox, boolean isOpen) {
        words.getAndAdd(index(lane) + 1, isOpen ? 1L << outbox : -(1L << outbox));
    }

    public void publishBy(Publisher ofOutboxes) {
        publisher = ofOutboxes;
    }

    /** Puts all that external threads have sent to a lane into its inbox. The caller holds the lock of no outbox. */
    public void publishOpen(int lane) {
        long open = open(lane);
        if (open != 0) {
            Objects.requireNonNull(publisher).publish(lane, open);
        }
    }

    /** Clears all bits and returns their old values. Owner only. */
    public long take(int lane) {
        return words.getAcquire(index(lane)) == 0 ? 0 : words.getAndSet(index(lane), 0);
    }
}
