package io.kay;

import java.util.Objects;

/**
 * Addresses whichever instance has a key when the message is handled. If none has it then, the message is a dead letter.
 * Messages of one sender to one instance stay in order, whether they are sent by key or by id.
 * An address may be part of a message, of an answer and of state.
 *
 * @param <A> the actor type
 * @param type the actor type, which has a {@link io.kay.annotation.Key}
 * @param key the key, of the type that the actor type declares
 */
public record KeyAddress<A>(Class<A> type, Object key) {

    /** The instance with this key. */
    public KeyAddress {
        Objects.requireNonNull(type, "type");
        Objects.requireNonNull(key, "key");
    }

    /** {@return the type and the key in one line} */
    @Override
    public String toString() {
        return type.getSimpleName() + " " + key;
    }
}
