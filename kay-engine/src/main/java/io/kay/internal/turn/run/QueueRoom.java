package io.kay.internal.turn.run;

import java.util.List;

import io.kay.internal.extension.StoredQueue;
import io.kay.internal.memory.ChunkStorage;
import io.kay.internal.route.Mailbox;
import io.kay.internal.route.Registry;

/**
 * Measures the room for one {@link StoredQueue}, as one partition sees it.
 *
 * <p>A queue may be as large as the room that it leaves, so other work still finds some. Even a full memory has a small part for
 * it, as archiving through a task is a way to make room. Work travels to the queue as messages, which no limit can turn down
 * any more. So these count at once, with what they will take as state. Queues share their keepers' inboxes, so nobody knows
 * whose the messages there are. They count as this queue's, unless the partition has sent it next to nothing.
 */
final class QueueRoom {

    /** The part of the limit that a queue gets in a full memory. */
    private static final int LEAST_PART = 64;
    /** As state, a message takes up to half as much again for its size class, and a row. */
    private static final int GROWTH = 2;
    /** Measuring takes about as long as publishing a small event, so a partition may publish this much in between. */
    private static final long MAX_CREDIT = 16 << 10;
    /** Near the limit the credit shrinks, or all partitions together could go far beyond it. */
    private static final int CREDIT_PART = 256;
    /** The part of a queue's least room that counts as next to nothing. It is small, as each partition may send that much. */
    private static final int FEW_PART = 64;

    private final StoredQueue queue;
    private final ChunkStorage storage;
    private final int domain;
    private final List<Mailbox> keepers;
    /** Owner only. */
    private long credit;
    /** The most bytes that this partition can still have on their way to the queue. Owner only. */
    private long sent;

    /**
     * The bytes at one moment.
     *
     * @param arriving what the messages in the keepers' inboxes will take as state
     * @param waiting all of the queue, with those that count as its own
     * @param room what new work can take once they have
     * @param least what the queue gets without any room
     */
    record Level(long arriving, long waiting, long room, long least) {

        long slack() {
            return Math.max(room, least) - waiting;
        }
    }

    QueueRoom(StoredQueue queue, Registry registry, ChunkStorage storage) {
        this.queue = queue;
        this.storage = storage;
        this.domain = registry.domain();
        this.keepers = registry.types()
                .stream()
                .filter(type -> queue.keepers().contains(type.type()))
                .flatMap(type -> type.mailboxes().stream())
                .toList();
    }

    static long asState(long messageBytes) {
        return GROWTH * messageBytes;
    }

    /** Takes bytes from the credit, and returns whether it covers them. */
    boolean spend(long bytes) {
        credit -= bytes;
        sent += bytes;
        return credit >= 0;
    }

    void renewCredit(long slack) {
        credit = Math.min(MAX_CREDIT, slack / CREDIT_PART);
    }

    /** Owner only. */
    Level measure() {
        Level level = measure(sent);
        sent = Math.min(sent, level.arriving / GROWTH);
        return level;
    }

    private Level measure(long own) {
        long inInboxes = 0;
        long stored = 0;
        for (Mailbox keeper : keepers) {
            inInboxes += keeper.user().bytes();
            stored += keeper.counters().storeBytes();
        }
        long arriving = asState(inInboxes);
        long least = storage.machineLimit() / LEAST_PART;
        long counted = asState(own) <= least / FEW_PART ? Math.min(asState(own), arriving) : arriving;
        return new Level(arriving, queue.bytes(domain, stored) + counted, storage.room() - arriving, least);
    }

    /** Counts all that arrives as this queue's. Any thread. */
    boolean isFull() {
        return measure(Long.MAX_VALUE / GROWTH).slack() < 0;
    }
}
