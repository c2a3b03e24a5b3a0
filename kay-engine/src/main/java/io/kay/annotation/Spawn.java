package io.kay.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the method that initializes the state of a new instance. Signature: {@code void name(S spawning)} or
 * {@code void name(S spawning, World world)}, where S is a record implementing {@code Spawning} of the actor type.
 * In a plain class it takes any parameters, and must assign each text, enum, time and the like that has neither an
 * initializer nor {@code @Nullable}. With accessors, all state begins as zero, false, empty or the first enum constant.
 * The method may refuse the birth by throwing a {@code RefusedException}.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.CLASS)
public @interface Spawn {}
