package io.kay.internal.link;

/** Bytes from another machine are not what its protocol allows. The link is closed; nothing of the frame was used. */
public final class MalformedFrameException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** Says what is wrong, without quoting the bytes. */
    public MalformedFrameException(String message) {
        super(message);
    }
}
