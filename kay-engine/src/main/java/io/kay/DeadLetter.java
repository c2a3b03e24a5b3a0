package io.kay;

import org.jspecify.annotations.Nullable;

import io.kay.internal.guard.StoredName;

/**
 * A message that found no instance.
 *
 * <p>Dead letters are counted, logged at debug level under the name of this class, and passed to the listeners. A
 * message to {@code Id.none()}, to an unknown domain, or to a type that does not understand it is a dead letter too,
 * with a warning every ten seconds at most.
 *
 * <p>Under the policy undo, a message to a key that nobody has is {@linkplain io.kay.parking.ParkedMessages parked}
 * instead, unless a timer has sent it or the system has a listener for dead letters.
 *
 * @param type name of the actor type it was sent to
 * @param recipient the dead id
 * @param message the message; a text that names its class if it cannot be read
 * @param key the key that no instance has, if the message was sent by key; the recipient is then not the id of one
 */
public record DeadLetter(String type, Id<?> recipient, Object message, @Nullable String key) {

    /**
     * A message that was sent to an id.
     *
     * @param type name of the actor type it was sent to
     * @param recipient the dead id
     * @param message the message; a text that names its class if it cannot be read
     */
    public DeadLetter(String type, Id<?> recipient, Object message) {
        this(type, recipient, message, null);
    }

    /** The dead letter in one line, without the key and the values of the message, which may be confidential. */
    @Override
    public String toString() {
        return "DeadLetter[type=" + type + (key == null ? ", recipient=" + recipient : ", by key") + ", message="
                + (message instanceof String unreadable ? unreadable : StoredName.of(message.getClass())) + "]";
    }
}
