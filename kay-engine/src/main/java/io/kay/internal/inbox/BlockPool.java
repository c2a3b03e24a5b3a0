package io.kay.internal.inbox;

import java.lang.foreign.MemorySegment;
import java.time.Duration;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;

import io.kay.MessageTooLargeException;
import io.kay.internal.guard.Invariants;
import io.kay.internal.memory.ChunkStorage;
import io.kay.message.Block;

/**
 * Supplies empty blocks and takes them back, unless a {@link BlockShelf} has them at hand. Any thread.
 *
 * <p>Producers fill full-size blocks. A nearly empty block is copied to a small one before it is published, so a queued
 * message never holds much more memory than it needs. A message too large for a block gets a block of its own.
 *
 * <p>The pool keeps a stock of full and small blocks for ever, and gives them out without a lock. All others are
 * {@link BurstBlocks}, whose memory is given back.
 */
public final class BlockPool {

    /** A small block is 1/16 of a full block. */
    private static final int SMALL_FRACTION = 16;
    private static final int SLAB_BLOCKS = 16;
    /** The stock of full blocks takes at most 1/128 of the memory, and that of small ones a quarter as much. */
    private static final int STOCK_PART = 128;
    private static final int SMALL_STOCK_PART = 4;
    private static final long MAX_STOCK_BYTES = 32 << 20;
    /** Blocks for large messages are a multiple of this size, or a smaller power of two. */
    private static final int LARGE_STEP = 1 << 20;
    /** Maximum size of a message, in bytes. */
    public static final int MAX_MESSAGE_BYTES = 64 << 20;

    private final ChunkStorage storage;
    private final int blockBytes;
    private final int smallBytes;
    private final Stock full;
    private final Stock small;
    private final BurstBlocks burst;
    /** Volatile: written by whoever allocates, read by the shelves. */
    private volatile boolean starved;
    /** Volatile updates; only a change of the value matters. */
    private final AtomicLong failures = new AtomicLong();

    /**
     * The blocks of one size that stay with the pool.
     *
     * @param free the block that came back last goes out first, as it is still in the caches
     * @param missing the bytes by which it may still grow. Only a limit, so two threads at once may exceed it
     */
    private record Stock(int size, Deque<Block> free, AtomicLong missing) {

        Stock(int size, long bytes) {
            this(size, new ConcurrentLinkedDeque<>(), new AtomicLong(bytes));
        }
    }

    public BlockPool(ChunkStorage storage, int blockBytes) {
        this.storage = storage;
        this.blockBytes = Integer.highestOneBit(blockBytes);
        this.smallBytes = this.blockBytes / SMALL_FRACTION;
        long stockBytes = Math.min(MAX_STOCK_BYTES, storage.limit() / STOCK_PART);
        this.full = new Stock(this.blockBytes, stockBytes);
        this.small = new Stock(smallBytes, stockBytes / SMALL_STOCK_PART);
        this.burst = new BurstBlocks(storage, this.blockBytes);
    }

    /** Sets what runs an action after a delay. The memory of a burst is then kept for a moment, for the next one. */
    public void reviewBy(BiConsumer<Duration, Runnable> after) {
        burst.reviewBy(after);
    }

    /** Whether more than its stock is in use. If not, no queue of blocks is long. */
    public boolean isBursting() {
        return burst.isInUse();
    }

    /** Whether its blocks beyond the stock take more memory than is left for new state. */
    public boolean isTight() {
        return burst.isTight();
    }

    /**
     * An empty block with room for a number of bytes.
     *
     * @throws MessageTooLargeException if that exceeds the largest possible block
     * @throws OutOfMemoryError if no off-heap memory is left
     */
    public Block acquire(int bytes) {
        if (bytes <= blockBytes) {
            return acquire(full);
        }
        if (bytes > MAX_MESSAGE_BYTES) {
            throw new MessageTooLargeException("A message may take " + bytes + " bytes; at most " + MAX_MESSAGE_BYTES
                    + " (64 MiB) are possible");
        }
        return burst.acquire(largeBytes(bytes));
    }

    /** Like {@link #acquire}, but returns a small block if that is large enough. */
    public Block acquireFitting(int bytes) {
        return fitsSmall(bytes) ? acquireSmall() : acquire(bytes);
    }

    /** Whether a small block has room for a number of bytes. */
    public boolean fitsSmall(int bytes) {
        return bytes <= smallBytes;
    }

    /** An on-heap block, for a message that must not be lost even though off-heap memory is exhausted. */
    public Block onHeap(int bytes) {
        // Avoids the sizes that identify pooled blocks: heap segments mixed with native ones are slow.
        int capacity = bytes == smallBytes || bytes == blockBytes ? bytes + 1 : bytes;
        return new Block(MemorySegment.ofArray(new byte[capacity]));
    }

    /** Uses few sizes, so that released memory can be reused. */
    private static int largeBytes(int bytes) {
        return bytes <= LARGE_STEP ? Integer.highestOneBit(2 * bytes - 1)
                : (bytes + LARGE_STEP - 1) / LARGE_STEP * LARGE_STEP;
    }

    private Block acquire(Stock stock) {
        Block block = stock.free.poll();
        if (block == null) {
            try {
                block = stock.missing.get() > 0 ? grow(stock) : burst.acquire(stock.size);
            } catch (OutOfMemoryError e) {
                starved = true;
                failures.incrementAndGet();
                throw e;
            }
            if (starved) {
                starved = false;
            }
        }
        assert block.end() == 0 : Invariants.broken("nobody writes to a released block");
        return block;
    }

    private Block grow(Stock stock) {
        int size = stock.size;
        MemorySegment slab = storage.allocate((long) Math.clamp(storage.slabBytes() / size, 1, SLAB_BLOCKS) * size);
        stock.missing.addAndGet(-slab.byteSize());
        for (long at = size; at < slab.byteSize(); at += size) {
            stock.free.add(new Block(slab.asSlice(at, size)));
        }
        return new Block(slab.asSlice(0, size));
    }

    /** Takes back a block that its reader, or the snapshot that retained it, no longer touches. */
    public void release(Block block) {
        if (!block.leave()) {
            return; // the other one releases it
        }
        assert block.charge(0) == 0 : Invariants.broken("no inbox is charged with a released block");
        block.clear();
        Block.Home home = block.home();
        if (home != null) {
            home.takeBack(block);
        } else if (block.capacity() == blockBytes) {
            full.free.push(block);
        } else if (block.capacity() == smallBytes) {
            small.free.push(block);
        }
    }

    /** How often there was no memory for a block of ordinary size. */
    public long failures() {
        return failures.get();
    }

    /** An empty small block. */
    Block acquireSmall() {
        return acquire(small);
    }

    /** Whether the last allocation failed. If readers kept their blocks then, senders would never get one again. */
    boolean isStarved() {
        return starved;
    }

    int blockBytes() {
        return blockBytes;
    }

    int smallBytes() {
        return smallBytes;
    }
}
