package io.kay.processor;

/** A property with {@code @Index}, and the members of that annotation. */
record IndexModel(String property, boolean ordered, String orderBy) {

    /** The field that orders the index of one of the property's fields; empty for none. */
    String orderOf(String path) {
        return ordered ? path : orderBy;
    }

    boolean hasOrder() {
        return ordered || !orderBy.isEmpty();
    }
}
