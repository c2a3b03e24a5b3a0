package io.kay.internal.processor.model;

/** A property with an index, which is ordered by its own values, by another field, or not at all. */
public record IndexModel(String property, boolean ordered, String orderBy) {

    /** The field that orders the index of one of the property's fields; empty for none. */
    public String orderOf(String path) {
        return ordered ? path : orderBy;
    }

    public boolean hasOrder() {
        return ordered || !orderBy.isEmpty();
    }
}
