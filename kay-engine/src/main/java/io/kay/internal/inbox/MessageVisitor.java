package io.kay.internal.inbox;

import java.lang.foreign.MemorySegment;

import io.kay.internal.message.Envelope;
import io.kay.message.Block;

/** Looks at queued messages without taking them. */
@FunctionalInterface
public interface MessageVisitor {

    /**
     * Visits the message whose envelope starts at an offset. The block and its contents must not be changed or kept.
     *
     * @param block the block with the message
     * @param offset offset of the message in it
     * @return whether to continue
     */
    boolean visit(Block block, int offset);

    /** Visits each message in some bytes, whatever the visitor answers. */
    default void visitAll(byte[] letters) {
        Block block = new Block(MemorySegment.ofArray(letters));
        for (int at = 0; at < letters.length; at += Envelope.length(block, at)) {
            var _ = visit(block, at);
        }
    }
}
