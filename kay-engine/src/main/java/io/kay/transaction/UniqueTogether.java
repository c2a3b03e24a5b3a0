package io.kay.transaction;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Names fields of this actor type whose combination no two living instances may share, by the rules of {@link Unique}. */
@Documented
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Repeatable(UniqueTogether.List.class)
public @interface UniqueTogether {

    /** {@return the fields, in any order} A name such as {@code address.city} stands for a part of a field. */
    String[] fields();

    /** {@return whether texts are equal that differ only in case, or in forms such as full-width letters} */
    boolean ignoreCase() default false;

    /** Holds the rules of a class that has several. */
    @Documented
    @Target(ElementType.TYPE)
    @Retention(RetentionPolicy.RUNTIME)
    @interface List {

        /** {@return the rules} */
        UniqueTogether[] value();
    }
}
