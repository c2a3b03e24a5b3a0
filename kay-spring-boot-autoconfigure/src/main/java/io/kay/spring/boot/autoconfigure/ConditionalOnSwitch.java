package io.kay.spring.boot.autoconfigure;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.springframework.context.annotation.Conditional;

import io.kay.api.Internal;

/**
 * Matches if one of the {@link Switches} is on. Spring Boot's own conditions compare the text with {@code true}, so
 * they would disagree with the bound properties about {@code yes}, {@code on} and {@code 1}.
 */
@Internal
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@Conditional(Switches.class)
public @interface ConditionalOnSwitch {

    /** {@return the name of the property} */
    String value();
}
