package io.kay.internal.row.redact;

import java.util.LinkedHashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.kay.internal.guard.HiddenComponents;
import io.kay.internal.guard.ReachedTypes;
import io.kay.internal.guard.Text;
import io.kay.internal.row.form.ValueType;
import io.kay.internal.row.form.ValueTypes;

/**
 * Takes a message or another record apart for people, as {@code StateReader} does with state. Records and classes
 * become maps by name, arrays and sets become lists, an absent value is null, and a hidden one is a mask. Any thread.
 */
public final class ShownRecord {

    private static final ClassValue<ShownRecord> OF_CLASSES = new ClassValue<>() {
        @Override
        protected ShownRecord computeValue(Class<?> type) {
            return new ShownRecord(type);
        }
    };

    /** A map in a message. Unlike the names of components, its keys are data. */
    public static final class Entries extends LinkedHashMap<@Nullable Object, @Nullable Object> {
        private static final long serialVersionUID = 1;
    }

    private final ValueType whole;
    private final ReachedTypes reached;

    private ShownRecord(Class<?> type) {
        this.whole = ValueTypes.of(type);
        this.reached = ReachedTypes.of(type);
    }

    /** The first call for a class is slow, as it reads class files. */
    public static ShownRecord of(Class<?> type) {
        return OF_CLASSES.get(type);
    }

    /** The components by name. It runs the user's converters, and throws what they throw. */
    public Map<?, ?> components(Object record) {
        return shown(record, whole) instanceof Map<?, ?> components ? components : Map.of();
    }

    private @Nullable Object shown(@Nullable Object value, ValueType type) {
        return value == null ? null : switch (type) {
            case ValueType.Simple _ -> value;
            case ValueType.Unsupported _ -> Text.of(value);
            case ValueType.Option option -> shown(option.unwrap(value), option.element());
            case ValueType.Converted _ when reached.hidesWhole(value) || ReachedTypes.of(value.getClass()).isMarked() ->
                HiddenComponents.MASK;
            case ValueType.Converted converted -> converted.form().isShownAsItself() ? value
                    : shown(converted.form().toStored(value), converted.stored());
            case ValueType.Sequence sequence ->
                sequence.elements(value).stream().map(element -> shown(element, sequence.element())).toList();
            case ValueType.Mapping mapping -> {
                Entries entries = new Entries();
                ((Map<?, ?>) value)
                        .forEach((key, each) -> entries.put(shown(key, mapping.key()), shown(each, mapping.value())));
                yield entries;
            }
            case ValueType.Composite composite -> parts(value, composite);
        };
    }

    private Map<String, @Nullable Object> parts(Object value, ValueType.Composite type) {
        Map<String, @Nullable Object> shown = new LinkedHashMap<>();
        for (ValueType.Component component : type.components()) {
            HiddenComponents.Part part = HiddenComponents.partOf(type.type(), component.field());
            shown.put(part.name(), part.isHidden() ? HiddenComponents.MASK : shown(part.of(value), component.type()));
        }
        return shown;
    }
}
