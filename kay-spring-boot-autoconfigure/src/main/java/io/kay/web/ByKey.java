package io.kay.web;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a parameter of a controller whose instance is found by key: {@code @ByKey("serial") Id<Device> device}. The key is
 * the path variable of that name, or else the request parameter. If no instance has it, the method is not called, and the
 * request fails with a {@link io.kay.NoSuchInstanceException}.
 *
 * <p>A parameter of type {@link io.kay.KeyAddress} needs no look-up, so prefer it to send or ask.
 *
 * <p>The look-up takes one message more. Meanwhile the thread of the request waits in MVC, for {@code kay.ask.timeout}
 * at most; in WebFlux no thread waits. The status is 400 if the text is no key of that type. It is also 400 if neither
 * the path nor the parameters have the name, and the problem detail then lists the variables of the path.
 */
@Documented
@Target(ElementType.PARAMETER)
@Retention(RetentionPolicy.RUNTIME)
public @interface ByKey {

    /** {@return the name of the path variable or request parameter; if empty, that of the annotated parameter} */
    String value() default "";
}
