package io.kay.jackson;

import java.lang.SuppressWarnings;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;

import org.jspecify.annotations.Nullable;

import io.kay.KeyedSpawning;
import io.kay.annotation.MaxLength;
import io.kay.annotation.RequestId;
import io.kay.api.Internal;
import io.kay.dispatch.ActorTypeDefinition;
import io.kay.dispatch.ActorTypeDefinitions;
import io.kay.dispatch.KeyDefinition;
import io.kay.message.BlockCheck;
import io.kay.message.Decimals;
import io.kay.state.KeyFormat;

/** Refuses messages that could not be sent, in words for those who wrote the values. */
@Internal
@SuppressWarnings("doclint:missing")
public final class MessageCheck {

    private static final ClassValue<RecordComponent[]> COMPONENTS = new ClassValue<>() {
        @Override
        protected RecordComponent[] computeValue(Class<?> record) {
            return record.getRecordComponents();
        }
    };

    private MessageCheck() {}

    /**
     * Refuses a record with values that no message carries.
     *
     * @throws InvalidMessageException if there is one
     */
    public static void requireValues(Object message) {
        require("", message, 0);
    }

    /** The depth is the number of records around the value. */
    private static void require(String path, @Nullable Object value, int depth) {
        switch (value) {
            case null -> throw new InvalidMessageException(path + " is missing");
            case Record group -> requireComponents(path, group, depth + 1);
            case Optional<?> optional -> optional.ifPresent(content -> require(path, content, depth));
            case Collection<?> items -> requireAll(path, items.toArray(), depth);
            case Object[] items -> requireAll(path, items, depth);
            case Map<?, ?> entries -> entries.values().forEach(entry -> require(entry(path), entry, depth));
            case BigDecimal number -> requireDigits(path, number);
            default -> { /* all others can be sent */ }
        }
    }

    private static void requireComponents(String path, Record group, int depth) {
        if (depth > BlockCheck.MAX_DEPTH) { // another machine would close its link
            throw new InvalidMessageException("Records are nested more than " + BlockCheck.MAX_DEPTH + " levels deep");
        }
        for (RecordComponent component : COMPONENTS.get(group.getClass())) {
            Method accessor = component.getAccessor();
            if (accessor.trySetAccessible()) { // a module may open its records to Jackson only
                String part = part(path, component.getName());
                Object value = valueOf(accessor, group);
                require(part, value, depth);
                if (value instanceof String id && id.isBlank() && component.isAnnotationPresent(RequestId.class)) {
                    throw new InvalidMessageException(part + " is empty or blank, so a retry could take effect twice."
                            + " Give each request an id of its own, and repeat that id with every retry");
                }
                MaxLength limit = component.getAnnotation(MaxLength.class);
                if (limit != null) {
                    requireLength(part, value, limit.value());
                }
            }
        }
    }

    private static void requireLength(String path, @Nullable Object value, int maxLength) {
        if (value instanceof Optional<?> optional) {
            requireLength(path, optional.orElse(null), maxLength);
        } else if (value instanceof String text && text.length() > maxLength) {
            throw new InvalidMessageException(path + " is too long: it has " + text.length() + " characters; at most "
                    + maxLength + " are allowed");
        }
    }

    private static void requireAll(String path, @Nullable Object[] items, int depth) {
        for (int i = 0; i < items.length; i++) {
            require(item(path, i), items[i], depth);
        }
    }

    private static @Nullable Object valueOf(Method accessor, Object group) {
        try {
            return accessor.invoke(group);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(accessor + " cannot be read", e);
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
