package io.kay.spring.boot.actuate.endpoint;

import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.kay.guard.Text;

/** Splits a message into components, so that each value can be sanitized. */
final class MessageComponents {

    /** A map in a message, whose keys are data. */
    static final class Entries extends LinkedHashMap<Object, @Nullable Object> {

        private static final long serialVersionUID = 1;
    }

    private MessageComponents() {}

    private static @Nullable Object marked(@Nullable Object value) {
        if (value instanceof Map<?, ?> map) {
            Entries entries = new Entries();
            map.forEach((key, element) -> entries.put(key, marked(element)));
            return entries;
        }
        return value instanceof List<?> list ? list.stream().map(MessageComponents::marked).toList() : value;
    }

    /** The components by name, or, if they cannot be read, the text of the record. */
    static Object of(Record message) {
        Map<String, @Nullable Object> components = new LinkedHashMap<>();
        try {
            for (RecordComponent component : message.getClass().getRecordComponents()) {
                Method accessor = component.getAccessor();
                accessor.setAccessible(true); // a message need not be public
                components.put(component.getName(), marked(accessor.invoke(message)));
            }
        } catch (ReflectiveOperationException | RuntimeException e) {
            return Text.of(message);
        }
        return components;
    }
}
