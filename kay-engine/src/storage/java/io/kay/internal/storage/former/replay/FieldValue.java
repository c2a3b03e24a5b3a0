package io.kay.internal.storage.former.replay;

import java.util.Objects;
import java.util.Optional;

import io.kay.internal.memory.InstanceStore;
import io.kay.internal.row.FieldForm;
import io.kay.internal.row.StateField;
import io.kay.internal.row.StateLayout;

/**
 * What a handler that threw has left in one field. Fields that it did not change are not recorded, so they keep what the
 * replay makes of them.
 *
 * @param shape hash of all that gives the bytes their meaning
 */
@SuppressWarnings("ArrayRecordComponent") // passed on, never compared
record FieldValue(String name, int shape, byte[] bytes) {

    /** A field without a flag and a form keeps the hash that journals of earlier releases have. */
    static int shape(StateField field) {
        return shapeIfPresent(field) + (field.mayBeAbsent() ? 1 : 0);
    }

    static int shapeIfPresent(StateField field) {
        FieldForm form = field.form();
        int size = field.isBoundedList() ? -field.inRow() : field.size(); // two bounds can have one size
        return Objects.hash(field.kind().name(), size, field.constants(), field.elementBytes(),
                field.element().stream().map(part -> Objects.hash(part.name(), part.offset(), shape(part))).toList())
                + (form == null ? 0 : 2 * form.name().hashCode());
    }

    /** The field that this value belongs to, empty if the layout no longer has it. */
    Optional<StateField> in(StateLayout layout) {
        return layout.fields()
                .stream()
                .filter(field -> field.name().equals(name) || field.formerly().contains(name))
                .findFirst();
    }

    boolean fits(StateField field) {
        return shape(field) == shape || shapeIfPresent(field) == shape;
    }

    /** Writes the value to a touched row. */
    void install(InstanceStore store, int row) {
        StateField field = in(store.layout()).orElse(null);
        if (field != null && field.hasTail()) {
            store.tails().content(store.chunk(row), store.offset(row), field, bytes);
        } else if (field != null) {
            store.layout().write(bytes, 0, store.chunk(row), store.offset(row), field);
        }
        if (field != null && shape(field) != shape) { // the version that wrote the journal had no flags to record
            for (StateField part = field; part.mayBeAbsent();) {
                part = store.layout().at(part.presentAt());
                store.layout().write(new byte[] {1}, 0, store.chunk(row), store.offset(row), part);
            }
        }
    }
}
