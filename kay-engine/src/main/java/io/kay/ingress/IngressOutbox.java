package io.kay.ingress;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.kay.inbox.BlockShelf;
import io.kay.inbox.Inbox;
import io.kay.lifecycle.TimeSource;
import io.kay.message.Block;
import io.kay.message.Envelope;
import io.kay.route.Mailbox;
import io.kay.route.Outbox;
import io.kay.route.PendingOutboxes;
import io.kay.route.Routing;

/**
 * The outbox of some of the external threads. A bit tells the recipient's worker that messages wait. A block stays open
 * until it is full, or until that worker takes it or asks for it by clearing the bit. So messages gather while the
 * worker is busy, and hardly wait while it is not. Essential messages, and those to other domains, are published at
 * once. Methods need the lock, unless they say otherwise.
 */
public class IngressOutbox extends Outbox {

    private static final int KEEP = 1;
    private static final int MARK = 2;

    /** Held while writing one message or publishing one block. */
    final BriefLock lock = new BriefLock();

    private final int number;
    /** All lanes after these are essential or lead to other domains. */
    private final int userLanes;
    private final PendingOutboxes waiting;
    private final TimeSource time;
    private final IngressLog log;
    /** What to do with the next message, as bits. Once only, although a broadcast is written to many lanes. */
    private int next;
    /** Whether to publish the next message at once. */
    private boolean atOnce;
    /** The journal's ticket for the last message kept, 0 for none. */
    private long ticket;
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

    private record HeldBlock(Block block, Inbox inbox) {}

    /**
     * Creates an outbox.
     *
     * @param number the bit that stands for it
     * @param log keeps its messages
     */
    public IngressOutbox(Routing routing, int number, TimeSource time, IngressLog log) {
        super(routing);
        this.number = number;
        this.userLanes = routing.registry().mailboxes().size();
        this.waiting = routing.registry().pending();
        this.time = time;
        this.log = log;
    }

    @Override
    protected void written(int lane, boolean spawning) {
        if (held != null) {
            return;
        }
        if (atOnce || lane >= userLanes) {
            atOnce = false;
            publish(lane);
            return;
        }
        if (!waiting.contains(lane, number)) {
            if (isFilling(lane)) {
                publish(lane); // the owner knows of the block and asks for it
            } else {
                waiting.add(lane, number);
                schedule(registry.mailbox(lane), now());
            }
        }
    }

    @Override
    protected void publish(Block block, BlockShelf shelf, Inbox inbox) {
        if (held == null) {
            shelf.publishCopy(block, inbox);
        } else {
            held.add(new HeldBlock(block, inbox));
        }
    }

    @Override
    protected void schedule(Mailbox mailbox, long since) {
        if (held != null || !mailbox.isToBeRun(since)) {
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
    protected long now() {
        return time.nanoTime();
    }

    @Override
    protected void tell(Runnable telling) {
        if (untold == null) {
            untold = new ArrayList<>();
        }
        untold.add(telling);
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

    /** Whether the open block of a lane already holds more than one message. */
    boolean isFilling(int lane) {
        Block block = open(lane);
        return block != null && block.messages() > 1;
    }

    /** Has the next message published at once, not when the recipient's worker asks for it. */
    void publishNext() {
        atOnce = true;
    }

    /** Has the next message journaled. */
    void keepNext() {
        next |= KEEP;
        ticket = 0;
    }

    /** Has the next message marked as one of a guest. */
    public void markNext() {
        next |= MARK;
    }

    /** Ends journaling and marking, and returns the ticket of the message kept, 0 if none was. */
    long kept() {
        next = 0;
        atOnce = false;
        return ticket;
    }

    @Override
    protected void writing(Block block, int start, int end) {
        if (next != 0) {
            int what = next;
            next = 0;
            if ((what & MARK) != 0) {
                Envelope.markFromGuest(block, start);
            }
            if ((what & KEEP) != 0 && registry.isHere(Envelope.recipient(block, start))) { // else its domain keeps it
                ticket = log.append(block, start, end);
            }
        }
    }

    @Override
    protected boolean onlySettledIds() {
        return log.isOn();
    }

    @Override
    protected void beforePublishing() {
        // A spawn may be overtaken here: the partition then fetches from all ingress outboxes, see BirthWaitlist.
    }

    /** Publishes the messages that wait for a partition. */
    void publishFor(Mailbox mailbox) {
        publish(mailbox.lane());
    }

    /** Publishes a block of a {@link SendBatch}, after the messages that wait for the same partition. */
    void publish(int lane, Block batch) {
        if (batch.messages() == 0) { // its only message could not be written
            shelf().release(batch);
            return;
        }
        publish(lane);
        long now = now();
        batch.fill(now);
        if (held == null) {
            shelf().publish(batch, registry.inbox(lane)); // no copy: its writer does not fence after each message
        } else {
            held.add(new HeldBlock(batch, registry.inbox(lane)));
        }
        schedule(registry.mailbox(lane), now);
    }

    /** A {@link SendBatch} has taken a message. Needs no lock. */
    void batched(long to, Object message) {
        sent(to, message);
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
            waited.forEach(one -> one.inbox.offer(one.block));
        }
        for (int lane = 0; lane < registry.lanes(); lane++) {
            publish(lane);
        }
    }
}
