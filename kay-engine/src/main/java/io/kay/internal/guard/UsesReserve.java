package io.kay.internal.guard;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks kay's own work, which must go on when the memory is full of instances. On an actor type it counts for the alarms
 * and for the messages that nobody awaits. A question needs the mark itself, as most questions bring new work.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface UsesReserve {

    /** {@return whether the type's work has passed {@code Throttle.enqueue} in its own domain, and so needs no other limit} */
    boolean admitted() default false;
}
