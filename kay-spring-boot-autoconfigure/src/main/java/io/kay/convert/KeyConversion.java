package io.kay.convert;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.springframework.core.convert.ConversionFailedException;
import org.springframework.core.convert.ConversionService;
import org.springframework.core.convert.ConverterNotFoundException;

import io.kay.InvalidIdException;
import io.kay.KeyAddress;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.dispatch.KeyDefinition;
import io.kay.internal.row.KeyFormat;

/** Checks keys from outside against their actor type, and converts them from and to text. Any thread may use it. */
public final class KeyConversion {

    private final Supplier<? extends ConversionService> conversions;
    /** Finding a definition takes reflection. */
    private final Map<Class<?>, Keys> keys = new ConcurrentHashMap<>();

    /**
     * Creates a conversion.
     *
     * @param conversions supplies what converts the keys themselves, whenever there is one to convert
     */
    public KeyConversion(Supplier<? extends ConversionService> conversions) {
        this.conversions = conversions;
    }

    /**
     * {@return the class of the keys of an actor type}
     *
     * @param type the actor type
     * @throws IllegalArgumentException if the class is no actor type with a key
     */
    public Class<?> keyType(Class<?> type) {
        return keysOf(type).definition().type();
    }

    /**
     * {@return whether anything converts text to the keys of an actor type}
     *
     * @param type an actor type with a key
     */
    public boolean canParse(Class<?> type) {
        return conversions.get().canConvert(String.class, keyType(type));
    }

    /**
     * {@return the address of the instance whose key is written in a text}
     *
     * @param <A> the actor type
     * @param type the actor type
     * @param text a key
     * @throws InvalidIdException if the text is no key of that type
     * @throws IllegalArgumentException if the class is no actor type with a key, or nothing converts text to its key
     */
    public <A> KeyAddress<A> parse(Class<A> type, String text) {
        return address(type, keysOf(type).converted(text, conversions.get()));
    }

    /**
     * {@return the address of the instance with a key}
     *
     * @param <A> the actor type
     * @param type an actor type with a key
     * @param key what a client gave as the key; null if it gave none
     * @throws InvalidIdException if it is no key of that type
     */
    public <A> KeyAddress<A> address(Class<A> type, @Nullable Object key) {
        return new KeyAddress<>(type, keysOf(type).checked(key));
    }

    /**
     * {@return the text that {@link #parse} reads as an address; null if there is none}
     *
     * @param address an address
     */
    public @Nullable String text(KeyAddress<?> address) {
        ConversionService service = conversions.get();
        if (!canParse(address.type()) || !service.canConvert(address.key().getClass(), String.class)) {
            return null;
        }
        String text = service.convert(address.key(), String.class);
        return text != null && address.key().equals(keysOf(address.type()).converted(text, service)) ? text : null;
    }

    private Keys keysOf(Class<?> type) {
        return keys.computeIfAbsent(type, Keys::of);
    }

    /** The keys of one actor type. */
    private record Keys(String type, KeyDefinition definition, KeyFormat format) {

        static Keys of(Class<?> type) {
            ActorTypeDefinition<?> actors = ActorTypeDefinitions.of(type);
            KeyDefinition key = actors.key();
            if (key == null) {
                throw new IllegalArgumentException(actors.name() + " has no key; annotate the getter of one with @Key");
            }
            return new Keys(actors.name(), key, new KeyFormat(actors.name(), key.name(), actors.layout()));
        }

        Object checked(@Nullable Object key) {
            if (key == null || !definition.type().isInstance(key)) {
                throw new InvalidIdException("The " + definition.name() + " of a " + type + " must be a "
                        + definition.type().getSimpleName());
            }
            try {
                format.encode(definition.parts(key));
            } catch (IllegalArgumentException _) {
                throw new InvalidIdException("The text is too long for the " + definition.name() + " of a " + type);
            }
            return key;
        }

        private @Nullable Object converted(String text, ConversionService conversions) {
            try {
                return conversions.convert(text, definition.type());
            } catch (ConversionFailedException _) {
                return null;
            } catch (ConverterNotFoundException e) {
                String wanted = definition.type().getSimpleName();
                throw new IllegalArgumentException("Nothing makes a " + wanted + ", the key of " + type
                        + ", from text; give it a static method valueOf(String), or declare a Converter<String, "
                        + wanted + "> as a bean", e);
            }
        }
    }
}
