package io.kay.internal.dispatch;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Tells which contract with the engine a generated definition follows, with its dispatcher and codecs. It is an
 * annotation so that the engine can read it before any of that code runs.
 *
 * <p>Raise {@link #CURRENT}, and {@code Names.GENERATED_VERSION} in the processor, when generated code needs something
 * new of the engine, or when the processor begins to refuse code that would do harm. The engine runs no other version.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface GeneratedVersion {

    /** The version that this engine's processor writes. */
    int CURRENT = 11;

    /** The version of the code. */
    int value();
}
