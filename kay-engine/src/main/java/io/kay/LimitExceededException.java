package io.kay;

import io.kay.api.Internal;

/**
 * A value does not fit: a text or a collection exceeds its {@link io.kay.annotation.MaxLength}, a key is too
 * long, or a decimal has too many digits. The call that throws it has not sent the value. The message names the limit,
 * never the value, and may be shown to the client that sent it.
 *
 * <p>In a handler it is no panic if the handled message may have brought the value, because it has a component of variable
 * size. The instance is rolled back. An asker gets a {@link RefusedException}; a message that was only sent becomes a
 * {@link DeadLetter}, or is parked under {@link io.kay.failure.FailurePolicy#UNDO}.
 *
 * <p>A warning is logged then. In the continuation of a reply, and for a message of fixed size, it is a failure like
 * any other exception.
 *
 * <p>A call also throws it if an argument breaks a constraint of Bean Validation. A handler that does not catch that
 * refuses its message, whatever its size. So does one whose result or changed state breaks a constraint.
 *
 * <p>If a handler always stores a text of its message unchanged, the call of an external sender already checks that
 * text against the field's limit. The processor finds such texts if javac compiles the handler: in statements such as
 * {@code name(rename.name())} or {@code items().add(put.item())}, outside any condition and before any {@code return}.
 */
public sealed class LimitExceededException extends IllegalArgumentException
        permits ListFullException, LimitExceededException.Violation {

    private static final long serialVersionUID = 1L;

    /**
     * Made by kay.
     *
     * @param message what exceeds which limit
     */
    public LimitExceededException(String message) {
        super(message);
    }

    /** A value breaks a constraint of Bean Validation. A message of any size may have brought it. */
    @Internal
    @SuppressWarnings("doclint:missing")
    public static final class Violation extends LimitExceededException {

        private static final long serialVersionUID = 1L;

        public Violation(String message) {
            super(message);
        }
    }
}
