package io.kay.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Limits the length of a {@code String} in the state of an actor type: on the getter, or on the component of a record
 * that is state. The row reserves two bytes for each character. Setting a longer text fails with a
 * {@link io.kay.LimitExceededException}. In a plain class, it goes on a field or a parameter.
 *
 * <p>On the getter of an {@code IntList}, {@code LongList}, {@code DoubleList}, {@code IdList} or {@code RecordList}, it
 * limits the number of elements. The row reserves room for all of them, which makes a short list faster. Adding one more
 * fails with a {@link io.kay.ListFullException}.
 *
 * <p>On a parameter or a component of a message, it refuses a longer text, or a list, set, map or array with more
 * elements, before the message is sent: by Java, a page, JSON, an import or a correction. That holds at any depth of
 * the records and classes in a message, and in those that a plain class stores. It is a compile error where it would
 * have no effect.
 *
 * <p>The bound of a list may be added, changed or removed between two starts. The compiler copies a constant such as
 * {@code Limits.NAME} into the annotation, so a new value has no effect until the annotated class is compiled again.
 */
@Documented
@Target({ElementType.METHOD, ElementType.RECORD_COMPONENT, ElementType.FIELD, ElementType.PARAMETER})
@Retention(RetentionPolicy.RUNTIME)
public @interface MaxLength {

    /** {@return the largest number of {@code char}s or elements, 1 to 32767} */
    int value();
}
