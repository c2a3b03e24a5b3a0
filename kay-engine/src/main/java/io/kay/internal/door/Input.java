package io.kay.internal.door;

import org.jspecify.annotations.Nullable;

import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageType;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.KeyedRecipient;

/**
 * A message, a birth or a question on its way in. Writing it runs no user code, so that may happen under a lock.
 *
 * @param kind that of its {@link Envelope}
 * @param to its recipients; for a birth without an id yet, the key or all instances of the type
 * @param message the record, or an {@link EncodedMessage}
 * @param key to be put behind the payload, null if there is none
 */
public record Input(byte kind, long to, MessageType type, Object message, @Nullable KeyedRecipient key,
        boolean fromGuest) {

    /** An input of which only the bytes exist. */
    public Input(byte kind, long to, EncodedMessage message, boolean fromGuest) {
        this(kind, to, message.type(), message, null, fromGuest);
    }

    /** The type that decides whether this input and its birth, if any, wait for room and for the end of a panic. */
    public MessageType typeAfter(@Nullable Input birth) {
        return birth != null && type.essential() ? birth.type : type;
    }
}
