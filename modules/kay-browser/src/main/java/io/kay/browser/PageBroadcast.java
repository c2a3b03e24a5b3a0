package io.kay.browser;

import org.jspecify.annotations.Nullable;

import io.kay.World;
import io.kay.internal.message.MessageType;
import io.kay.message.Block;

/**
 * A message on its way to all instances of one actor type, in ascending order of rows. When an instance dies, the last
 * row takes its place and is visited there.
 */
final class PageBroadcast {

    private final PageType type;
    private final MessageType message;
    private final Block block;
    private final int payload;
    /** The message that was read last. Each instance gets its own if it is mutable. */
    private @Nullable Object shared;
    private int next;

    /** @param block keeps the message until the broadcast has ended */
    PageBroadcast(PageType type, MessageType message, Block block, int payload) {
        this.type = type;
        this.message = message;
        this.block = block;
        this.payload = payload;
    }

    PageType type() {
        return type;
    }

    MessageType message() {
        return message;
    }

    /** The message for the next calls; null if all instances have been visited. Throws what its constructor throws. */
    @Nullable
    Object next() {
        if (next == type.instances().count()) {
            return null;
        }
        if (shared == null || message.codec().carriesArrays()) {
            shared = message.untyped().read(block, payload);
        }
        return shared;
    }

    /** Calls the handlers of the next instances. */
    void run(Object handled, World world) {
        int count = message.codec().carriesArrays() ? 1 : type.instances().count() - next;
        next += type.broadcast(next, count, message, handled, world);
    }

    /** Continues after an instance whose handler threw. */
    void skip() {
        next = type.lastRow() + 1;
    }
}
