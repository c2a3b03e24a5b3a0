package io.kay.internal.storage.migration;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.kay.internal.dispatch.plain.KeptValues;
import io.kay.internal.message.schema.Schema;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.row.form.ValueType;

/**
 * Reads the {@linkplain KeptValues text of a kept answer} as a {@link Plan} says. Unlike bytes, such a text may have a
 * null whose type is not {@code @Nullable}, which stays null. Runs code of the user.
 */
final class KeptTextReader {

    private KeptTextReader() {}

    /** Throws a runtime exception if the plan or the type refuses the value. */
    static @Nullable Object read(Plan plan, ValueType type, String text) {
        boolean isNull = text.equals(KeptValues.NULL);
        return switch (plan) {
            case Plan.Refuse refuse -> throw refuse.failure().exception();
            case Plan.Fill(Schema schema, byte[] bytes) ->
                ValueTrees.create(type, StoredTrees.of(schema, EncodedMessage.open(bytes)));
            case Plan.IfPresent(Plan present, Plan absent) -> read(isNull ? absent : present, type, text);
            case Plan _ when isNull -> KeptValues.read(type, text);
            case Plan.Unwrap(Plan none, Plan only, Plan several) -> {
                List<String> elements = KeptValues.elements(text);
                yield elements.size() == 1 ? read(only, type, elements.getFirst())
                        : read(elements.isEmpty() ? none : several, type, text);
            }
            case Plan.Present present -> ((ValueType.Option) type).wrap(read(present.value(), type.present(), text));
            // A value without parts is read by its class, which makes the same checks.
            case Plan.Checked checked -> read(checked.value(), type, text);
            case Plan.Copy _ -> KeptValues.read(type, text);
            case Plan.Widen(Schema from, Schema to) ->
                KeptValues.read(type, "=" + Scalars.convert(text.substring(1), from, to));
            case Plan.Rewrite rewrite -> KeptValues.read(type, "=" + rewrite.rule().apply(text.substring(1)));
            case Plan _ when type instanceof ValueType.Converted converted ->
                converted.form().fromStored(Objects.requireNonNull(read(plan, converted.stored(), text)));
            case Plan.Wrap wrap -> {
                boolean isEmpty = text.equals(wrap.from() instanceof Schema.Fixed ? "=0" : "=");
                yield elements(wrap.element(), type, wrap.noneIfEmpty() && isEmpty ? List.of() : List.of(text));
            }
            case Plan.Elements all -> elements(all.element(), type, KeptValues.elements(text));
            case Plan.Entries entries -> entries(entries, (ValueType.Mapping) type, KeptValues.pairs(text));
            case Plan.Components parts -> components(parts, (ValueType.Composite) type, KeptValues.pairs(text));
        };
    }

    private static Object elements(Plan element, ValueType type, List<String> texts) {
        ValueType.Sequence all = (ValueType.Sequence) type;
        return all.create(texts.stream().map(text -> read(element, all.element(), text)).toList());
    }

    private static Object entries(Plan.Entries plan, ValueType.Mapping type, Map<String, String> texts) {
        Map<@Nullable Object, @Nullable Object> map = new LinkedHashMap<>();
        texts.forEach(
                (key, value) -> map.put(read(plan.key(), type.key(), key), read(plan.value(), type.value(), value)));
        if (map.size() < texts.size()) {
            throw new IllegalArgumentException("Two keys of the kept map become the same one");
        }
        return map;
    }

    private static Object components(Plan.Components plan, ValueType.Composite type, Map<String, String> texts) {
        List<@Nullable Object> values = new ArrayList<>();
        for (Plan.Part part : plan.parts()) {
            String text = part.source() == Plan.Part.NEW ? KeptValues.NULL
                    : Objects.requireNonNull(texts.get(plan.from().get(part.source()).name()));
            values.add(read(part.plan(), type.components().get(values.size()).type(), text));
        }
        return type.create(values);
    }
}
