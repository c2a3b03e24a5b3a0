package io.kay.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the {@code String} component of a {@link FromBrowser} message that contains the name of the user that sent it.
 * The server sets it; a page cannot. A page without a user is refused, and so is a user whose name is longer than the
 * component's {@link MaxLength}. In a plain class, it goes on a parameter of a public method. */
@Documented
@Target({ElementType.RECORD_COMPONENT, ElementType.PARAMETER})
@Retention(RetentionPolicy.CLASS)
public @interface Caller {}
