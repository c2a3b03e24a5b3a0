package io.kay.index;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * An {@link Index} that keeps its instances in an order. Besides equal values, it serves ranges, patterns that begin with
 * a fixed text, and orders with a limit.
 *
 * <pre>{@code
 * @OrderedIndex private Instant placed;                // the newest orders
 * @OrderedIndex(by = "placed") private long customer;  // the newest of one customer
 * }</pre>
 *
 * <p>An order that begins with the ordered field ends at its limit, if that is at most 2,048 with the skipped rows. A
 * query that has a condition and counts its matches reads all of them.
 */
@Documented
@Target({ElementType.METHOD, ElementType.FIELD})
@Retention(RetentionPolicy.CLASS)
public @interface OrderedIndex {

    /** {@return another field that orders the instances with each value of this one} This field then serves only equality. */
    String by() default "";
}
