package io.kay.internal.turn;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.message.Envelope;
import io.kay.internal.route.Mailbox;
import io.kay.internal.route.Outbox;
import io.kay.internal.route.PendingOutboxes;
import io.kay.internal.route.RecentSends;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;
import io.kay.internal.route.Routing;
import io.kay.internal.route.SendProbe;
import io.kay.message.Block;
import io.kay.message.Step;

/**
 * Publishes a worker's outbox when the turn ends, and a full block earlier. Blocks with births are published before all
 * others, so that no message overtakes the birth of an instance whose id it carries. A block also follows the essential
 * messages of its sender, and all that external threads have sent to its partition.
 */
public final class TurnPublisher implements Outbox.Publisher, UndoableCall.Publisher {

    private final Registry registry;
    private final Outbox outbox;
    private final UndoableCall call;
    private final PendingOutboxes pending;
    private final TimeSource time;
    private final int userLanes;
    /** When the turn began. Cached, as a clock read takes as long as handling a few messages. */
    private long now;
    private long sequence;
    /** Where the partition of the turn records what it sends; null for other producers. */
    private @Nullable RecentSends sends;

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

    public TurnPublisher(Routing routing, SendProbe probe) {
        this.registry = routing.registry();
        this.pending = registry.pending();
        this.time = registry.time();
        this.userLanes = registry.mailboxes().size();
        this.outbox = new Outbox(routing, this, probe);
        this.call = new UndoableCall(outbox, routing, this);
    }

    public Outbox outbox() {
        return outbox;
    }

    /** While it is open, this class publishes nothing: the outbox holds the blocks. */
    public UndoableCall call() {
        return call;
    }

    /** Work begins at a time in nanoseconds. */
    public void begin(long nanoTime) {
        now = nanoTime;
        sequence = time.sequence(nanoTime);
    }

    /** The work that begins is a turn of a partition, or from now on that partition records what it sends. */
    @SuppressWarnings("ReferenceEquality") // storing a reference costs the barriers of the garbage collector
    public void recordFor(Mailbox sender) {
        RecentSends next = sender.sends().areRecorded() ? sender.sends() : null;
        if (sends != next) {
            sends = next;
        }
    }

    @Override
    public long sequence(long since) {
        return sequence;
    }

    @Override
    public long now() {
        return now;
    }

    @Override
    public void report(Runnable deadLetter) {
        call.whenKept(deadLetter);
    }

    @Override
    public void publishEarly(int lane) {
        publishBirths(null);
        publish(lane, null);
    }

    /** Publishes everything. */
    public void flush() {
        flushEach(null);
    }

    /** Publishes everything a turn sent, as its worker is about to choose the next turn. */
    public void flush(NextTurn next) {
        if (outbox.touchedCount() == 1 && !outbox.hasBirths(outbox.touched(0)) && handOver(outbox.touched(0), next)) {
            outbox.forgetTouched(); // the common case of a short turn
        } else {
            flushEach(next);
        }
    }

    private void flushEach(@Nullable NextTurn next) {
        publishBirths(next);
        for (int i = 0; i < outbox.touchedCount(); i++) {
            int lane = outbox.touched(i);
            if (next == null || next.isChosen() || !handOver(lane, next)) {
                publish(lane, next);
            }
        }
        outbox.forgetTouched();
    }

    private void publishBirths(@Nullable NextTurn next) {
        if (outbox.takeBirths()) {
            for (int i = 0; i < outbox.touchedCount(); i++) {
                if (outbox.hasBirths(outbox.touched(i))) {
                    publish(outbox.touched(i), next);
                }
            }
        }
    }

    /** Passes a block directly to the partition that runs next and reads it first, so other threads never see it. */
    private boolean handOver(int lane, NextTurn next) {
        if (outbox.messages(lane) == 0 || registry.leaves(lane) || sends != null || isBehindOthers(lane)) {
            return false;
        }
        return next.takes(outbox.block(lane), registry.essential(lane), registry.mailbox(lane))
                && outbox.take(lane) != null;
    }

    private boolean isBehindOthers(int lane) {
        return lane < userLanes && (pending.open(lane) != 0 || outbox.messages(lane + userLanes) > 0);
    }

    /** Publishes the open block of a lane and has its partition scheduled. */
    public void publish(int lane, @Nullable NextTurn next) {
        if (lane < userLanes && outbox.messages(lane + userLanes) > 0) {
            publish(registry.essentialLane(registry.mailbox(lane)), next);
        }
        Block block = outbox.take(lane);
        if (block != null) {
            publish(lane, block, next);
        }
    }

    @Override
    public void publishHeld(int lane, Block block) {
        publish(lane, block, null);
    }

    private void publish(int lane, Block block, @Nullable NextTurn next) {
        long since = block.filledSince();
        Step step = block.step();
        if (step != null) {
            step.publishes(block, lane);
        }
        if (lane < userLanes) {
            pending.publishOpen(lane);
        }
        if (sends != null) {
            record(sends, lane, block);
        }
        outbox.shelf().publish(block, registry.inbox(lane));
        if (registry.leaves(lane)) {
            registry.others().ready(registry.place(lane));
        } else if (next == null) {
            registry.mailbox(lane).schedule(since);
        } else if (registry.mailbox(lane).isToBeRun(since)) {
            next.scheduled(registry.mailbox(lane));
        }
    }

    /** A block is about to be put into the inbox of a lane. */
    private void record(RecentSends recent, int lane, Block block) {
        long moment = time.sequence();
        if (!registry.leaves(lane)) {
            recent.add(registry.mailbox(lane).lane(), moment);
            return;
        }
        int last = -1;
        for (int at = 0; at < block.end(); at += Envelope.length(block, at)) {
            long to = Envelope.recipient(block, at);
            if (Envelope.isFromUser(Envelope.kind(block, at)) && Id.type(to) != last) {
                last = Id.type(to);
                // An address of all instances may be that of a trait.
                for (RegisteredType<?> type : registry.types(Id.here(to))) {
                    recent.add(registry.domainOf(lane), type.number(), moment);
                }
            }
        }
    }
}
