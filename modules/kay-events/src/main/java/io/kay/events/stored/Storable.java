package io.kay.events.stored;

import java.lang.reflect.ParameterizedType;
import java.math.BigDecimal;
import java.util.HashSet;
import java.util.Set;

import io.kay.Answer;
import io.kay.KeyAddress;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.dispatch.KeyDefinition;
import io.kay.internal.row.form.ValueType;
import io.kay.internal.row.form.ValueTypes;

/** Which records are read from JSON exactly as they were written: those that could be messages, but for answer handles. */
final class Storable {

    private static final Set<Class<?>> NO_KEYS =
            Set.of(Float.class, Double.class, BigDecimal.class, byte[].class, KeyAddress.class, Answer.class);

    private static final ClassValue<ValueType> KEYS_OF_ACTORS = new ClassValue<>() {
        @Override
        protected ValueType computeValue(Class<?> actor) {
            KeyDefinition key = actor.isInterface() ? null : ActorTypeDefinitions.of(actor).key();
            if (key == null) {
                throw new IllegalArgumentException(actor.getSimpleName() + " has no key, so a KeyAddress of it cannot"
                        + " be read; name an actor type with a @Key, or use an Id");
            }
            return ValueTypes.of(key.type());
        }
    };

    private Storable() {}

    /** The type of a record. Throws an {@link IllegalArgumentException} that names the component and the way out. */
    static ValueType.Composite require(Class<?> record) {
        if (!record.isRecord() || record.getTypeParameters().length > 0) {
            throw new IllegalArgumentException("Make " + record.getSimpleName() + " a record without type parameters");
        }
        if (!(ValueTypes.of(record) instanceof ValueType.Composite type)) {
            throw new IllegalArgumentException(
                    record.getSimpleName() + " is not stored by its components; make it a component of another record");
        }
        require(type, record.getSimpleName(), new HashSet<>());
        return type;
    }

    private static void require(ValueType type, String path, Set<ValueType> seen) {
        switch (type) {
            case ValueType.Unsupported unsupported -> throw new IllegalArgumentException(path + " holds a "
                    + unsupported.generic().getTypeName() + "; use a type that a message can carry, or annotate the"
                    + " record with @ConvertedBy");
            case ValueType.Simple _ when type.type() == Answer.class -> throw new IllegalArgumentException(
                    path + " holds an Answer; keep the handle in the instance's state");
            case ValueType.Simple address when type.type() == KeyAddress.class && actor(address) == Object.class ->
                throw new IllegalArgumentException("Name the actor type of " + path + ", as in KeyAddress<Cart>");
            case ValueType.Simple _ -> { /* it has no parts */ }
            case ValueType.Converted converted -> require(converted.stored(), path, seen);
            case ValueType.Option option -> require(option.element(), path, seen);
            case ValueType.Sequence sequence -> require(sequence.element(), path, seen);
            case ValueType.Mapping map when !isKey(map.key()) ->
                throw new IllegalArgumentException("The keys of " + path + " are of type " + map.key().type().getName()
                        + "; use texts, whole numbers, enums, ids, dates or UUIDs, or a List of records");
            case ValueType.Mapping map -> require(map.value(), path, seen);
            case ValueType.Composite composite -> {
                if (seen.add(composite)) {
                    composite.components().forEach(part -> require(part.type(), path + "." + part.name(), seen));
                }
            }
        }
    }

    private static boolean isKey(ValueType type) {
        return type instanceof ValueType.Converted converted ? converted.form().isOfJdk()
                : type instanceof ValueType.Simple && !NO_KEYS.contains(type.type());
    }

    /** The actor type of a {@code KeyAddress}, which is not stored; {@code Object} if it names none. */
    static Class<?> actor(ValueType.Simple address) {
        return address.generic() instanceof ParameterizedType generic
                && generic.getActualTypeArguments()[0] instanceof Class<?> actor ? actor : Object.class;
    }

    /** The key of a {@code KeyAddress}. */
    static ValueType key(ValueType.Simple address) {
        return KEYS_OF_ACTORS.get(actor(address));
    }
}
