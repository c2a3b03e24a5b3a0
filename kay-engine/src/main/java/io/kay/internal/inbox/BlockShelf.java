package io.kay.internal.inbox;

import org.jspecify.annotations.Nullable;

import io.kay.internal.guard.Invariants;
import io.kay.message.Block;

/**
 * Empty blocks that one producer or consumer keeps at hand, so that acquire and release cost neither an atomic
 * operation nor garbage. Surplus blocks go to the pool, from which others take them. One thread at a time.
 *
 * <p>A block of a burst keeps its whole slab from being given back. So a shelf keeps one only in the place of none.
 */
public final class BlockShelf {

    /** Maximum number of blocks kept of each size. */
    private static final int MOST = 64;

    private final BlockPool pool;
    private final int blockBytes;
    private final int smallBytes;
    private final Block[] full;
    private final Block[] small;
    private int fullCount;
    private int smallCount;

    public BlockShelf(BlockPool pool) {
        this(pool, MOST);
    }

    /** A shelf that keeps nothing, and so may be used by any thread. */
    public static BlockShelf none(BlockPool pool) {
        return new BlockShelf(pool, 0);
    }

    private BlockShelf(BlockPool pool, int most) {
        this.full = new Block[most];
        this.small = new Block[most];
        this.pool = pool;
        this.blockBytes = pool.blockBytes();
        this.smallBytes = pool.smallBytes();
    }

    /** Like {@link BlockPool#acquire}. */
    public Block acquire(int bytes) {
        return fullCount > 0 && bytes <= blockBytes ? full[--fullCount] : pool.acquire(bytes);
    }

    /** Takes back a block that its reader no longer touches. A block retained by a snapshot stays with the snapshot. */
    public void release(Block block) {
        if (!block.leave()) {
            return; // the snapshot releases it
        }
        if (block.capacity() == blockBytes && fullCount < full.length && !pool.isStarved()) {
            fullCount = keep(block, full, fullCount);
        } else if (block.capacity() == smallBytes && smallCount < small.length) {
            smallCount = keep(block, small, smallCount);
        } else {
            pool.release(block);
        }
    }

    /** Returns how many blocks of that size the shelf has afterwards. */
    private int keep(Block block, Block[] kept, int count) {
        if (count > 0 && block.home() != null) {
            pool.release(block);
            return count;
        }
        int at = count;
        if (count == 1 && kept[0].home() != null) {
            pool.release(kept[--at]);
        }
        assert block.charge(0) == 0 : Invariants.broken("no inbox is charged with a released block");
        block.clear();
        kept[at] = block;
        return at + 1;
    }

    /**
     * Publishes a copy of a block, so that the next block filled is the same one, cached by this processor only. The
     * caller must not touch the block afterwards.
     *
     * <p>For producers that fence after each message. Otherwise, each fence would wait until the written cache line is
     * taken from the core that last read it.
     */
    public void publishCopy(Block block, Inbox inbox) {
        if (block.end() <= smallBytes || block.capacity() != blockBytes) {
            publish(block, inbox);
            return;
        }
        Block copy;
        try {
            copy = acquire(block.end());
        } catch (OutOfMemoryError e) { // the messages have already been sent
            inbox.offer(block);
            return;
        }
        copy.copyOf(block);
        release(block);
        inbox.offer(copy);
    }

    /** Publishes a block, as a small copy if it is nearly empty. The caller must not touch the block afterwards. */
    public void publish(Block block, Inbox inbox) {
        Block copy = block.end() <= smallBytes && block.capacity() == blockBytes ? acquireSmall() : null;
        if (copy == null) {
            inbox.offer(block);
        } else {
            copy.copyOf(block);
            release(block);
            inbox.offer(copy);
        }
    }

    /** A small block; null if there is no memory. Saving memory is not worth losing a message. */
    private @Nullable Block acquireSmall() {
        if (smallCount > 0) {
            return small[--smallCount];
        }
        try {
            return pool.acquireSmall();
        } catch (OutOfMemoryError e) {
            return null;
        }
    }
}
