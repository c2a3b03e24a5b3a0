package io.kay.value;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Names the converters for classes that kay cannot store by itself. A converter is a class with two static methods:
 * {@code S toStored(T value)} and {@code T fromStored(S stored)}. {@code S} is a primitive, {@code String},
 * {@code byte[]}, {@code BigDecimal}, {@code Instant}, {@code Duration}, {@code LocalDate}, {@code UUID}, an enum or a
 * record. Neither method is called with null or may return it, and any thread may call them.
 *
 * <p>Put this annotation on {@code T} itself, or on the actor type, record or class that uses {@code T}. It then applies
 * to all fields, parameters and answers of that class, of its subclasses and of the classes inside it, at any depth.
 *
 * <p>{@code T} must be exactly the declared type, and none that kay stores itself, such as {@code String}: wrap that
 * in a record. A converter that kay would not call fails the build.
 *
 * <p>Equal values must give equal stored values, since kay compares these to find changes, repeated requests and
 * duplicates. So encrypt deterministically, without a random salt. A converter that varies may store values, but a
 * call fails that would compare one: in a unique rule, in the content of a request, or in a query's condition.
 *
 * <p>Queries compare the stored values. They refuse orders and ranges, unless the converter has {@link KeepsOrder}.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface ConvertedBy {

    /** {@return the converters, each for another class} */
    Class<?>[] value();
}
