package io.kay.internal.memory;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.row.IndexedType;
import io.kay.internal.row.KeyFormat;
import io.kay.internal.row.StateField;

/**
 * One index of an actor type.
 *
 * @param number its place among the indexes of the type
 * @param field the field that has the annotation
 * @param order the field that orders its rows, which may be the same; null if they have no order
 */
public record IndexDefinition(int number, StateField field, @Nullable StateField order) {

    /** All indexes of a type. */
    public static List<IndexDefinition> of(ActorTypeDefinition<?> type) {
        if (!(type instanceof IndexedType indexed)) {
            return List.of();
        }
        List<IndexDefinition> all = new ArrayList<>();
        for (String name : indexed.indexedFields()) {
            String order = indexed.indexOrders().isEmpty() ? "" : indexed.indexOrders().get(all.size());
            all.add(new IndexDefinition(all.size(), named(type, name), order.isEmpty() ? null : named(type, order)));
        }
        return List.copyOf(all);
    }

    private static StateField named(ActorTypeDefinition<?> type, String name) {
        return KeyFormat.fields(type.layout(), name).getFirst();
    }

    /** Whether it finds the values of its field by their {@link ValueHash}. */
    public boolean isHashed() {
        return order == null || order.offset() != field.offset();
    }

    boolean isOfList() {
        return switch (field.kind()) {
            case INT_LIST, LONG_LIST, DOUBLE_LIST, ID_LIST, RECORD_LIST, TEXT_LIST -> true;
            default -> false;
        };
    }
}
