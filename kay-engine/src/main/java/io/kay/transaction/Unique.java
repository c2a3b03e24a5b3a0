package io.kay.transaction;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a text field whose value no two living instances of its actor type may share, in the whole cluster. With
 * accessors, it goes on the getter.
 *
 * <pre>{@code
 * @Unique(ignoreCase = true) private String email;
 * }</pre>
 *
 * <p>A handler that sets a value which another instance has is undone, and refuses with {@link Taken}. A blank text is
 * no value. Blanks around a value and the composition of its accents do not count, also in a query for it.
 *
 * <p>The type has the failure policy undo, whatever the default is.
 */
@Documented
@Target({ElementType.METHOD, ElementType.FIELD})
@Retention(RetentionPolicy.RUNTIME)
public @interface Unique {

    /** {@return whether values are equal that differ only in case, or in forms such as full-width letters} */
    boolean ignoreCase() default false;
}
