package io.kay.internal.dispatch;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a generated definition whose compiler has shown the processor no initializers and no bodies of methods. Such an
 * actor type may store what the checks of that code would have prevented, so it runs only where no state is kept.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface UncheckedCode {}
