package io.kay.internal.route;

import org.jspecify.annotations.Nullable;

import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageType;
import io.kay.message.Block;

/**
 * A message that is kept for a viewer. It is decoded only when it is shown, as that runs user code.
 *
 * @param type the name of its class
 * @param copy null if it is not kept
 */
public record MessageSample(String type, @Nullable EncodedMessage copy) {

    private static final int MAX_BYTES = 4096;

    /** The message whose envelope starts at an offset. */
    public static MessageSample at(MessageType type, Block block, int offset) {
        boolean kept = Envelope.isFromUser(Envelope.kind(block, offset)) && Envelope.length(block, offset) <= MAX_BYTES;
        return new MessageSample(type.codec().name(), kept ? EncodedMessage.at(type, block, offset) : null);
    }

    /** The record, or a text if it is unreadable; null if it is not kept. Also after the system has stopped. */
    public @Nullable Object shown() {
        return copy == null ? null : EncodedMessage.shown(copy.type(), EncodedMessage.open(copy.payload()), 0);
    }

    long bytes() {
        return copy == null ? 0 : copy.size();
    }
}
