package io.kay.internal.message;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * What a generated definition or codec assumes of classes that can be compiled apart from it. It is an annotation so that
 * the engine can compare it with the loaded classes before any of that code runs, and so that pages leave it out.
 *
 * <p>{@code ClassDescription} in the processor writes the texts, and that in the engine must come to the
 * same ones. Jars keep them, so their form never changes; something new needs a new member or role.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface CompiledAgainst {

    /** {@return the classes} */
    Type[] value();

    /** What generated code does with a class, and so which of its declarations count. */
    enum Role {
        /** Extends it and calls its handlers: its constructor, and the state and annotations of all its supertypes. */
        ACTOR,
        /** Has a handler for it: what it implements, its key and its request id. */
        MESSAGE,
        /** Has a {@code KeyAddress} of it: its key. */
        ADDRESSED,
        /** Writes and reads its values: its constants or components, its annotations, and what it implements. */
        VALUE,
        /** Copies its objects: the fields that it and its superclasses have. */
        CLASS
    }

    /** One class as the processor saw it. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target({})
    @interface Type {

        /** {@return its binary name} The other texts have no packages, so that a tool may relocate the classes. */
        String name();

        /** {@return what the code does with it} */
        Role role();

        /** {@return the constants of an enum or the components of a record, in their order} */
        String[] parts() default {};

        /** {@return the declarations that count for the role, sorted} */
        String[] declarations() default {};
    }
}
