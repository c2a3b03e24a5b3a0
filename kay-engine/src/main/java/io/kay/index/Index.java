package io.kay.index;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the getter of a state field by which queries look instances up. A query for one value of the field, or for one
 * of several, then reads only the instances that have it. Its result is the same as without the index.
 *
 * {@snippet :
 * &#64;Index abstract String email();
 * }
 *
 * <p>An index is not stored, but built from the instances after each start. So it can be added or removed in any
 * release. It does not make values unique.
 *
 * @see Explanation
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.CLASS)
public @interface Index {}
