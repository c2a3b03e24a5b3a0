package io.kay;

import java.util.Objects;

/**
 * Addresses whichever instance has a key when the message is handled. If none has it then, the message is parked
 * or a {@link DeadLetter}.
 * Messages of one sender to one instance stay in order, whether they are sent by key or by id.
 * An address may be part of a message, of an answer and of state.
 *
 * <p>In those places its type argument must name one actor type with a key, and these rules hold:
 * <ul>
 * <li>Only the key is stored and inspected. So a field with the key's type and bound can become an address in a new
 *     version. If the type argument is changed, the stored keys address the new type.
 * <li>A key of the wrong class is refused by the call that sends or stores the address. An {@code Integer} for a
 *     {@code long} key becomes a {@code Long}.
 * <li>In a list or map of state, an address with a text key needs {@code @MaxLength} on the getter of that key.
 * <li>A browser's page cannot send an address, as it could name any instance. Let it send the key, and check that in
 *     the handler.
 * </ul>
 *
 * <p>The build fails unless an address in state is {@code @Nullable}, has an initializer, or is set by each
 * {@code @Spawn} method. It would otherwise lead to the instance with the key 0 or the empty text.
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
