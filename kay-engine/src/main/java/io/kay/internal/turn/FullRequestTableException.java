package io.kay.internal.turn;

/** Under the policy undo, a one-way message has met an instance that can remember no more requests. */
public final class FullRequestTableException extends IllegalStateException {

    private static final long serialVersionUID = 1L;

    public FullRequestTableException(String message) {
        super(message);
    }
}
