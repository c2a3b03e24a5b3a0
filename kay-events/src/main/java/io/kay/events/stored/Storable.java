package io.kay.events.stored;

import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

import org.springframework.util.ClassUtils;

import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.dispatch.ActorTypeDefinitions;
import io.kay.dispatch.KeyDefinition;

/** Which records are read from JSON exactly as they were written: those that could be messages, but for answer handles. */
final class Storable {

    private static final Set<Class<?>> KEYS = Set.of(String.class, Character.class, Byte.class, Short.class,
            Integer.class, Long.class, Instant.class, Duration.class, LocalDate.class, UUID.class, Id.class);

    private Storable() {}

    /** Throws an {@link IllegalArgumentException} that names the component and the way out. */
    static void require(Class<?> record) {
        if (!record.isRecord() || record.getTypeParameters().length > 0) {
            throw new IllegalArgumentException("Make " + record.getSimpleName() + " a record without type parameters");
        }
        require(record, record.getSimpleName(), new HashSet<>());
    }

    private static void require(Type type, String path, Set<Class<?>> seen) {
        Class<?> raw = raw(type);
        if (raw == KeyAddress.class && !(argument(type, 0) instanceof Class<?> actor && actor != Object.class)) {
            throw new IllegalArgumentException("Name the actor type of " + path + ", as in KeyAddress<Cart>");
        } else if (isKey(raw) || ClassUtils.isPrimitiveOrWrapper(raw) || raw == BigDecimal.class
                || raw == KeyAddress.class) {
            return;
        }
        if (raw == Map.class && !isKey(raw(argument(type, 0)))) {
            throw new IllegalArgumentException("The keys of " + path + " are of type " + argument(type, 0).getTypeName()
                    + "; use texts, whole numbers, enums, ids, dates or UUIDs, or a List of records");
        } else if (raw.isArray() || raw == List.class || raw == Optional.class || raw == Map.class) {
            require(element(type), path, seen);
        } else if (raw.isRecord() && raw.getTypeParameters().length == 0) {
            if (seen.add(raw)) {
                for (RecordComponent component : raw.getRecordComponents()) {
                    require(component.getGenericType(), path + "." + component.getName(), seen);
                }
            }
        } else {
            throw new IllegalArgumentException(path + " holds a " + type.getTypeName() + "; use numbers, String, enums,"
                    + " Id, KeyAddress, Instant, LocalDate, Duration, UUID, BigDecimal, or records, arrays, List, Map"
                    + " and Optional of these");
        }
    }

    private static boolean isKey(Class<?> type) {
        return type.isEnum() || KEYS.contains(type);
    }

    /** {@code Object} for a wildcard or a type variable. */
    static Class<?> raw(Type type) {
        return switch (type) {
            case Class<?> plain -> plain;
            case ParameterizedType generic -> (Class<?>) generic.getRawType();
            case GenericArrayType array -> raw(array.getGenericComponentType()).arrayType();
            default -> Object.class;
        };
    }

    /** What an array, a list or an {@code Optional} holds, or the values of a map. */
    static Type element(Type type) {
        return switch (type) {
            case GenericArrayType array -> array.getGenericComponentType();
            case Class<?> array when array.isArray() -> array.componentType();
            default -> argument(type, raw(type) == Map.class ? 1 : 0);
        };
    }

    /** The keys of a map, or the key of a {@code KeyAddress}. */
    static Class<?> key(Type type) {
        Class<?> first = raw(argument(type, 0));
        if (raw(type) == Map.class) {
            return first;
        }
        KeyDefinition key = first.isInterface() ? null : ActorTypeDefinitions.of(first).key();
        if (key == null) {
            throw new IllegalArgumentException(
                    first.getSimpleName() + " has no key, so a KeyAddress of it cannot be read;"
                            + " name an actor type with a @Key, or use an Id");
        }
        return key.type();
    }

    private static Type argument(Type type, int index) {
        return type instanceof ParameterizedType generic ? generic.getActualTypeArguments()[index] : Object.class;
    }
}
