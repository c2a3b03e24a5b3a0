package io.kay.internal.inbox;

import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.kay.message.Block;

/** Fills one block after another. */
public final class BlockFiller {

    private final BlockPool pool;
    private final Consumer<Block> filled;
    private @Nullable Block block;

    public BlockFiller(BlockPool pool, Consumer<Block> filled) {
        this.pool = pool;
        this.filled = filled;
    }

    /** A block with room for the given number of bytes after its end. */
    public Block room(int bytes) {
        if (block != null && block.free() < bytes) {
            done();
        }
        if (block == null) {
            block = pool.acquire(bytes);
        }
        return block;
    }

    /** Passes on the last block, even if it is not full. */
    public void done() {
        if (block != null) {
            filled.accept(block);
            block = null;
        }
    }
}
