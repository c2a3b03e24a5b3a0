package io.kay;

import org.jspecify.annotations.Nullable;

import io.kay.internal.guard.StoredName;

/**
 * A message that found no instance, or a sent birth whose key was taken. Dead letters are counted, and shown to the
 * listeners.
 *
 * <p>Under the policy undo, kay then {@linkplain io.kay.parking.ParkedMessages parks} the message. One to a dead id is
 * parked only with commits. What it does not park, it logs under the name of this class, with a warning every ten
 * seconds at most. So it does with a message to {@code Id.none()}, to an unknown domain, or to a type that does not
 * understand it, and with messages to dead ids once 50,000 of the type are parked.
 *
 * <p>These are only counted and shown: the message of a timer, which ends with its instance; a step's message to a dead
 * id; that of a browser; and all to a type with {@link io.kay.failure.DropsDeadLetters}.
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
