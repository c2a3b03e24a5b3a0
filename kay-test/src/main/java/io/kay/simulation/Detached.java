package io.kay.simulation;

import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

import io.kay.guard.UserCode;

/** Copies the collections of a plain class out of an event, as a test reads that after the call. */
final class Detached {

    private Detached() {}

    static Object copy(Object value) {
        return switch (value) {
            case List<?> list -> list.stream().map(Detached::copy).toList();
            case Map<?, ?> map -> new LinkedHashMap<>(map);
            case Optional<?> optional -> optional.map(Detached::copy);
            case Record record -> Objects.requireNonNullElse(UserCode.call(() -> rebuilt(record)).value(), record);
            default -> value;
        };
    }

    private static Object rebuilt(Record record) throws ReflectiveOperationException {
        RecordComponent[] components = record.getClass().getRecordComponents();
        Object[] values = new Object[components.length];
        for (int i = 0; i < values.length; i++) {
            components[i].getAccessor().setAccessible(true);
            values[i] = copy(components[i].getAccessor().invoke(record));
        }
        Constructor<?> constructor = record.getClass()
                .getDeclaredConstructor(
                        Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
        constructor.setAccessible(true);
        return constructor.newInstance(values);
    }
}
