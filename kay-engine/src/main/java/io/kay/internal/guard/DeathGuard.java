package io.kay.internal.guard;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Marks a trait whose instances cannot die while they owe something. A handler that would end one is rolled back. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface DeathGuard {

    /** {@return the name of an int field, which is zero if the instance may die} */
    String field();

    /** {@return the rest of a sentence that begins with "It cannot end while"} */
    String reason();
}
