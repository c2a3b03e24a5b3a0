package io.kay.transaction;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a field whose value no two living instances of its actor type may share, in the whole cluster. With accessors,
 * it goes on the getter. On the class, it names fields that are unique together.
 *
 * <pre>{@code
 * @Unique(ignoreCase = true) private String email;
 * }</pre>
 *
 * <p>A handler that sets a value which another instance has is undone, and refuses with {@link Taken}. The field may
 * have any type without a collection in it. Blanks around a text and the composition of its accents do not count.
 *
 * <p>Null, a blank text, {@code Id.none()} and the UUID of zeros are no value. An instance is exempt from a rule while
 * one of the rule's fields has no value. It is also exempt while all of them are unset: a field that cannot be null is
 * unset while it is zero, false or the first constant. Mark it {@code @Nullable} to make that a value like any other.
 *
 * <p>The type has the failure policy undo, whatever the default is.
 */
@Documented
@Target({ElementType.METHOD, ElementType.FIELD, ElementType.TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Repeatable(Unique.List.class)
public @interface Unique {

    /**
     * {@return the fields that are unique together, in any order} Only for the annotation of a class. A name such as
     * {@code address.city} stands for a part of a field.
     */
    String[] fields() default {};

    /** {@return whether texts are equal that differ only in case, or in forms such as full-width letters} */
    boolean ignoreCase() default false;

    /** Holds the rules of a class that has several. */
    @Documented
    @Target(ElementType.TYPE)
    @Retention(RetentionPolicy.RUNTIME)
    @interface List {

        /** {@return the rules} */
        Unique[] value();
    }
}
