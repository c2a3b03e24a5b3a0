package io.kay;

/**
 * A value does not fit: a text exceeds its {@link io.kay.annotation.MaxLength}, a key is too long, or a decimal has too
 * many digits. The call that throws it has not sent the value. The message names the limit, never the value, and may be
 * shown to the client that sent it.
 *
 * <p>In a handler it is no panic if the handled message may have brought the value, because it has a component of variable
 * size. The instance is rolled back. An asker gets a {@link RefusedException}; a message that was only sent becomes a
 * {@link DeadLetter}, or is parked under {@link io.kay.failure.FailurePolicy#UNDO}.
 *
 * <p>A warning is logged then. In the continuation of a reply, and for a message of fixed size, it is a failure like
 * any other exception.
 *
 * <p>If a handler always stores a text of its message unchanged, the call of an external sender already checks that
 * text against the field's limit. The processor finds such texts if javac compiles the handler: in statements such as
 * {@code name(rename.name())} or {@code items().add(put.item())}, outside any condition and before any {@code return}.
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
