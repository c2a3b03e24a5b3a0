package io.kay.internal.door;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.message.Origin;
import io.kay.internal.route.BirthPair;
import io.kay.internal.route.Mailbox;
import io.kay.internal.route.Outbox;
import io.kay.internal.route.PendingOutboxes;
import io.kay.internal.route.Registry;
import io.kay.internal.route.Routing;
import io.kay.internal.route.SendProbe;
import io.kay.message.Block;
import io.kay.message.Moment;
import io.kay.message.TraceContext;

/**
 * The outbox of some of the external threads. A bit tells the recipient's worker that messages wait. A block stays open
 * until it is full, or until that worker takes it or asks for it by clearing the bit. So messages gather while the
 * worker is busy, and hardly wait while it is not. Essential messages, and those to other domains, are published at
 * once. Methods need the lock, unless they say otherwise.
 */
final class IngressOutbox implements Outbox.Publisher {

    /** Held while writing one message or publishing one block. */
    final BriefLock lock = new BriefLock();
    final Outbox outbox;
    final Registry registry;
    final SendProbe probe;

    private final int number;
    /** All lanes after these are essential or lead to other domains. */
    private final int userLanes;
    private final PendingOutboxes waiting;
    private final TimeSource time;
    /**
     * Partitions to hand to a worker after releasing the lock; the first one by itself, as there is rarely another. Waking
     * a worker while holding the lock would let it run in the place of this thread, only to wait for the lock.
     */
    private @Nullable Mailbox scheduled;
    private @Nullable List<Mailbox> alsoScheduled;
    /** Blocks that wait until the journal is replayed, in order; null if nothing must wait. */
    private @Nullable List<HeldBlock> held;
    /** Notifications to run after releasing the lock; null for none. */
    private @Nullable List<Runnable> untold;

    /** The lanes that were written to at the present moment. */
    private final BitSet written = new BitSet();

    /** {@link Outbox#uses} when everything was last published. */
    private int publishedUses;
    /** By lane, whether {@link PendingOutboxes#open(int)} has the bit of this outbox. */
    private final boolean[] isOpen;

    private record HeldBlock(int lane, Block block) {}

    /** An outbox whose number is the bit that stands for it. */
    IngressOutbox(Routing routing, int number, IngressExecution execution) {
        this.registry = routing.registry();
        this.number = number;
        this.userLanes = registry.mailboxes().size();
        this.isOpen = new boolean[userLanes];
        this.waiting = registry.pending();
        this.time = execution;
        this.probe = execution.probe(routing);
        this.outbox = new Outbox(routing, this, probe);
        outbox.origin(Origin.OUTSIDE);
    }

    /** Begins a moment. All of the one before is published, so nothing later can overtake it. */
    void begin(Moment moment) {
        publishWritten();
        outbox.moment(moment);
    }

    /** The same for the trace context. */
    void trace(@Nullable TraceContext context) {
        if (context != outbox.trace()) {
            publishWritten();
            outbox.trace(context);
        }
    }

    private void publishWritten() {
        for (int lane = written.nextSetBit(0); lane >= 0; lane = written.nextSetBit(lane + 1)) {
            publish(lane);
        }
        written.clear();
    }

    /** Has the recipients learn of all that was appended. */
    void announceAll() {
        for (int i = 0; i < outbox.touchedCount(); i++) {
            int lane = outbox.touched(i);
            if (outbox.messages(lane) == 0) {
                publish(lane); // returns a block that was reserved in vain
            } else {
                announce(lane);
                written.set(lane);
            }
        }
        outbox.forgetTouched();
    }

    /** Has the recipient learn of what was appended for a lane. */
    void announce(int lane) {
        if (lane >= userLanes) {
            publishUnlessHeld(lane);
            return;
        }
        if (held == null && !isOpen[lane]) {
            isOpen[lane] = true;
            waiting.open(lane, number, true);
        }
        if (held == null && !waiting.contains(lane, number)) {
            if (isFilling(lane)) {
                publish(lane); // the owner knows of the block and asks for it
            } else {
                waiting.add(lane, number);
                schedule(lane, now());
            }
        }
    }

    /** As {@link #publishUnlessHeld}, for all lanes that were written to. */
    void publishTouched() {
        for (int i = 0; i < outbox.touchedCount(); i++) {
            publishUnlessHeld(outbox.touched(i));
        }
    }

    /** Blocks that must wait stay open, or each message would take one. */
    void publishUnlessHeld(int lane) {
        if (held == null) {
            publish(lane);
        }
    }

    /** A birth may be overtaken here: its partition then fetches from all outboxes, see {@code BirthWaitlist}. */
    @Override
    public void publishEarly(int lane) {
        publish(lane);
    }

    /** Publishes a copy of the open block of a lane, so that the block stays in its writer's cache. */
    void publish(int lane) {
        Block block = outbox.take(lane);
        if (block != null && held != null) {
            held.add(new HeldBlock(lane, block));
        } else if (block != null) {
            long since = block.filledSince();
            date(lane, block);
            outbox.shelf().publishCopy(block, registry.inbox(lane));
            schedule(lane, since);
        }
        if (lane < userLanes && isOpen[lane]) {
            isOpen[lane] = false;
            waiting.open(lane, number, false);
        }
    }

    /** A call reads an inbox up to the first block that was opened later than it. So none may hide an earlier one. */
    private void date(int lane, Block block) {
        if (lane >= userLanes) {
            return;
        }
        if ((waiting.open(lane) & ~bit()) != 0) {
            block.opened(Block.UNKNOWN);
        }
        if (registry.mailbox(lane).sends().areRecorded()) { // only handlers that call need it
            block.published(time.sequence());
        }
    }

    /** Stands for it in {@link PendingOutboxes}. */
    long bit() {
        return 1L << number;
    }

    /** Publishes a block of a {@link SendBatch}, after the messages that wait for the same partition. */
    void publish(int lane, Block batch) {
        publish(lane);
        long now = now();
        batch.fill(now);
        batch.origin(Origin.OUTSIDE);
        batch.trace(outbox.trace());
        outbox.tap().publishes(lane, batch);
        if (batch.messages() == 0) { // its only message could not be written
            outbox.shelf().release(batch);
        } else if (held != null) {
            held.add(new HeldBlock(lane, batch));
        } else { // no copy: its writer does not fence after each message
            date(lane, batch);
            outbox.shelf().publish(batch, registry.inbox(lane));
            schedule(lane, now);
        }
    }

    private void schedule(int lane, long since) {
        if (registry.leaves(lane)) {
            registry.others().ready(registry.place(lane));
            return;
        }
        Mailbox mailbox = registry.mailbox(lane);
        if (!mailbox.isToBeRun(since)) {
            return;
        }
        if (scheduled == null) {
            scheduled = mailbox;
            return;
        }
        if (alsoScheduled == null) {
            alsoScheduled = new ArrayList<>();
        }
        alsoScheduled.add(mailbox);
    }

    @Override
    public long now() {
        return time.nanoTime();
    }

    @Override
    public long sequence(long now) {
        return time.sequence(now);
    }

    @Override
    public void report(Runnable deadLetter) {
        if (untold == null) {
            untold = new ArrayList<>();
        }
        untold.add(deadLetter);
    }

    /** Releases the lock, then runs pending notifications: user code, which must not hold up other senders. */
    void unlock() {
        List<Runnable> telling = untold;
        if (telling == null) {
            release();
        } else {
            untold = null;
            release();
            telling.forEach(Runnable::run);
        }
    }

    /** Releases the lock, then hands the partitions to workers that got messages. Pending notifications stay pending. */
    void release() {
        Mailbox first = scheduled;
        if (first == null) {
            lock.unlock();
            return;
        }
        List<Mailbox> others = alsoScheduled;
        scheduled = null;
        alsoScheduled = null;
        lock.unlock();
        first.enqueue();
        if (others != null) {
            others.forEach(Mailbox::enqueue);
        }
    }

    /** Whether the open block of a lane already holds more than one message. A birth and its follower count as one. */
    boolean isFilling(int lane) {
        int messages = outbox.messages(lane);
        return messages > 2 || (messages == 2 && !BirthPair.isAt(outbox.block(lane), 0));
    }

    /** Has all messages wait until {@link #publishAll}. */
    void hold() {
        held = new ArrayList<>();
    }

    /** Publishes everything, also what had to wait. */
    void publishAll() {
        List<HeldBlock> waited = held;
        held = null;
        if (waited != null) {
            for (HeldBlock one : waited) {
                registry.inbox(one.lane).offer(one.block);
                schedule(one.lane, now());
            }
        }
        if (outbox.touchedCount() > 0 || outbox.uses() != publishedUses) { // each commit asks, and most are unused
            for (int lane = 0; lane < registry.lanes(); lane++) {
                publish(lane);
            }
            outbox.forgetTouched();
            publishedUses = outbox.uses();
        }
    }
}
