package io.kay.turn;

import org.jspecify.annotations.Nullable;

import io.kay.message.Block;
import io.kay.route.Mailbox;
import io.kay.route.Outbox;
import io.kay.route.Routing;

/**
 * A worker's outbox, published when the turn ends; a full block is published earlier. Blocks with spawns are published
 * before all others, so that no message overtakes the birth of an instance whose id it carries.
 */
public class TurnOutbox extends Outbox {

    private final int[] touched;
    private final boolean[] isTouched;
    private int touchedCount;
    private boolean spawns;
    /** When the turn began. Cached, as a clock read takes as long as handling a few messages. */
    private long now;
    /** Chooses the next turn of the worker whose turn ends, while this publishes. */
    private @Nullable NextTurn ending;

    /** Chooses the turn that a worker runs next, while the current one publishes what it sent. */
    public interface NextTurn {

        /** Whether the next turn is already chosen. */
        boolean isChosen();

        /** The turn that ends has scheduled a partition. */
        void scheduled(Mailbox recipient);

        /**
         * Passes a block directly to the partition that it goes to, if that partition can run next and read it first.
         * Only if no turn is chosen yet.
         *
         * @return whether the block was taken
         */
        boolean takes(Block block, boolean toEssential, Mailbox recipient);
    }

    public TurnOutbox(Routing routing) {
        super(routing);
        touched = new int[registry.lanes()];
        isTouched = new boolean[registry.lanes()];
    }

    @Override
    protected void opened(int lane) {
        if (lane < isTouched.length && !isTouched[lane]) {
            isTouched[lane] = true;
            touched[touchedCount++] = lane;
        }
    }

    @Override
    protected void written(int lane, boolean spawning) {
        spawns |= spawning;
    }

    /** A turn begins. */
    public void begin(long time) {
        now = time;
    }

    @Override
    protected long now() {
        return now;
    }

    @Override
    protected void beforePublishing() {
        if (spawns) {
            spawns = false;
            for (int i = 0; i < touchedCount; i++) {
                Block block = open(touched[i]);
                if (block != null && block.spawns()) {
                    publish(touched[i]);
                }
            }
        }
    }

    @Override
    protected void schedule(Mailbox mailbox, long since) {
        if (ending == null) {
            super.schedule(mailbox, since);
        } else if (mailbox.isToBeRun(since)) {
            ending.scheduled(mailbox);
        }
    }

    /** Publishes everything a turn sent, as its worker is about to choose the next turn. */
    public void flush(NextTurn next) {
        if (touchedCount == 1 && !spawns && handOver(touched[0], next)) { // the common case of a short turn
            isTouched[touched[0]] = false;
            touchedCount = 0;
        } else {
            flushEach(next);
        }
    }

    private void flushEach(NextTurn next) {
        ending = next;
        try {
            beforePublishing();
            for (int i = 0; i < touchedCount; i++) {
                isTouched[touched[i]] = false;
                if (next.isChosen() || !handOver(touched[i], next)) {
                    publish(touched[i]);
                }
            }
            touchedCount = 0;
        } finally {
            ending = null;
        }
    }

    /** Passes a block directly to the partition that runs next and reads it first, so other threads never see it. */
    private boolean handOver(int lane, NextTurn next) {
        Block block = open(lane);
        if (block == null || block.messages() == 0 || registry.leaves(lane)
                || !next.takes(block, registry.essential(lane), registry.mailbox(lane))) {
            return false;
        }
        taken(lane);
        return true;
    }

    /** Publishes everything. */
    public void flush() {
        beforePublishing();
        for (int i = 0; i < touchedCount; i++) {
            isTouched[touched[i]] = false;
            publish(touched[i]);
        }
        touchedCount = 0;
    }
}
