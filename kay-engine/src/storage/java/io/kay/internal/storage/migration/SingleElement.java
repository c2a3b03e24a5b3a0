package io.kay.internal.storage.migration;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.internal.message.schema.FieldForms;
import io.kay.internal.message.schema.Schema;
import io.kay.internal.message.schema.SchemaParser;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.SlottedPage;
import io.kay.internal.row.StateField;

/**
 * Presents a stored value as a list with at most one element, so that the rules for lists convert it. The value may be a
 * record, and so lie in several fields. Immutable.
 */
final class SingleElement {

    /** The offset of the list, which has no place in the stored bytes. */
    static final int NO_OFFSET = -1;

    /** The field that the stored layout would have for the list. */
    final StateField list;

    private final String path;
    /** The fields of the value, without the flag of the whole. */
    private final List<StateField> stored;
    private final @Nullable StateField flag;
    /** Whether the successor may be absent too. Otherwise an absent value gives an empty list. */
    private final boolean keepsFlag;
    /** A list whose element has the stored fields at their stored offsets. */
    private final StateField view;
    private final Schema schema;
    private final boolean noneIfBlank;

    private SingleElement(List<StateField> fields, String path, StateField successor, boolean keepsFlag,
            boolean rejectsBlank) {
        this.path = path;
        this.keepsFlag = keepsFlag;
        flag = flagOf(fields, path);
        stored = fields.stream().filter(field -> !field.equals(flag)).toList();
        view = StateField.records(path, FieldKind.TEXT_LIST, 0, 0, stored.stream().map(this::asPart).toList());
        String text = FieldSchemas.describe(stored, path);
        schema = SchemaParser.parse(text);
        noneIfBlank = flag == null && (rejectsBlank || Conversions.isNoneIfEmpty(schema));
        boolean packed = successor.isPacked();
        // Flags follow their values, so the last field has the nearest flag that is not inside the value.
        list = new StateField(path, packed ? FieldKind.BYTES : view.kind(), NO_OFFSET, view.size(), List.of(), 1,
                packed ? List.of() : view.element(), List.of(), 0,
                packed ? new FieldForms.Packed("[" + text + "]") : null,
                flag != null ? flag.offset() : stored.getLast().presentAt(), null);
    }

    /**
     * Returns the stored value that a current field takes as its element, if there is one.
     *
     * @param declared the path of the field for {@link Backfills}
     */
    static Optional<SingleElement> of(StateField field, String declared, List<StateField> old, List<StateField> now,
            Backfills backfills) {
        if (field.isHidden() || !(field.isPacked() || FieldSchemas.isCollection(field))) {
            return Optional.empty();
        }
        return Stream.concat(Stream.of(field.name()),
                field.formerly().stream().filter(former -> FieldSchemas.within(now, former).isEmpty()))
                .filter(path -> !FieldSchemas.within(old, path).isEmpty())
                .findFirst()
                .filter(path -> FieldSchemas.within(old, path).stream().allMatch(SingleElement::mayBeElement)
                        && Conversions.wraps(Conversions.present(SchemaParser.parse(FieldSchemas.describe(old, path))),
                                FieldSchemas.of(field)))
                .map(path -> new SingleElement(FieldSchemas.within(old, path), path, field,
                        flagOf(now, field.name()) != null,
                        backfills.rejectsUnset(Backfills.path(declared, Backfills.ELEMENT), Map.of())));
    }

    private static boolean mayBeElement(StateField field) {
        return !FieldSchemas.isCollection(field) && field.kind() != FieldKind.ALARM
                && field.kind() != FieldKind.EXTERNAL;
    }

    private static @Nullable StateField flagOf(List<StateField> fields, String path) {
        return fields.stream().filter(field -> field.isFlag() && field.subject().equals(path)).findAny().orElse(null);
    }

    private StateField asPart(StateField field) {
        String name = path.equals(StateField.PLAIN) ? field.name()
                : field.name().equals(path) ? StateField.PLAIN : field.name().substring(path.length() + 1);
        return new StateField(name, field.kind(), field.offset(), field.size(), field.constants(), field.elementBytes(),
                List.of(), List.of(), 0, field.form(), -1, null);
    }

    /** Whether the list takes the place of a stored field. */
    boolean replaces(StateField field) {
        return stored.contains(field) || (!keepsFlag && field.equals(flag));
    }

    /** The stored type, as users declare it. */
    String type() {
        return JavaTypes.of(schema);
    }

    /**
     * The content of the list in a row or an element.
     *
     * @param tails gives the content of a stored field that grows
     */
    byte[] content(byte[] bytes, Function<StateField, byte[]> tails) {
        FieldBytes element = new FieldBytes(bytes.clone(), new HashMap<>());
        for (int i = 0; i < stored.size(); i++) {
            if (stored.get(i).hasTail()) {
                element.set(view.element().get(i), tails.apply(stored.get(i)));
            }
        }
        if (!FieldBytes.isPresent(list, bytes) || (noneIfBlank && view.element().stream().allMatch(element::isZero))) {
            return new byte[0];
        }
        return list.isPacked()
                ? BackfillValue.ofComponent(new Schema.Sequence(schema),
                        Collections.singletonList(StoredTrees.of(view.element(), element)))
                : SlottedPage.write(List.of(new SlottedPage.Entry(new byte[0], element.toElement(view))));
    }
}
