package io.kay.hidden;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Hides a value, such as a password hash, from the actuator endpoint, the inspector, exports, the evidence of panics
 * and kay's logs, whatever {@code show-values} says. No condition, order, group or sum of the endpoint can name it.
 *
 * <p>It marks the getter or the setter of a state field, in an actor type or a trait, or a component of any record:
 * nested state, the element of a list, a message, a birth, an answer, an event, a task or a refusal. A key cannot be
 * hidden.
 *
 * <p>The application's own handlers, questions and repositories read the value as any other, and storage keeps it,
 * unencrypted. Adding or removing the annotation is no change of schema.
 */
@Documented
@Target({ElementType.METHOD, ElementType.RECORD_COMPONENT})
@Retention(RetentionPolicy.RUNTIME)
public @interface Hidden {}
