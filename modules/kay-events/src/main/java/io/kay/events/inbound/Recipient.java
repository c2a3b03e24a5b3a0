package io.kay.events.inbound;

import java.lang.foreign.MemorySegment;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

import io.kay.KeyAddress;
import io.kay.LimitExceededException;
import io.kay.MessageTooLargeException;
import io.kay.events.stored.EventJson;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.KeyDefinition;
import io.kay.internal.dispatch.TextLimit;
import io.kay.internal.extension.KeyText;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.row.KeyFormat;
import io.kay.internal.row.form.TextBounds;
import io.kay.message.Block;

/** An actor type, as one who sends to it needs to know it: its messages, their limits, and its key. Any thread. */
final class Recipient {

    private final ActorTypeDefinition<?> definition;
    private final Map<Class<?>, MessageCodec<?>> handled;
    private final @Nullable KeyFormat keyFormat;

    Recipient(ActorTypeDefinition<?> definition) {
        this.definition = definition;
        this.handled = definition.handled().stream().collect(Collectors.toMap(MessageCodec::type, Function.identity()));
        KeyDefinition key = definition.key();
        this.keyFormat = key == null ? null : new KeyFormat(definition.name(), key.name(), definition.layout());
    }

    String name() {
        return definition.name();
    }

    Class<?> type() {
        return definition.type();
    }

    boolean handles(Class<?> message) {
        return handled.containsKey(message);
    }

    /** Refuses a message or spawning as {@code ActorSystem.send} would. */
    @SuppressWarnings("unchecked") // the codec is that of its class
    void check(Object message, int maxBytes) {
        String name = message.getClass().getSimpleName();
        MessageCodec<Object> codec = (MessageCodec<Object>) handled.get(message.getClass());
        if (codec == null) {
            throw new IllegalArgumentException(name() + " has no handler for " + name + "; send it to a type that has");
        }
        if (codec.hasBounds()) {
            var _ = TextBounds.checked(message);
        }
        for (TextLimit<?> limit : definition.textLimits()) {
            if (limit.message() == message.getClass() && limit.lengthIn(message) > limit.maxLength()) {
                throw new LimitExceededException(limit.component() + " has " + limit.lengthIn(message)
                        + " characters; at most " + limit.maxLength()
                        + " fit the @MaxLength of the field that stores it");
            }
        }
        // Only writing finds each null. The bound is at most twice the size, so a huge message is not written at all.
        int bound = codec.bound(message);
        if (bound / Character.BYTES > maxBytes
                || codec.write(message, new Block(MemorySegment.ofArray(new byte[bound])), 0) > maxBytes) {
            throw new MessageTooLargeException(name + " takes up to " + bound + " bytes; at most " + maxBytes
                    + " are allowed (kay.max-message-size): send it in parts");
        }
    }

    private KeyDefinition key() {
        KeyDefinition key = definition.key();
        if (key == null) {
            throw new IllegalArgumentException(name() + " has no key; annotate the getter of one with @Key");
        }
        return key;
    }

    Object keyOf(Object spawning) {
        return key().of(spawning);
    }

    /** Refuses a key of another class, or one that is too long. */
    void checkKey(Object value) {
        KeyDefinition key = key();
        if (keyFormat == null
                || !(key.type().isInstance(value) || (value instanceof Integer && key.type() == Long.class))) {
            throw new IllegalArgumentException("The key of " + name() + " is of type " + key.type().getSimpleName()
                    + ", but the given one is of type " + value.getClass().getSimpleName());
        }
        var _ = keyFormat.encode(key.parts(value));
    }

    /** A record as a JSON object, any other key as a JSON text. Equal keys are written alike. */
    static String writeKey(Object key, EventJson json) {
        return key instanceof Record ? json.writePlain(key)
                : JsonMapper.shared()
                        .writeValueAsString(KeyText.of(key));
    }

    KeyAddress<?> readKey(String stored, EventJson json) {
        Class<?> type = key().type();
        if (type.isRecord()) {
            json.register(type);
            return new KeyAddress<>(type(), json.read(type.getName(), stored));
        }
        String text = JsonMapper.shared().readValue(stored, String.class);
        Object key = KeyText.parse(type, text);
        if (!KeyText.of(key).equals(text)) {
            throw new IllegalArgumentException(
                    "The key of " + name() + " was stored as another type, and does not fit " + type.getSimpleName());
        }
        return new KeyAddress<>(type(), key);
    }

}
