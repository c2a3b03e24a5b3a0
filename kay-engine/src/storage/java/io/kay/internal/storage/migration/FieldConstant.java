package io.kay.internal.storage.migration;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.kay.internal.row.StateField;

/**
 * A value that an upgrade writes into a field of each row or element that lacks one.
 *
 * @param value as {@link FieldBytes#set} takes it
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record FieldConstant(StateField field, byte[] value) {

    /** What one of the {@link ValueTrees} gives a field and its rest, or a flag. */
    static List<FieldConstant> of(StateField field, @Nullable Object tree) {
        StateField rest = field.rest();
        if (tree == null) {
            return List.of();
        } else if (rest == null) {
            return List.of(single(field, field.isFlag() ? "true" : tree));
        }
        return List.of(single(field, ValueTrees.part(tree, "first")), single(rest, ValueTrees.part(tree, "rest")));
    }

    private static FieldConstant single(StateField field, @Nullable Object tree) {
        return new FieldConstant(field, BackfillValue.ofField(field, tree));
    }
}
