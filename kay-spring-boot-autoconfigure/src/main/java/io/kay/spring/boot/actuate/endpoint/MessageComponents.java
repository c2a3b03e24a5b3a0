package io.kay.spring.boot.actuate.endpoint;

import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.jspecify.annotations.Nullable;

import io.kay.guard.HiddenComponents;
import io.kay.guard.Text;
import io.kay.message.LateAnswer;

/** Splits a message into components, so that each value can be sanitized. */
final class MessageComponents {

    /** A map in a message, whose keys are data. */
    static final class Entries extends LinkedHashMap<Object, @Nullable Object> {

        private static final long serialVersionUID = 1;
    }

    private MessageComponents() {}

    /** With {@code opens}, all that may contain records is taken apart: JSON would show their hidden components. */
    private static @Nullable Object marked(@Nullable Object value, boolean opens) {
        if (opens && value instanceof Optional<?> optional) {
            return marked(optional.orElse(null), true);
        }
        if (opens && value instanceof Object[] elements) {
            return marked(Arrays.asList(elements), true);
        }
        if (value instanceof Map<?, ?> map) {
            Entries entries = new Entries();
            map.forEach((key, element) -> entries.put(key, marked(element, opens)));
            return entries;
        }
        return value instanceof List<?> list ? list.stream().map(element -> marked(element, opens)).toList() : value;
    }

    /** The bytes of a late answer are an answer or a refusal. Pages compile its class, so it has no annotation. */
    private static boolean isHidden(RecordComponent component) {
        return HiddenComponents.isHidden(component)
                || (component.getDeclaringRecord() == LateAnswer.class && component.getType() == byte[].class);
    }

    /** The components by name, with a mask for each hidden one; or, if they cannot be read, the text of the record. */
    static Object of(Record message) {
        Map<String, @Nullable Object> components = new LinkedHashMap<>();
        boolean opens = HiddenComponents.mayHide(message.getClass());
        try {
            for (RecordComponent component : message.getClass().getRecordComponents()) {
                Method accessor = component.getAccessor();
                accessor.setAccessible(true); // a message need not be public
                components.put(component.getName(), isHidden(component) ? HiddenComponents.MASK
                        : marked(accessor.invoke(message), opens));
            }
        } catch (ReflectiveOperationException | RuntimeException e) {
            return Text.of(message);
        }
        return components;
    }
}
