package io.kay.internal.message;

import io.kay.InvalidIdException;
import io.kay.MessageTooLargeException;
import io.kay.message.Block;

/**
 * A message class in one running system.
 *
 * @param tag the short number that identifies it in blocks
 * @param codec writes and reads it
 * @param essential as in the codec; here HotSpot trusts that it does not change
 * @param size as in the codec
 * @param runsUserCode as in the codec
 * @param hasBounds as in the codec
 * @param hasRequestId whether the codec names one
 */
public record MessageType(short tag, MessageCodec<?> codec, boolean essential, int size, boolean runsUserCode,
        boolean hasBounds, boolean hasRequestId) {

    /**
     * Maximum payload size, in bytes. With its envelope and the marker of an answer, a message still fits in 64 MiB.
     */
    public static final int MAX_BYTES = (64 << 20) - 64;

    MessageType(short tag, MessageCodec<?> codec) {
        this(tag, codec, codec.essential(), codec.size(), codec.runsUserCode(), codec.hasBounds(),
                codec.requestIdName() != null);
    }

    /** The same type, for a birth that takes the lane of the message that is sent with it. */
    public MessageType inLaneOf(MessageType follower) {
        return essential == follower.essential ? this
                : new MessageType(tag, codec, follower.essential, size, runsUserCode, hasBounds, hasRequestId);
    }

    /** Refuses a message that is about to be sent with an empty request id. One that is stored is still delivered. */
    public void requireRequestId(Object message) {
        if (hasRequestId && size == MessageCodec.VARIABLE && "".equals(untyped().requestId(message))) {
            throw new InvalidIdException("The request id " + codec.type().getSimpleName() + "." + codec.requestIdName()
                    + " is empty, so a retry would take effect again. Give each request an id of its own, or call a"
                    + " method without @RequestId");
        }
    }

    /** Whether the sender may be able to change a message after it was made, through an array, a list or a map. */
    public boolean isMutable() {
        return size == MessageCodec.VARIABLE && (runsUserCode || codec.carriesArrays());
    }

    /** The codec, for a message whose class is known to be the codec's. */
    @SuppressWarnings("unchecked")
    public MessageCodec<Object> untyped() {
        return (MessageCodec<Object>) codec;
    }

    /**
     * Upper bound of the bytes that the payload of a message takes.
     *
     * @throws MessageTooLargeException if that exceeds the maximum size of a message
     */
    public int bound(Object message) {
        return checked("", untyped().bound(message));
    }

    /**
     * Upper bound of the bytes that an answer takes.
     *
     * @throws MessageTooLargeException if that exceeds the maximum size of a message
     */
    public int answerBound(Object answer) {
        return checked("An answer to ", question().answerBound(answer));
    }

    private int checked(String what, int bound) {
        if (bound > MAX_BYTES) {
            throw new MessageTooLargeException(what + codec.name() + " takes up to "
                    + (bound >= Block.BOUNDLESS ? "2 GiB or more" : bound + " bytes") + "; at most " + MAX_BYTES
                    + " (64 MiB) are possible: send it in parts, or store the data elsewhere and send its location");
        }
        return bound;
    }

    /** The codec of a question. */
    @SuppressWarnings("unchecked")
    public QuestionCodec<Object, Object> question() {
        return (QuestionCodec<Object, Object>) codec;
    }
}
