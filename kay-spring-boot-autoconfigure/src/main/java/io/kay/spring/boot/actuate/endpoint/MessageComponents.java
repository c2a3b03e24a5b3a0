package io.kay.spring.boot.actuate.endpoint;

import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.kay.internal.guard.HiddenComponents;
import io.kay.internal.guard.ReachedTypes;
import io.kay.internal.guard.Text;
import io.kay.internal.message.LateAnswer;
import io.kay.internal.row.form.ValueType;
import io.kay.internal.row.form.ValueTypes;
import io.kay.internal.row.redact.ShownRecord;
import io.kay.internal.row.redact.ShownRecord.Entries;

/** Splits a message into components, so that each value can be sanitized. */
final class MessageComponents {

    private static final ClassValue<Boolean> NEEDS_TYPES = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> record) {
            return needsTypes(ValueTypes.of(record), new HashSet<>());
        }
    };

    private MessageComponents() {}

    /** Whether a value has parts that JSON would show otherwise than state, or that no function would get to see. */
    private static boolean needsTypes(ValueType type, Set<ValueType> seen) {
        return seen.add(type) && switch (type) {
            case ValueType.Converted _,ValueType.Option _ -> true;
            case ValueType.Sequence items -> !items.element().type().isPrimitive()
                    && (items.type() != List.class || needsTypes(items.element(), seen));
            case ValueType.Mapping entries -> needsTypes(entries.key(), seen) || needsTypes(entries.value(), seen);
            case ValueType.Composite parts ->
                parts.components().stream().anyMatch(part -> needsTypes(part.type(), seen));
            default -> false;
        };
    }

    private static @Nullable Object marked(@Nullable Object value) {
        if (value instanceof Map<?, ?> map) {
            Entries entries = new Entries();
            map.forEach((key, element) -> entries.put(key, marked(element)));
            return entries;
        }
        return value instanceof List<?> list ? list.stream().map(element -> marked(element)).toList() : value;
    }

    /** The bytes of a late answer are an answer or a refusal. Pages compile its class, so it has no annotation. */
    private static boolean isHidden(RecordComponent component) {
        return HiddenComponents.isHidden(component)
                || (component.getDeclaringRecord() == LateAnswer.class && component.getType() == byte[].class);
    }

    /** The components by name, with a mask for each hidden one; or, if they cannot be read, the text of the record. */
    static Object of(Record message) {
        Map<String, @Nullable Object> components = new LinkedHashMap<>();
        ReachedTypes reached = ReachedTypes.of(message.getClass());
        try {
            // JSON would call getters, and show hidden parts.
            if (reached.isMarked() || reached.hasClasses() || NEEDS_TYPES.get(message.getClass())) {
                return ShownRecord.of(message.getClass()).components(message);
            }
            for (RecordComponent component : message.getClass().getRecordComponents()) {
                Method accessor = component.getAccessor();
                accessor.setAccessible(true); // a message need not be public
                components.put(component.getName(), isHidden(component) ? HiddenComponents.MASK
                        : marked(accessor.invoke(message)));
            }
        } catch (ReflectiveOperationException | RuntimeException e) {
            return Text.of(message);
        }
        return components;
    }
}
