package io.kay.internal.row;

import org.jspecify.annotations.Nullable;

/**
 * What the stored value of a field stands for, if that is more than its kind says. The implementations need reflection
 * and schemas, so they lie outside the portable core, in {@code FieldForms}.
 */
public interface FieldForm {

    /** What a stored layout calls it. */
    String name();

    /**
     * The value as people see it.
     *
     * @param rest the value of {@link StateField#rest}, if there is such a field
     */
    Object show(Object stored, @Nullable Object rest);

    /** Whether the field holds a whole value in the encoding of messages. */
    default boolean isPacked() {
        return false;
    }
}
