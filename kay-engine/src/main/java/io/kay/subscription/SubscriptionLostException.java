package io.kay.subscription;

/**
 * A subscription has ended although its instance may go on emitting, so the subscriber may have missed values. To resume,
 * subscribe again, with a first call that returns what was missed.
 */
public final class SubscriptionLostException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** Why a subscription has ended. */
    public enum Reason {
        /** The domain of the instance has moved, stopped or been taken over, or its pod does not answer. */
        INTERRUPTED,
        /** The subscriber or its process has not kept up, or was furthest behind when no more values could wait. */
        TOO_SLOW,
        /** The process had as many subscriptions as it may, so this one has not begun. */
        TOO_MANY,
        /** The subscriber's own system has stopped. */
        STOPPED,
        /** A value could not be written or converted. */
        UNREADABLE
    }

    /** Why it has ended. */
    private final Reason reason;

    /**
     * Made by kay, and by tests of code that resumes.
     *
     * @param reason why the subscription has ended
     * @param message what has happened and what to do
     */
    public SubscriptionLostException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    /** {@return why the subscription has ended} */
    public Reason reason() {
        return reason;
    }
}
