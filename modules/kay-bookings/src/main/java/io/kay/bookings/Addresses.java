package io.kay.bookings;

import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;

import io.kay.KeyAddress;
import io.kay.annotation.ActorType;
import io.kay.bookings.protocol.Participant;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.dispatch.KeyDefinition;
import io.kay.internal.extension.KeyText;

/**
 * Key addresses of any type as texts, such as {@code Section A}: a stored {@code KeyAddress} can name only one type. The
 * values of a record follow each other with commas. Any thread.
 */
final class Addresses {

    /** Also for the generated subclass of an actor type. */
    private static final ClassValue<ActorTypeDefinition<?>> DEFINITIONS = new ClassValue<>() {
        @Override
        protected ActorTypeDefinition<?> computeValue(Class<?> type) {
            Class<?> parent = type.getSuperclass();
            return type.isAnnotationPresent(ActorType.class) || parent == null || parent == Object.class
                    ? ActorTypeDefinitions.of(type)
                    : get(parent);
        }
    };

    /** The canonical constructors of keys. The JDK keeps no components of records, and looking them up is slow. */
    private static final ClassValue<Constructor<?>> CONSTRUCTORS = new ClassValue<>() {
        @Override
        protected Constructor<?> computeValue(Class<?> type) {
            try {
                Constructor<?> constructor = type.getDeclaredConstructor(
                        Arrays.stream(type.getRecordComponents())
                                .map(RecordComponent::getType)
                                .toArray(Class<?>[]::new));
                var _ = constructor.trySetAccessible();
                return constructor;
            } catch (NoSuchMethodException e) {
                throw new IllegalStateException("Each record has its canonical constructor", e);
            }
        }
    };

    private final Map<String, ActorTypeDefinition<?>> holdables;

    Addresses(Collection<ActorTypeDefinition<?>> types) {
        holdables = types.stream()
                .filter(type -> Holdable.class.isAssignableFrom(type.type()))
                .collect(Collectors.toUnmodifiableMap(ActorTypeDefinition::name, Function.identity()));
    }

    static String typeName(Class<?> type) {
        return DEFINITIONS.get(type).name();
    }

    /** Throws an {@link IllegalArgumentException} if the type has no key of that class. */
    static String write(KeyAddress<?> address) {
        ActorTypeDefinition<?> type = DEFINITIONS.get(address.type());
        KeyDefinition key = keyOf(type);
        Object value = address.key();
        if (!key.type().isInstance(value) && !(value instanceof Integer && key.type() == Long.class)) {
            throw new IllegalArgumentException("A hold addresses " + type.name() + " by a key of type "
                    + value.getClass().getSimpleName() + "; give it a " + key.type().getSimpleName());
        }
        if (!(value instanceof Record)) {
            return type.name() + " " + KeyText.of(value);
        }
        return Arrays.stream(key.parts(value))
                .map(part -> KeyText
                        .of(Objects.requireNonNull(part, "The key of a hold has a null in it; keys have none")))
                .map(part -> part.replace("%", "%25").replace(",", "%2C"))
                .collect(Collectors.joining(",", type.name() + " ", ""));
    }

    private static KeyDefinition keyOf(ActorTypeDefinition<?> type) {
        KeyDefinition key = type.key();
        if (key == null) {
            throw new IllegalArgumentException(
                    "A hold addresses " + type.name() + " by a key, but it has none; use an id");
        }
        return key;
    }

    /** Throws an {@link IllegalArgumentException} if no instance of this system can have the address. */
    @SuppressWarnings("unchecked") // each Holdable is a Participant
    KeyAddress<Participant> read(String address) {
        int space = address.indexOf(' ');
        ActorTypeDefinition<?> type = holdables.get(address.substring(0, space));
        if (type == null) {
            throw new IllegalArgumentException("The system has no such Holdable type");
        }
        Class<?> keyType = keyOf(type).type();
        String key = address.substring(space + 1);
        return new KeyAddress<>((Class<Participant>) type.type(),
                keyType.isRecord() ? record(keyType, Arrays.asList(key.split(",", -1)).iterator())
                        : KeyText.parse(keyType, key));
    }

    private static Object record(Class<?> type, Iterator<String> parts) {
        Constructor<?> constructor = CONSTRUCTORS.get(type);
        Class<?>[] types = constructor.getParameterTypes();
        Object[] values = new Object[types.length];
        for (int i = 0; i < types.length; i++) {
            values[i] = types[i].isRecord() ? record(types[i], parts)
                    : KeyText.parse(types[i], parts.next().replace("%2C", ",").replace("%25", "%"));
        }
        try {
            return constructor.newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("A key of type " + type.getName() + " cannot be made", e);
        }
    }

}
