package io.kay.internal.row;

import java.util.List;

import io.kay.index.Index;

/** For kay: what the generated definition of an actor type is too, if the type has an {@link Index}. */
public interface IndexedType {

    /** {@return the names of the indexed fields, with records taken apart} An index is known by its place here. */
    List<String> indexedFields();

    /** {@return for each index the field that orders it, which may be its own, or an empty text} Empty if none has an order. */
    default List<String> indexOrders() {
        return List.of();
    }

    /**
     * {@return the {@link #indexedFields} of any actor type; possibly none}
     *
     * @param definition its generated definition
     */
    static List<String> fieldsOf(Object definition) {
        return definition instanceof IndexedType indexed ? indexed.indexedFields() : List.of();
    }
}
