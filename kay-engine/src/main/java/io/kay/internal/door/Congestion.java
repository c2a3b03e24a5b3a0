package io.kay.internal.door;

import java.util.concurrent.atomic.AtomicIntegerArray;

import io.kay.internal.guard.UsesReserve;
import io.kay.internal.message.Envelope;
import io.kay.internal.route.Mailbox;
import io.kay.internal.route.Outbox;
import io.kay.internal.route.Registry;
import io.kay.message.Block;

/**
 * Keeps handlers and other domains from filling the memory through an inbox, although they cannot wait for room in it.
 * Any thread.
 *
 * <p>First, the classes of the messages that they add to a congested inbox are {@linkplain Overload#congest blocked}, and
 * in turn those whose handlers send them. Outside senders of these classes wait, in all domains, and all others pass.
 *
 * <p>What was accepted before may still multiply. So a partition that sends to an overflowing inbox <em>yields</em>: it
 * leaves its own messages unread while the recipient catches up. It never yields to one that waits for it or is idle.
 */
public final class Congestion {

    /** In the place of a lane. */
    public static final int NONE = -1;
    /** A longer chain of yielding partitions is taken for a circle. */
    private static final int MAX_CHAIN = 16;

    private final InboxRoom room;
    private final Registry registry;
    private final Overload overload;
    /** By lane, 1 more than the lane to which its partition yields. Written by its owner; others only take it as a hint. */
    private final AtomicIntegerArray yielding;

    Congestion(InboxRoom room, Overload overload) {
        this.room = room;
        this.registry = room.registry;
        this.overload = overload;
        this.yielding = new AtomicIntegerArray(registry.mailboxes().size());
    }

    /**
     * Looks at what a producer is about to publish. The thread of its outbox only.
     *
     * @param own the lane of the producer, or {@link #NONE}
     * @return a lane of this domain to which it should yield, or {@link #NONE}
     */
    public int check(Outbox outbox, int own) {
        int overflowing = NONE;
        for (int i = 0; i < outbox.touchedCount(); i++) {
            int lane = outbox.touched(i);
            boolean here = lane < registry.mailboxes().size();
            if ((here || registry.leaves(lane)) && lane < registry.lanes() && room.isCongested(lane)) {
                if (outbox.messages(lane) > 0 && !(here && isBuiltIn(registry.mailbox(lane)))) {
                    blockClasses(outbox.block(lane), lane);
                }
                if (here && own != NONE && isWorthWaitingFor(lane, own)) {
                    overflowing = lane;
                }
            }
        }
        return overflowing;
    }

    /** kay's own actors limit the work that they accept themselves. */
    private static boolean isBuiltIn(Mailbox mailbox) {
        return mailbox.type().type().isAnnotationPresent(UsesReserve.class);
    }

    private void blockClasses(Block block, int lane) {
        int seen = NONE;
        for (int at = 0; at < block.end(); at += Envelope.length(block, at)) {
            short tag = Envelope.tag(block, at);
            if (tag != seen && Envelope.isFromUser(Envelope.kind(block, at))) {
                seen = tag;
                Class<?> message = registry.messages().of(tag).codec().type();
                if (overload.whyBlocked(message) == null) {
                    overload.congest(message, name(lane), () -> room.isCongested(lane));
                }
            }
        }
    }

    private String name(int lane) {
        String inbox = registry.leaves(lane) ? "domain " + registry.domainOf(lane) : registry.mailbox(lane).toString();
        return registry.isAlone() ? inbox : inbox + " in domain " + registry.domain();
    }

    /** Whether the partition of a lane should go on yielding to another lane. */
    public boolean isWorthWaitingFor(int lane, int own) {
        int last = lane;
        for (int steps = 0; last != own && !registry.mailbox(last).isPaused() && steps < MAX_CHAIN; steps++) {
            int next = yielding.get(last) - 1;
            if (next == NONE) {
                return registry.mailbox(last).isScheduled() && room.isOverflowing(lane);
            }
            last = next;
        }
        return false;
    }

    /** Tells the others to which lane a partition yields, or {@link #NONE}. */
    public void yields(int own, int lane) {
        yielding.set(own, lane + 1);
    }
}
