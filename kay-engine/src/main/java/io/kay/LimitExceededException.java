package io.kay;

/**
 * A value does not fit: a text exceeds its {@link io.kay.annotation.MaxLength}, a key is too long, or a decimal has too
 * many digits. The call that throws it has not sent the value. The message names the limit, never the value, and may be
 * shown to the client that sent it.
 *
 * <p>In a handler it is no panic if the handled message may have brought the value, because it has a component of variable
 * size. The instance is rolled back. An asker gets a {@link RefusedException}; a message that was only sent becomes a
 * {@link DeadLetter}, or is parked under {@link io.kay.failure.FailurePolicy#UNDO}.
 */
public sealed class LimitExceededException extends IllegalArgumentException permits ListFullException {

    private static final long serialVersionUID = 1L;

    /**
     * Made by kay.
     *
     * @param message what exceeds which limit
     */
    public LimitExceededException(String message) {
        super(message);
    }
}
