package io.kay.failure;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Makes a record a reason for a {@link io.kay.RefusedException}:
 *
 * <pre>{@code
 * @Refusal(status = 402) public record TooLittle(long missing) {}
 *
 * throw new RefusedException(new TooLittle(5));
 * }</pre>
 *
 * <p>It can have the components of a message, except answer handles. Request ids remember it, and it reaches askers on
 * other machines. Clients over HTTP and pages see its name, its components and its {@code toString()}, so these must
 * hold no secret. Only the problem details of HTTP leave out components that are {@code @Hidden}.
 */
@Documented
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface Refusal {

    /** {@return the HTTP status with which a Spring application answers, 400 to 499} */
    int status() default 422;
}
