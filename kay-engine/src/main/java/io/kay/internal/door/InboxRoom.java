package io.kay.internal.door;

import java.util.function.ToLongFunction;

import org.jspecify.annotations.Nullable;

import io.kay.internal.guard.Heap;
import io.kay.internal.inbox.BlockPool;
import io.kay.internal.inbox.Inbox;
import io.kay.internal.memory.MemoryBudget;
import io.kay.internal.message.MessageType;
import io.kay.internal.route.Registry;
import io.kay.internal.route.Routing;

/**
 * Limits the memory that the inboxes take, outside the heap and on it: each inbox, and all together. Any thread.
 *
 * <p>An inbox always has a share. Beyond it, it has room while all queues hold less than half of their
 * {@link QueueLimit}, and while the blocks take less than is left for new state. A nearly empty inbox, the usual case,
 * looks only at itself.
 *
 * <p>Senders from outside wait at that mark. Handlers and other domains cannot, so they go on, and {@link Congestion}
 * holds back what causes their messages. At three quarters of the total they are held back themselves.
 */
public final class InboxRoom {

    private static final long MIN_ARRIVALS = 2 << 20;
    /** Queues may take 1/4 of the heap. */
    private static final int HEAP_PART = 4;
    /** A few blocks take more than a small limit, so below this one only the bytes of the messages count. */
    private static final long MIN_MEMORY_LIMIT = 1 << 20;
    /** In a full memory, an inbox keeps 1/4 of its share, and at least these bytes of it. */
    private static final int TIGHT_PART = 4;
    private static final long MIN_TIGHT_SHARE = 256 << 10;
    /** Outside senders may fill the stream to one domain with 1/8 of the total. */
    private static final int STREAM_PART = 8;

    final Registry registry;
    final AnswerRoom answers;
    final BlockPool blocks;
    private final QueueLimit outside;
    private final QueueLimit heap;
    private final long limit;
    private final long memoryLimit;
    private final long share;
    private final long tightShare;
    private final long heapShare;
    /** What is on its way when a congested domain says so must still fit there, or it would hold up the whole stream. */
    private final long streamLimit;
    /** What may wait for the handlers of this domain in a full memory before other domains must wait. */
    private final long arrivals;

    /**
     * The room of one system.
     *
     * @param machine its part of the memory of a machine that has other domains too, if any
     */
    public InboxRoom(Routing routing, long limit, long total, MemoryBudget.@Nullable Share machine) {
        int domains = machine == null ? 1 : machine.domains();
        this.registry = routing.registry();
        this.blocks = routing.blocks();
        this.outside = new QueueLimit(total, () -> 0);
        this.heap = new QueueLimit(Heap.MAX_BYTES / HEAP_PART, machine == null ? () -> 0 : machine::othersQueuedOnHeap);
        this.answers = new AnswerRoom(heap, registry.types().size(), domains);
        this.limit = limit;
        this.memoryLimit = Math.max(limit, MIN_MEMORY_LIMIT);
        // Every other lane is essential and stays short, so the shares take a quarter. There may be no lane at all.
        this.share = total / 2 / Math.max(1, registry.lanes());
        this.tightShare = Math.min(share, Math.max(MIN_TIGHT_SHARE, share / TIGHT_PART));
        this.heapShare = heap.share(registry.mailboxes().size() * domains);
        this.streamLimit = Math.max(MIN_MEMORY_LIMIT, total / STREAM_PART);
        this.arrivals = Math.max(MIN_ARRIVALS, total / 2 / domains);
        outside.count(() -> all(Inbox::memory));
        heap.count(() -> all(Inbox::heap));
        if (machine != null) {
            machine.queuesOnHeap(heap::ownBytes);
        }
    }

    /** The common limit of the queues outside the heap, which is {@code kay.inbox.total-limit}. */
    public QueueLimit outside() {
        return outside;
    }

    /** The common limit of the queues on the heap. All domains of a machine share it. */
    public QueueLimit heap() {
        return heap;
    }

    /** The room for the answers that callers wait for. */
    public AnswerRoom answers() {
        return answers;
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
        Inbox inbox = registry.inbox(lane);
        long memory = inbox.memory();
        return (memory < limit || (memory < memoryLimit && inbox.bytes() < limit)) && fitsHeap(inbox)
                && (memory < streamLimit || !registry.leaves(lane))
                && (memory < tightShare || (!blocks.isTight() && (memory < share || outside.isHalfFree())));
    }

    private boolean fitsHeap(Inbox inbox) {
        return inbox.heap() < heapShare || heap.isHalfFree();
    }

    /** Whether a lane has room for a sender that must leave half of it to the threads of this process. */
    public boolean isHalfFree(int lane) {
        return registry.inbox(lane).bytes() < limit / 2 && isIn(lane);
    }

    /** Whether an inbox takes memory that others need. The limit of a single inbox does not count here. */
    boolean isCongested(int lane) {
        Inbox inbox = registry.inbox(lane);
        return !fitsHeap(inbox) || (inbox.memory() >= share && (blocks.isTight() || !outside.isHalfFree()));
    }

    /** Whether a congested inbox has gone on growing, so that accepted work must wait before it adds more. */
    boolean isOverflowing(int lane) {
        Inbox inbox = registry.inbox(lane);
        return (inbox.memory() >= 2 * share && (blocks.isTight() || outside.isNearlyFull(outside.bytes())))
                || (inbox.heap() >= 2 * heapShare && heap.isNearlyFull(heap.bytes()));
    }

    /**
     * Whether there is room for more messages of other domains, which do not wait for a single inbox. Only inboxes count,
     * as other queues may need those messages to become shorter.
     */
    public boolean isLeft() {
        return !outside.isNearlyFull(all(Inbox::memory)) && !heap.isNearlyFull(all(Inbox::heap))
                && (!blocks.isTight() || staying(Inbox::memory) < arrivals);
    }

    /** Without what waits to leave: two domains that have much for each other must go on taking it. */
    private long staying(ToLongFunction<Inbox> measure) {
        long bytes = 0;
        for (int lane = 0; !registry.leaves(lane); lane++) {
            bytes += measure.applyAsLong(registry.inbox(lane));
        }
        return bytes;
    }

    private long all(ToLongFunction<Inbox> measure) {
        return staying(measure) + registry.others().sum(measure);
    }

    /** Why a lane has no room, for error messages. */
    String reason(int lane) {
        Inbox inbox = registry.inbox(lane);
        long memory = inbox.memory();
        if (inbox.bytes() >= limit || memory >= memoryLimit) {
            return "holds " + (inbox.bytes() >= limit ? inbox.bytes() : memory) + " bytes, the limit is " + limit
                    + " (kay.inbox.limit)";
        }
        if (memory >= streamLimit && registry.leaves(lane)) {
            return "holds " + memory + " bytes, the limit is " + streamLimit + " (an eighth of kay.inbox.total-limit)";
        }
        if (!fitsHeap(inbox)) {
            return "and the calls that wait there take " + inbox.heap() + " bytes of the heap, " + heap.whyFull()
                    + " (a quarter of -Xmx)";
        }
        return "holds " + memory + " bytes, "
                + (blocks.isTight() ? "and the inboxes take more memory than is left for new state (kay.memory-limit)"
                        : outside.whyFull() + " (kay.inbox.total-limit)");
    }
}
