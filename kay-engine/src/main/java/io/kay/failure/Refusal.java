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
 * private void require(long cents) {
 *     if (cents > balance) {
 *         throw new RefusedException(new TooLittle(cents - balance));
 *     }
 * }
 * }</pre>
 *
 * <p>It can have the components of a message, except answer handles. Request ids remember it, and it reaches askers on
 * other machines. Clients over HTTP and pages see its name, its components and its {@code toString()}, so these must
 * hold no secret. Only the problem details of HTTP leave out components that are {@code @Hidden}.
 *
 * <p>No component may be called {@code type}, {@code title}, {@code status}, {@code detail}, {@code instance} or
 * {@code mayTakeEffect}, as a problem detail has these members already. The compiler checks that.
 *
 * <p>A refusal that is stored or sent has its class name and schema with it. So a repeated request gets an equal
 * record, also after a restart, and so does an asker on another machine. After an upgrade, the record is converted as a
 * stored message is: a dropped component is left out, and {@code @Formerly} finds a renamed record.
 *
 * <p>In these cases the asker gets a {@code RefusedException} with the text alone, which is status 422:
 * <ul>
 * <li>An upgrade has removed the record, or the record cannot be converted. A start is never refused for that.
 * <li>The asker's machine lacks the class, or has a version of it to which the record cannot be converted, as when
 *     it holds a constant that is new or renamed.
 * <li>The record has to be stored or sent, but has a null in it, or lacks this annotation where the compiler could not
 *     see that. An error is logged. {@code World.refuse} throws instead.
 * </ul>
 *
 * <p>A browser's page that may ask a question sees whatever refuses it. Its {@code KayError} has no {@code refusal} if
 * the page has not loaded the generated file of the record's package, or has another version of the record. Actors in a
 * page that are written in Java get only the text.
 */
@Documented
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface Refusal {

    /** {@return the HTTP status with which a Spring application answers, 400 to 499} */
    int status() default 422;
}
