package io.kay.browser;

import java.util.ArrayDeque;

import org.jspecify.annotations.Nullable;

import io.kay.internal.message.Envelope;
import io.kay.message.Block;

/** Messages that wait for their handlers, as bytes in blocks. The last block is filled while the first one is read. */
final class PageInbox {

    private static final int BLOCK = 1 << 16;

    private final ArrayDeque<Block> blocks = new ArrayDeque<>();

    /** A block with room for this many bytes at its end. */
    Block room(int bytes) {
        Block last = blocks.peekLast();
        if (last == null || last.free() < bytes) {
            last = Memory.block(Math.max(BLOCK, bytes));
            blocks.add(last);
        }
        return last;
    }

    /** The block with the next message, at its read offset; null if none waits. The one before is no longer needed. */
    @Nullable
    Block next() {
        for (Block block = blocks.peek(); block != null; block = blocks.peek()) {
            if (block.readOffset() < block.end()) {
                return block;
            }
            if (blocks.size() == 1 && block.capacity() == BLOCK) {
                block.clear();
                return null;
            }
            blocks.remove();
        }
        return null;
    }

    /** Takes the next message of a block. Its bytes stay until {@link #next}. Returns its offset. */
    static int take(Block block) {
        int offset = block.readOffset();
        block.readOffset(offset + Envelope.length(block, offset));
        return offset;
    }
}
