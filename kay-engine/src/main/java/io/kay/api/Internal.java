package io.kay.api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks what is public only so that kay's other packages and generated code can use it. It may change in any release,
 * and the Javadoc leaves it out. The mark of a package or type covers all that is inside, but no subpackage.
 * The packages below {@code io.kay.internal} are internal without it.
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target({ElementType.PACKAGE, ElementType.TYPE, ElementType.CONSTRUCTOR, ElementType.METHOD, ElementType.FIELD})
public @interface Internal {

    /**
     * {@return the types of a marked package that are for applications all the same} A name such as
     * {@code "Outer.Inner"} also covers the types inside it.
     */
    String[] except() default {};
}
