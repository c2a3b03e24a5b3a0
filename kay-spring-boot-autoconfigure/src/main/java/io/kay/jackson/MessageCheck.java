package io.kay.jackson;

import java.lang.SuppressWarnings;
import java.lang.reflect.AnnotatedElement;
import java.math.BigDecimal;
import java.util.Date;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.KeyAddress;
import io.kay.KeyedSpawning;
import io.kay.annotation.Key;
import io.kay.annotation.MaxLength;
import io.kay.annotation.RequestId;
import io.kay.api.Internal;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.dispatch.KeyDefinition;
import io.kay.internal.message.BlockCheck;
import io.kay.internal.message.Decimals;
import io.kay.internal.row.KeyFormat;
import io.kay.internal.row.form.Form;
import io.kay.internal.row.form.TextBounds;
import io.kay.internal.row.form.ValueClass;
import io.kay.internal.row.form.ValueType;
import io.kay.internal.row.form.ValueTypes;

/** Refuses messages that could not be sent, in words for those who wrote the values. */
@Internal
@SuppressWarnings("doclint:missing")
public final class MessageCheck {

    private static final ClassValue<ValueType> TYPES = new ClassValue<>() {
        @Override
        protected ValueType computeValue(Class<?> record) {
            return ValueTypes.of(record);
        }
    };

    /** By the name of a component. It lacks those of a module that opens its records to Jackson only. */
    private static final ClassValue<Map<String, Marks>> MARKS = new ClassValue<>() {
        @Override
        protected Map<String, Marks> computeValue(Class<?> type) {
            Map<String, Marks> marks = new HashMap<>();
            if (type.isRecord()) {
                Stream.of(type.getRecordComponents())
                        .filter(component -> component.getAccessor().trySetAccessible())
                        .forEach(component -> marks.put(component.getName(), new Marks(component)));
            } else {
                ValueClass.fieldsOf(type).forEach(field -> marks.put(field.getName(), new Marks(field)));
            }
            return marks;
        }
    };

    private record Marks(boolean isKey, boolean isRequestId, @Nullable MaxLength limit) {

        Marks(AnnotatedElement component) {
            this(component.isAnnotationPresent(Key.class), component.isAnnotationPresent(RequestId.class),
                    component.getAnnotation(MaxLength.class));
        }
    }

    private static final MessageCheck OF_VALUES = new MessageCheck(true);
    /** No part of a key may be null, whatever its type and its marks are. */
    private static final MessageCheck OF_KEYS = new MessageCheck(false);

    private final boolean allowsNull;

    private MessageCheck(boolean allowsNull) {
        this.allowsNull = allowsNull;
    }

    /**
     * Refuses a record with values that no message carries.
     *
     * @throws InvalidMessageException if there is one
     */
    public static void requireValues(Object message) {
        OF_VALUES.require("", message, TYPES.get(message.getClass()), 0);
    }

    /** As {@link #requireValues}, for a record that is a key. */
    static void requireKeyParts(Object key) {
        OF_KEYS.require("", key, TYPES.get(key.getClass()), 0);
    }

    /** The depth is the number of records and classes around the value. */
    private void require(String path, @Nullable Object value, ValueType type, int depth) {
        if (value == null) {
            if (allowsNull && type instanceof ValueType.Option && type.type() != Optional.class) {
                return;
            }
            throw new InvalidMessageException(path + " is missing");
        }
        switch (type) {
            case ValueType.Option option -> {
                Object content = option.unwrap(value);
                if (content != null) {
                    require(path, content, option.element(), depth);
                }
            }
            case ValueType.Composite group -> requireComponents(path, value, group, depth + 1);
            case ValueType.Sequence items -> requireAll(path, value, items, depth);
            case ValueType.Mapping entries -> ((Map<?, ?>) value).forEach((key, each) -> {
                require(entry(path), key, entries.key(), depth);
                require(entry(path), each, entries.value(), depth);
            });
            case ValueType.Converted converted ->
                require(path, stored(path, value, converted.form()), converted.stored(), depth);
            case ValueType.Simple _ when value instanceof BigDecimal number -> requireDigits(path, number);
            case ValueType.Simple _ when value instanceof KeyAddress<?> address ->
                OF_KEYS.require(part(path, "key"), address.key(), TYPES.get(address.key().getClass()), depth + 1);
            default -> { /* all others can be sent */ }
        }
    }

    private void requireComponents(String path, Object group, ValueType.Composite type, int depth) {
        if (depth > BlockCheck.MAX_DEPTH) { // another machine would close its link
            throw new InvalidMessageException(group instanceof Record
                    ? "Records are nested more than " + BlockCheck.MAX_DEPTH + " levels deep"
                    : "A " + type.type().getSimpleName() + " refers back to itself, or has more than "
                            + BlockCheck.MAX_DEPTH + " levels; make a field that points back transient");
        }
        Map<String, Marks> readable = MARKS.get(type.type());
        for (ValueType.Component component : type.components()) {
            Marks marks = readable.get(component.name());
            if (marks != null) {
                String part = part(path, component.name());
                Object value = type.get(group, component);
                (marks.isKey ? OF_KEYS : this).require(part, value, component.type(), depth);
                if (marks.isRequestId && value instanceof String id && id.isBlank()) {
                    throw new InvalidMessageException(part + " is empty or blank, so a retry could take effect twice."
                            + " Give each request an id of its own, and repeat that id with every retry");
                }
                if (marks.limit != null) {
                    requireLength(part, value, marks.limit.value());
                }
            }
        }
    }

    private static void requireLength(String path, @Nullable Object value, int maxLength) {
        String excess = TextBounds.excess(value, maxLength);
        if (excess != null) {
            throw new InvalidMessageException(path + " is too long: it " + excess);
        }
    }

    private void requireAll(String path, Object items, ValueType.Sequence type, int depth) {
        if (!type.element().type().isPrimitive()) {
            int index = 0;
            for (Object each : type.elements(items)) {
                require(item(path, index++), each, type.element(), depth);
            }
        }
    }

    /** Jackson accepts some values that kay cannot store, such as an ill-formed locale. */
    private static Object stored(String path, Object value, Form form) {
        try {
            return form.toStored(value);
        } catch (IllegalArgumentException e) { // its text quotes the value, unless that is a date
            throw !form.isOfJdk() ? e
                    : new InvalidMessageException(path + " is no valid " + form.type().getSimpleName()
                            + (value instanceof Date ? ". " + e.getMessage() : ""));
        }
    }

    private static void requireDigits(String path, BigDecimal number) {
        try {
            Decimals.bound(number, path);
        } catch (IllegalArgumentException e) {
            throw new InvalidMessageException(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Refuses a spawning record whose key is too long.
     *
     * @param type the actor type
     * @throws InvalidMessageException if it is
     */
    static void requireKey(Class<?> type, KeyedSpawning<?> message) {
        ActorTypeDefinition<?> actors = ActorTypeDefinitions.of(type);
        KeyDefinition key = actors.key();
        if (key == null) {
            return;
        }
        try {
            new KeyFormat(actors.name(), key.name(), actors.layout()).encode(key.parts(key.of(message)));
        } catch (IllegalArgumentException _) {
            throw new InvalidMessageException(key.name() + " is too long");
        }
    }

    /** The path to a component of what another path leads to. */
    static String part(String path, String name) {
        return path.isEmpty() ? name : path + "." + name;
    }

    /** The path to a value of a map. It leaves out the key, which is the client's and must stay out of logs. */
    static String entry(String path) {
        return path + "[*]";
    }

    /** The path to an element of what another path leads to. */
    static String item(String path, int index) {
        return path + "[" + index + "]";
    }
}
