package io.kay.internal.worker;

import java.util.Objects;
import java.util.Queue;

import org.jspecify.annotations.Nullable;

import io.kay.internal.route.Mailbox;
import io.kay.internal.turn.TurnPublisher;
import io.kay.internal.turn.run.Partition;
import io.kay.internal.turn.run.Partitions;
import io.kay.message.Block;

/**
 * Chooses the partition that a worker runs next: the first one to which the last turn sent something, else one from the
 * worker's queue, else one stolen from another worker. Its own thread only.
 */
final class NextPartition implements TurnPublisher.NextTurn {

    /** Every 16th turn is stolen from another worker, if one has a partition ready. */
    private static final int OTHERS_INTERVAL = 16;

    private final Workers workers;
    private final int worker;
    private final Queue<Mailbox> ready;
    private final Partitions partitions;
    /** The partition whose turn ends. */
    private @Nullable Partition ending;
    /** The partition to run next, before the queued ones. No other thread knows of it. */
    private @Nullable Mailbox chosen;

    /**
     * The choice of one worker.
     *
     * @param worker its place among the workers
     * @param ready its queue
     */
    NextPartition(Workers workers, int worker, Queue<Mailbox> ready, Partitions partitions) {
        this.workers = workers;
        this.worker = worker;
        this.ready = ready;
        this.partitions = partitions;
    }

    /**
     * Takes the partition to run; null if there is none.
     *
     * @param turns number of turns that the worker has run
     */
    @Nullable
    Mailbox take(long turns) {
        boolean othersFirst = turns % OTHERS_INTERVAL == OTHERS_INTERVAL - 1;
        Mailbox sent = takeChosen();
        if (sent != null && !(othersFirst && workers.hasReady())) {
            return sent;
        }
        if (sent != null) {
            ready.offer(sent); // two partitions that send to each other must not block the rest
        }
        Mailbox mailbox = othersFirst ? workers.takeFromOthers(worker) : ready.poll();
        if (mailbox == null) {
            mailbox = othersFirst ? ready.poll() : workers.takeFromOthers(worker);
        }
        return mailbox;
    }

    /** Takes the partition that the last turn chose; null if it chose none. */
    @Nullable
    Mailbox takeChosen() {
        Mailbox taken = chosen;
        chosen = null;
        return taken;
    }

    /** Leaves the partition that the last turn chose to any worker. */
    void putBack() {
        Mailbox sent = takeChosen();
        if (sent != null) {
            ready.offer(sent);
        }
    }

    /** The choice at the end of a partition's turn, which may pass blocks on. */
    TurnPublisher.NextTurn after(Partition partition) {
        ending = partition;
        return this;
    }

    /** Whether this partition is chosen. */
    boolean is(Mailbox partition) {
        return partition.equals(chosen);
    }

    @Override
    public boolean isChosen() {
        return chosen != null;
    }

    /**
     * The turn that ends has scheduled a partition. This worker runs the first one next, as the messages to it are
     * still in this processor's caches. Any others go to the first worker available.
     */
    @Override
    public void scheduled(Mailbox recipient) {
        if (chosen == null) {
            chosen = recipient;
        } else {
            workers.enqueue(recipient);
        }
    }

    @Override
    public boolean takes(Block block, boolean toEssential, Mailbox recipient) {
        if (!partitions.of(recipient).takes(block, toEssential, Objects.requireNonNull(ending))) {
            return false;
        }
        chosen = recipient;
        return true;
    }
}
