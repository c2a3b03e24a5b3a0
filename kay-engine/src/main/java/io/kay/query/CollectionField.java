package io.kay.query;

import java.math.BigDecimal;

/**
 * A list or map. The components of records in it have constants of their own.
 *
 * @param <A> the actor type
 * @param <E> the class of a list's elements or of a map's keys; {@code Void} for a list of records
 */
public final class CollectionField<A, E> {

    private final String name;

    /**
     * For generated code.
     *
     * @param name that of its getter
     */
    public CollectionField(String name) {
        this.name = name;
    }

    /** {@return its name in texts and errors} */
    public String name() {
        return name;
    }

    /**
     * {@return the condition that a list has an element, or a map a key}
     *
     * @param element not null
     */
    public Condition<A> contains(E element) {
        return Condition.of(name, Operator.CONTAINS, element);
    }

    /** {@return the condition that it has no elements} */
    public Condition<A> isEmpty() {
        return Condition.of(name, Operator.EMPTY);
    }

    /** {@return the number of its elements, as a field} */
    public NumberField<A, Integer, BigDecimal> size() {
        return new NumberField<>(FieldPath.sizeOf(name), Integer.class);
    }
}
