package io.kay.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a message, question or spawning record as essential. It overtakes other messages in the inbox and is handled
 * even during a panic. Meant for control and diagnosis, not for speed.
 *
 * <p>It overtakes births as well. Sent by {@code send(birth, message)} it waits for that birth, but may miss one that
 * goes to another machine.
 */
@Documented
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.CLASS)
public @interface Essential {}
