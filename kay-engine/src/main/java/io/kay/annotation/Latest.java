package io.kay.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a message to actors in pages of which only the latest counts, such as a position. A newer one replaces an older
 * one to the same recipient that has not been sent to the page yet. So a page that reads slowly gets fewer messages, and
 * these are current.
 *
 * <p>No message overtakes another. The newer one comes after all that were sent before it. Any other message to the same
 * recipient follows those that it found waiting, which are then no longer replaced.
 *
 * <p>So if messages with and without this annotation alternate, the queue of a slow page fills up. Each one with the
 * annotation counts there as 100 bytes more than its size. A page that keeps up gets all messages.
 */
@Documented
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.CLASS)
public @interface Latest {

    /**
     * {@return the component that tells apart what does not replace each other, such as {@code car} if only the latest
     * position of each car counts; empty if the latest message counts alone}
     */
    String by() default "";
}
