package io.kay.door;

import org.jspecify.annotations.Nullable;

import io.kay.guard.Heap;
import io.kay.message.MessageType;
import io.kay.route.Registry;
import io.kay.store.MemoryBudget;

/**
 * Limits the bytes in the inboxes: each inbox, and all inboxes of a system together. So pending messages never take
 * more memory than the process may have, however many partitions there are. Any thread.
 *
 * <p>An inbox always has a fair share: half of the total, divided by the number of inboxes. Beyond it, an inbox has
 * room while all inboxes together hold less than half of the total. So the total holds although each inbox is checked
 * alone. A nearly empty inbox, the usual case, takes one comparison.
 */
public final class InboxRoom {

    private static final long MIN_ARRIVALS = 2 << 20;
    /** Queues may take 1/4 of the heap. */
    private static final int HEAP_PART = 4;

    final Registry registry;
    private final long limit;
    private final long half;
    private final long share;
    /** What may wait for the handlers of this domain before other domains must wait. */
    private final long arrivals;
    private final QueueLimit outside;
    private final QueueLimit heap;

    /**
     * The room of one system.
     *
     * @param machine its part of the memory of a machine that has other domains too, if any
     */
    public InboxRoom(Registry registry, long limit, long total, MemoryBudget.@Nullable Share machine) {
        int domains = machine == null ? 1 : machine.domains();
        this.outside = new QueueLimit(total, () -> 0);
        this.heap = new QueueLimit(Heap.MAX_BYTES / HEAP_PART, machine == null ? () -> 0 : machine::othersQueuedOnHeap);
        if (machine != null) {
            machine.queuesOnHeap(heap::ownBytes);
        }
        this.registry = registry;
        this.limit = limit;
        this.half = total / 2;
        this.share = Math.min(limit, half / Math.max(1, registry.lanes())); // a system may have no actor type
        this.arrivals = Math.max(MIN_ARRIVALS, half / domains);
        outside.count(this::all);
    }

    /** The common limit of the queues outside the heap, which is {@code kay.inbox.total-limit}. */
    public QueueLimit outside() {
        return outside;
    }

    /** The common limit of the queues on the heap. All domains of a machine share it. */
    public QueueLimit heap() {
        return heap;
    }

    /** Whether a lane has room for a message. Essential messages always have: they inspect and repair a full system. */
    boolean isFor(MessageType message, int lane) {
        return message.essential() || isIn(lane);
    }

    /** Whether the inbox of a lane has room; false if there is no such lane. */
    public boolean isIn(int lane) {
        if (lane >= registry.lanes()) {
            return false;
        }
        long bytes = registry.inbox(lane).bytes();
        return bytes < share || (bytes < limit && outside.bytes() < half);
    }

    /** Whether a lane has room for a sender that must leave half of it to the threads of this process. */
    public boolean isHalfFree(int lane) {
        return registry.inbox(lane).bytes() < limit / 2 && isIn(lane);
    }

    /** Whether there is room for more messages of other domains, which do not wait for a single inbox. */
    public boolean isLeft() {
        long all = all();
        return all < half && (all < arrivals || staying() < arrivals);
    }

    /** Without what waits to leave: two domains that have much for each other must go on taking it. */
    private long staying() {
        long bytes = 0;
        for (int lane = 0; !registry.leaves(lane); lane++) {
            bytes += registry.inbox(lane).bytes();
        }
        return bytes;
    }

    private long all() {
        return staying() + registry.others().bytes();
    }

    /** Why a lane has no room, for error messages. */
    String reason(int lane) {
        long bytes = registry.inbox(lane).bytes();
        return bytes >= limit ? "holds " + bytes + " bytes, the limit is " + limit + " (kay.inbox.limit)"
                : "holds " + bytes + " bytes, and all inboxes together hold " + all()
                        + "; beyond its share it may grow only while they hold less than half of the total limit, "
                        + 2 * half + " (kay.inbox.total-limit)";
    }
}
