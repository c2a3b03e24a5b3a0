package io.kay.internal.reply;

import io.kay.InboxFullException;

/** Ends a call that would add to something full. The call is undone, and its asker gets an {@link InboxFullException}. */
public sealed class Throttled extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public Throttled(String message) {
        super(message, null, false, false);
    }

    /** What the asker gets. */
    public InboxFullException forAsker() {
        return new InboxFullException(String.valueOf(getMessage()));
    }

    /** Nothing is full, but a transaction needs an instance that is away, paused, or locked for too long. */
    public static final class Unavailable extends Throttled {

        private static final long serialVersionUID = 1L;

        public Unavailable(String message) {
            super(message);
        }

        /** The subclasses of {@code KayException} are sealed and released, so only the cause can tell a web server the difference. */
        @Override
        public InboxFullException forAsker() {
            InboxFullException failure = super.forAsker();
            failure.initCause(this);
            return failure;
        }
    }
}
