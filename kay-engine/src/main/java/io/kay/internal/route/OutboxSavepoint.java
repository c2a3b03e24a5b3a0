package io.kay.internal.route;

import java.util.ArrayDeque;

import org.jspecify.annotations.Nullable;

import io.kay.internal.inbox.MessageVisitor;
import io.kay.internal.message.Envelope;
import io.kay.message.Block;

/**
 * What an outbox needs to take back the messages of one call: where the call began in each open block that it has written
 * to, and the blocks that would have been published since. Nothing is copied. One thread at a time.
 */
public final class OutboxSavepoint {

    /** By lane. They mean something only for the lanes that the call has written to. */
    private final int[] ends;
    private final int[] counts;
    private final ArrayDeque<Held> held = new ArrayDeque<>();

    /**
     * A block that waits for the end of a call.
     *
     * @param end where the messages of the call begin
     * @param count the number of messages before them
     */
    public record Held(int lane, Block block, int end, int count) {}

    /** Sees each message that is taken back. */
    public interface Withdrawn {

        void message(Block block, int offset);

        /** The messages that follow were written to this lane. */
        default void lane(int lane) {}
    }

    OutboxSavepoint(int lanes) {
        ends = new int[lanes];
        counts = new int[lanes];
    }

    /** The call is about to write to a block for the first time. */
    void noteStart(int lane, Block block) {
        ends[lane] = block.end();
        counts[lane] = block.messages();
    }

    /** Takes a block in the place of its inbox. */
    void hold(int lane, Block block, boolean marked) {
        held.add(marked ? new Held(lane, block, ends[lane], counts[lane])
                : new Held(lane, block, block.end(), block.messages()));
    }

    /** The held blocks leave in the order in which they came, so births are still published first. */
    @Nullable
    Held nextHeld() {
        return held.poll();
    }

    long heldBytes() {
        long bytes = 0;
        for (Held each : held) {
            bytes += each.block.end() - each.end;
        }
        return bytes;
    }

    void walkHeld(MessageVisitor visitor) {
        held.forEach(each -> walk(each.block, each.end, visitor));
    }

    void walk(int lane, Block block, MessageVisitor visitor) {
        walk(block, ends[lane], visitor);
    }

    private static void walk(Block block, int from, MessageVisitor visitor) {
        int at = from;
        while (at < block.end() && visitor.visit(block, at)) {
            at += Envelope.length(block, at);
        }
    }

    void truncateHeld(Withdrawn withdrawn) {
        for (Held each : held) {
            withdrawn.lane(each.lane);
            truncate(each.block, each.end, each.count, withdrawn);
        }
    }

    void truncate(int lane, Block block, Withdrawn withdrawn) {
        withdrawn.lane(lane);
        truncate(block, ends[lane], counts[lane], withdrawn);
    }

    private static void truncate(Block block, int end, int count, Withdrawn withdrawn) {
        int written = block.end();
        block.truncate(end, count);
        for (int at = end; at < written; at += Envelope.length(block, at)) {
            withdrawn.message(block, at);
        }
    }
}
