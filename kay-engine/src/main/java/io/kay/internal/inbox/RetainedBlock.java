package io.kay.internal.inbox;

import io.kay.internal.guard.Invariants;
import io.kay.message.Block;

/** Messages in a block that were unread when the block was retained for a snapshot. {@code to} is exclusive. */
public record RetainedBlock(Block block, int from, int to) {

    /** The unread messages of a block. It may be read and released while the snapshot still needs it. */
    public static RetainedBlock of(Block block) {
        block.hold();
        return own(block);
    }

    /** The messages of a block that only the snapshot uses. */
    public static RetainedBlock own(Block block) {
        assert block.readOffset() <= block.end() : Invariants.broken("reading ends with the last message");
        return new RetainedBlock(block, block.readOffset(), block.end());
    }
}
