package io.kay.reply;

/** Ends a call that would add to something full. The call is undone, and its asker gets an {@link io.kay.InboxFullException}. */
public final class Throttled extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public Throttled(String message) {
        super(message, null, false, false);
    }
}
