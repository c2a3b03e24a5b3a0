package io.kay.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Gives the former names of a state property, of a component of a record, or of a message class. What was stored under
 * an old name is restored under the new one. Without this annotation, a renamed property or component starts at zero,
 * or with commits refuses the start. Stored messages of a renamed class are refused. In a plain class, it goes on a field, a public method or its parameter.
 *
 * <p>A property has it on its getter. A class is named as in Java: {@code "Expire"}, {@code "Cart.Expire"} or
 * {@code "com.example.Cart.Expire"}.
 *
 * <p>On a bean or its method with {@code @Transactional("kay")}, it keeps the {@linkplain RequestId request ids}. A method
 * that has come from another class names that too: {@code "Payments.pay"}.
 *
 * <p>On an enum constant, it names the stored constants or texts that become this one.
 *
 * <p>A name that is still in use keeps its values, whatever this annotation says. So give an old name to another
 * property only in a later version. The package {@link io.kay.upgrade} has all rules of the conversion.
 */
@Documented
@Target({ElementType.METHOD, ElementType.RECORD_COMPONENT, ElementType.TYPE, ElementType.FIELD, ElementType.PARAMETER})
@Retention(RetentionPolicy.RUNTIME)
public @interface Formerly {

    /** {@return the former names, in any order} */
    String[] value();
}
