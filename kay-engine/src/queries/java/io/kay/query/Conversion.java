package io.kay.query;

import java.lang.invoke.MethodType;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.internal.row.form.ValueType;

/** Makes a part of a result of a row, or of a value in it. */
interface Conversion {

    Conversion SAME = value -> value;

    @Nullable
    Object of(@Nullable Object value);

    /** A step that never sees an absent value. */
    interface OfPresent {
        @Nullable
        Object of(Object value);
    }

    static Conversion ofPresent(OfPresent step) {
        return value -> value == null ? null : step.of(value);
    }

    default Conversion then(OfPresent step) {
        return from -> {
            Object value = of(from);
            return value == null ? null : step.of(value);
        };
    }

    default Conversion into(ValueType.Option option) {
        return option.type() == Optional.class ? value -> option.wrap(of(value)) : this;
    }

    /** Names the way out if a primitive would get an absent value. */
    default Conversion into(Class<?> type, String name) {
        return !type.isPrimitive() ? this : value -> {
            if (value == null) {
                throw new IllegalStateException(name + " is null in an instance, so it cannot be read as " + type
                        + "; declare it as " + boxed(type).getSimpleName() + ", or exclude null by a condition");
            }
            return of(value);
        };
    }

    static Class<?> boxed(Class<?> type) {
        return MethodType.methodType(type).wrap().returnType();
    }

    /** Rows have the constants of an enum as their names. */
    static Conversion toEnum(Class<?> type) {
        Map<Object, Object> constants = Stream.of(type.getEnumConstants())
                .collect(Collectors.toMap(constant -> ((Enum<?>) constant).name(), constant -> constant));
        return ofPresent(name -> Objects.requireNonNull(constants.get(name),
                () -> "Another machine has more constants of " + type.getName() + "; update this one"));
    }

    static Conversion toSequence(ValueType.Sequence type, Conversion element) {
        return ofPresent(from -> {
            List<?> list = type.elements(from).stream().map(element::of).toList();
            return type.type().isAssignableFrom(List.class) ? list : type.create(list);
        });
    }

    static Conversion toMap(Conversion key, Conversion value) {
        return ofPresent(from -> {
            Map<@Nullable Object, @Nullable Object> map = new LinkedHashMap<>();
            ((Map<?, ?>) from).forEach((k, v) -> map.put(key.of(k), value.of(v)));
            return map;
        });
    }
}
