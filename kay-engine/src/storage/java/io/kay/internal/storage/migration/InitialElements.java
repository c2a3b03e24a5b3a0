package io.kay.internal.storage.migration;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.SlottedPage;
import io.kay.internal.row.StateField;
import io.kay.internal.row.ValueCodec;
import io.kay.internal.row.form.ValueTexts;
import io.kay.internal.row.form.ValueType;

/** Turns what the initializer of a new list, set or map contains into the stored content of its field. */
final class InitialElements {

    private InitialElements() {}

    /**
     * The content of a field.
     *
     * @param type as the class declares it
     * @param tree one of the {@link ValueTrees}
     */
    static FieldConstant of(StateField field, ValueType type, Object tree) {
        List<?> all = ValueTrees.elements(tree);
        return new FieldConstant(field,
                StoredElements.content(field, type.present() instanceof ValueType.Mapping map
                        ? entries(field, map.key(), all)
                        : all.stream().map(each -> new SlottedPage.Entry(new byte[0], element(field, each))).toList()));
    }

    /** A map is stored in the order of its keys, which are texts or longs. */
    private static List<SlottedPage.Entry> entries(StateField map, ValueType keys, List<?> entries) {
        Map<Object, SlottedPage.Entry> sorted = new TreeMap<>();
        for (Object entry : entries) {
            Object key = Objects.requireNonNull(ValueTrees.create(keys, ValueTrees.elements(entry).getFirst()));
            byte[] value = element(map, ValueTrees.elements(entry).getLast());
            if (map.kind() == FieldKind.TEXT_MAP) {
                String text = ValueTexts.of(key);
                sorted.put(text, new SlottedPage.Entry(ValueCodec.TEXT.encode(text), value));
            } else {
                long number = key instanceof Id<?> id ? id.bits() : ((Number) key).longValue();
                sorted.put(number, new SlottedPage.Entry(ValueCodec.LONG.encode(number), value));
            }
        }
        return List.copyOf(sorted.values());
    }

    private static byte[] element(StateField collection, @Nullable Object tree) {
        FieldBytes element = FieldBytes.blank(StoredElements.size(collection));
        for (StateField part : FieldSchemas.parts(collection)) {
            if (part.isFlag() || !part.isHidden()) { // a rest goes with its value
                FieldConstant.of(part, at(tree, part.isFlag() ? part.subject() : part.name()))
                        .forEach(constant -> element.set(constant.field(), constant.value()));
            }
        }
        return element.toElement(collection);
    }

    private static @Nullable Object at(@Nullable Object tree, String path) {
        return path.isEmpty() || path.equals(StateField.PLAIN) ? tree
                : ValueTrees.part(at(tree, Backfills.parent(path)), Backfills.name(path));
    }
}
