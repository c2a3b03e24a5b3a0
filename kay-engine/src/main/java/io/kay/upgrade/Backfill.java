package io.kay.upgrade;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Gives a new field, parameter or component of a record its initial value in all that was stored without it:
 * instances, elements of their lists and maps, messages and answers. Without this annotation or an initializer,
 * a start is refused if it would have to invent the value. It also replaces the absent values of what is no longer
 * {@code @Nullable}. It has no effect on instances that are born later; their {@code @Spawn} handler sets their
 * state.
 *
 * <pre>{@code
 * @Backfill("EUR") private Currency currency;
 *
 * public void convert(@Backfill("EUR") Currency to) { currency = to; }
 * }</pre>
 *
 * <p>A property has it on its getter.
 */
@Documented
@Target({ElementType.METHOD, ElementType.RECORD_COMPONENT, ElementType.FIELD, ElementType.PARAMETER})
@Retention(RetentionPolicy.RUNTIME)
public @interface Backfill {

    /**
     * The value as text: a number, {@code true} or {@code false}, a character, a string, the name of an enum constant, a
     * {@code UUID}, a date or time in ISO 8601, a {@code Duration} such as {@code 30m}, or the usual text of another
     * class of the JDK, such as {@code EUR} or {@code de-CH}. A class with a converter takes the text of its stored
     * value. An {@code Optional} of these is present with that value.
     *
     * @return the value
     */
    String value();
}
