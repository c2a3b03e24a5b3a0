package io.kay.internal.inbox;

import java.util.concurrent.atomic.AtomicLongArray;

import org.jctools.queues.varhandle.MpscUnboundedVarHandleArrayQueue;
import org.jspecify.annotations.Nullable;

import io.kay.message.Block;

/**
 * The unbounded lock-free queue of blocks to one partition. Any thread offers; only the partition's owner takes. What a
 * producer did before an offer is visible to the consumer that takes the block: the JCTools queue orders the two.
 */
public final class Inbox {

    private static final int QUEUE_CHUNK = 128;
    /** Bits for the byte count; the rest count messages of at least 16 bytes each. Enough for 16 GiB in one inbox. */
    private static final int BYTE_BITS = 34;
    private static final long BYTE_MASK = (1L << BYTE_BITS) - 1;
    /** What a queued block takes on the heap: itself, its segment, and its places in the queues. */
    private static final int BLOCK_HEAP_BYTES = 160;

    /** Messages and bytes offered, packed into one number. Volatile: producers raise it before the offer, anyone reads. */
    private static final int OFFERED = 0;
    /**
     * Messages and bytes handled, minus those that {@linkplain #bypassed bypassed} the queue. Written with release, by
     * the owner only. Readers load it with acquire before {@link #OFFERED}, so the difference is never negative, and is
     * zero once everything is handled.
     */
    private static final int HANDLED = 1;
    /** Blocks, and the bytes that they take besides their messages, packed and ordered as the two above. */
    private static final int CHARGED = 2;
    private static final int DISCHARGED = 3;
    /** Bytes on the heap besides those of blocks. Opaque: written by the owner only, and only a limit. */
    private static final int ON_HEAP = 4;
    /** The same for work that ends on other threads. Volatile updates, and only a limit. */
    private static final int OFFLOADED = 5;

    private final MpscUnboundedVarHandleArrayQueue<Block> blocks = new MpscUnboundedVarHandleArrayQueue<>(QUEUE_CHUNK);
    /** In one array, so that a producer fetches them from the owner's cache together. */
    private final AtomicLongArray counts = new AtomicLongArray(OFFLOADED + 1);

    /** Publishes a block. The caller must not touch it afterwards. Any thread. */
    public void offer(Block block) {
        long charge = sum(1, block.free());
        var _ = block.charge(charge);
        counts.getAndAdd(OFFERED, sum(block.messages(), block.end()));
        counts.getAndAdd(CHARGED, charge);
        blocks.offer(block);
    }

    /** Reports that a block takes no memory here any longer. Owner only. */
    public void left(Block block) {
        long charge = block.charge(0);
        if (charge != 0) {
            counts.setRelease(DISCHARGED, counts.getPlain(DISCHARGED) + charge);
        }
    }

    /** Charges a block that has left, but is still kept for its recipient, until the result is run. Any thread. */
    public Runnable keeps(Block block) {
        long charge = sum(1, block.capacity());
        counts.getAndAdd(CHARGED, charge);
        return () -> counts.getAndAdd(CHARGED, -charge);
    }

    /** Charges what offloaded work takes on the heap, until the result is run. Any thread. */
    public Runnable keepsOnHeap(long bytes) {
        counts.getAndAdd(OFFLOADED, bytes);
        return () -> counts.getAndAdd(OFFLOADED, -bytes);
    }

    /** Charges bytes that the owner keeps on the heap for work that waits; negative ones when it ends. Owner only. */
    public void chargeHeap(long bytes) {
        counts.setOpaque(ON_HEAP, counts.getPlain(ON_HEAP) + bytes);
    }

    /** Removes the oldest block; null if there is none. Owner only. */
    public @Nullable Block poll() {
        return blocks.poll();
    }

    /** The oldest block, left in the queue; null if there is none. Owner only. */
    public @Nullable Block peek() {
        return blocks.peek();
    }

    /** Reports that messages of a block have been handled. Owner only. */
    public void handled(int handledMessages, int handledBytes) {
        counts.setRelease(HANDLED, counts.getPlain(HANDLED) + sum(handledMessages, handledBytes));
    }

    /** Counts as pending messages that the owner received without the queue. Owner only. */
    public void bypassed(int messages, int bytes) {
        counts.setRelease(HANDLED, counts.getPlain(HANDLED) - sum(messages, bytes));
    }

    /** Whether no block is queued. Any thread; a result of true is reliable only for the owner. */
    public boolean isEmpty() {
        return blocks.isEmpty();
    }

    /** Number of messages offered but not yet handled. Any thread. */
    public long messages() {
        return open(OFFERED, HANDLED) >>> BYTE_BITS;
    }

    /** Number of bytes offered but not yet handled. Any thread. */
    public long bytes() {
        return open(OFFERED, HANDLED) & BYTE_MASK;
    }

    /** The bytes that these take outside the heap, with the unused rest of their blocks. Any thread. */
    public long memory() {
        return bytes() + (open(CHARGED, DISCHARGED) & BYTE_MASK);
    }

    /** The bytes that its blocks, and the work that waits with its owner, take on the heap. Any thread. */
    public long heap() {
        return (open(CHARGED, DISCHARGED) >>> BYTE_BITS) * BLOCK_HEAP_BYTES + counts.getOpaque(ON_HEAP)
                + counts.getOpaque(OFFLOADED);
    }

    private long open(int begun, int ended) {
        long before = counts.getAcquire(ended);
        return counts.get(begun) - before;
    }

    /** Packs both counts into one number. A total is correct if both counts fit; intermediate sums may overflow. */
    private static long sum(int messages, int bytes) {
        return ((long) messages << BYTE_BITS) + bytes;
    }
}
