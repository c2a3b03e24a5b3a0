package io.kay.internal.row.form;

import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

/**
 * What kay makes of a Java type, for code that works by reflection. {@link ValueTypes} finds it by the rules of the
 * processor's {@code ShapeReader}. Immutable once it is returned.
 */
public sealed interface ValueType {

    /** The declared class. */
    Class<?> type();

    /** The type of a value that is there. */
    default ValueType present() {
        return this instanceof Option option ? option.element() : this;
    }

    /**
     * A value without parts: a primitive or its box, {@code String}, {@code byte[]}, an enum, {@code BigDecimal},
     * {@code Instant}, {@code Duration}, {@code LocalDate}, {@code UUID}, {@code Id}, {@code KeyAddress} or {@code Answer}.
     *
     * @param generic with its type arguments
     */
    record Simple(Class<?> type, Type generic) implements ValueType {}

    /** A type that the processor refuses as a value. */
    record Unsupported(Class<?> type, Type generic) implements ValueType {}

    /** A class that is stored as another one. */
    record Converted(Class<?> type, Form form, ValueType stored) implements ValueType {}

    /** An {@code Optional}, or a reference that may be null. */
    record Option(Class<?> type, ValueType element) implements ValueType {

        public @Nullable Object wrap(@Nullable Object content) {
            return type == Optional.class ? Optional.ofNullable(content) : content;
        }

        public @Nullable Object unwrap(@Nullable Object value) {
            return value instanceof Optional<?> optional ? optional.orElse(null) : value;
        }
    }

    /** An array, a list or a set. */
    record Sequence(Class<?> type, ValueType element) implements ValueType {

        public boolean isSet() {
            return Set.class.isAssignableFrom(type);
        }

        public Object create(List<? extends @Nullable Object> elements) {
            if (!type.isArray()) {
                return isSet() ? new LinkedHashSet<@Nullable Object>(elements)
                        : new ArrayList<@Nullable Object>(elements);
            }
            Object array = Array.newInstance(type.componentType(), elements.size());
            for (int i = 0; i < elements.size(); i++) {
                Array.set(array, i, elements.get(i));
            }
            return array;
        }

        public Collection<?> elements(Object value) {
            return value instanceof Collection<?> all ? all
                    : IntStream.range(0, Array.getLength(value)).mapToObj(i -> Array.get(value, i)).toList();
        }
    }

    /** A map. A {@code LinkedHashMap} fits each declared class. */
    record Mapping(Class<?> type, ValueType key, ValueType value) implements ValueType {}

    /** A component of a record, or a field of a class. The field has the annotations in both cases. */
    record Component(Field field, ValueType type) {

        public String name() {
            return field.getName();
        }
    }

    /** A record or an ordinary class. It may contain itself, so it is equal only to itself. */
    final class Composite implements ValueType {

        private final Class<?> type;
        private final List<Component> components;
        // Looking up the members of a record would take longer than all else that is done with an event.
        private final boolean isRecord;
        private final Map<String, Method> accessors = new ConcurrentHashMap<>();
        /** Volatile: any thread may find it first. */
        private volatile @Nullable Constructor<?> canonical;

        Composite(Class<?> type, List<Component> filledLater) {
            this.type = type;
            this.isRecord = type.isRecord();
            this.components = Collections.unmodifiableList(filledLater);
        }

        @Override
        public Class<?> type() {
            return type;
        }

        public List<Component> components() {
            return components;
        }

        public @Nullable Object get(Object value, Component component) {
            return isRecord
                    ? Reflection.<@Nullable Object>call(() -> accessor(component.name()).invoke(value))
                    : ValueClass.<Object>get(value, type, component.name());
        }

        private Method accessor(String name) {
            Method known = accessors.get(name);
            return known != null ? known
                    : accessors.computeIfAbsent(name,
                            _ -> Reflection.call(() -> Reflection.opened(type.getMethod(name))));
        }

        private Constructor<?> canonical() throws NoSuchMethodException {
            Constructor<?> known = canonical;
            if (known == null) {
                Class<?>[] classes = components.stream().map(each -> each.field().getType()).toArray(Class<?>[]::new);
                known = Reflection.opened(type.getDeclaredConstructor(classes));
                canonical = known;
            }
            return known;
        }

        /** Makes an object of a value for each component. Throws what the constructor of a record throws. */
        public Object create(List<? extends @Nullable Object> values) {
            if (isRecord) {
                return Reflection.call(() -> canonical().newInstance(values.toArray()));
            }
            List<@Nullable Object> namesAndValues = new ArrayList<>();
            for (int i = 0; i < components.size(); i++) {
                namesAndValues.add(components.get(i).name());
                namesAndValues.add(values.get(i));
            }
            return ValueClass.<Object>create(type, namesAndValues.toArray());
        }
    }
}
