package io.kay.internal.link.stream;

/** A frame has a message of another build that this one cannot handle. The frame stays with its sender. */
public final class UnreadableMessageException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** @param messageClass the name of the first such class in the frame */
    public UnreadableMessageException(String messageClass) {
        super(messageClass, null, false, false);
    }
}
