package io.kay.simulation;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.kay.internal.row.form.ValueType;
import io.kay.internal.row.form.ValueTypes;

/** Copies an event, as a test reads it after the call: by then views have ended, and mutable values may have changed. */
final class Detached {

    private static final ClassValue<ValueType> TYPES = new ClassValue<>() {
        @Override
        protected ValueType computeValue(Class<?> type) {
            return ValueTypes.of(type);
        }
    };

    private Detached() {}

    /** Throws what storing the event would, as for an object of a subclass. */
    static Object copy(Object event) {
        return event instanceof Record ? Objects.requireNonNull(copy(event, TYPES.get(event.getClass()))) : event;
    }

    private static @Nullable Object copy(@Nullable Object value, ValueType type) {
        return value == null ? null : switch (type) {
            case ValueType.Simple _,ValueType.Unsupported _ -> value instanceof byte[] bytes ? bytes.clone() : value;
            case ValueType.Option option -> option.wrap(copy(option.unwrap(value), option.element()));
            case ValueType.Converted(var _, var form, var stored) ->
                form.fromStored(Objects.requireNonNull(copy(form.toStored(value), stored)));
            case ValueType.Sequence all ->
                all.create(all.elements(value).stream().map(element -> copy(element, all.element())).toList());
            case ValueType.Mapping map -> {
                Map<Object, @Nullable Object> entries = new LinkedHashMap<>();
                ((Map<?, ?>) value).forEach((key, each) -> entries.put(key, copy(each, map.value())));
                yield entries;
            }
            case ValueType.Composite whole -> whole
                    .create(whole.components()
                            .stream()
                            .map(part -> copy(whole.get(value, part), part.type()))
                            .toList());
        };
    }
}
