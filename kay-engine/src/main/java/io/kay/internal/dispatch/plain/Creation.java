package io.kay.internal.dispatch.plain;

import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

import io.kay.KeyedSpawning;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.guard.ActorClasses;
import io.kay.value.GeneratedKey;

/**
 * A birth whose key kay has yet to choose. {@link CallMaker#invoke} takes it, and returns the key.
 *
 * @param from the lowest number for the key
 * @param call a birth with a blank key, or the first call in a class without a {@code @Spawn} method
 * @param request null if the caller has no request id
 */
public record Creation(ActorTypeDefinition<?> type, Class<?> keyClass, long from, Object call,
        @Nullable String request) {

    /** The annotation of a type whose keys kay generates. */
    public static Optional<GeneratedKey> declaredBy(ActorTypeDefinition<?> type) {
        return ActorClasses.fields(type.type())
                .stream()
                .map(field -> field.getAnnotation(GeneratedKey.class))
                .filter(Objects::nonNull)
                .findFirst();
    }

    /** The highest generated number. For a long, that is JavaScript's {@code Number.MAX_SAFE_INTEGER}. */
    public static long highest(Class<?> keyClass) {
        return keyClass == Integer.class ? Integer.MAX_VALUE : (1L << 53) - 1;
    }

    public boolean isNumbered() {
        return Number.class.isAssignableFrom(keyClass);
    }

    /** The key that 128 bits stand for. A number is their lower half. */
    public static Object key(Class<?> keyClass, UUID bits) {
        if (keyClass == Integer.class) {
            return Math.toIntExact(bits.getLeastSignificantBits());
        }
        return keyClass == Long.class ? bits.getLeastSignificantBits()
                : keyClass == String.class ? bits.toString() : bits;
    }

    public Object birth(Object key) {
        PlainDefinition plain = (PlainDefinition) type;
        return call instanceof KeyedSpawning ? plain.withKey(call, key) : Objects.requireNonNull(plain.firstUse(key));
    }
}
