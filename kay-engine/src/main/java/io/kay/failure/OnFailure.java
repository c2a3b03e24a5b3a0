package io.kay.failure;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Says what happens when a handler of this actor type throws. It overrides {@code kay.failures.policy}, and the properties
 * under {@code kay.failures.types.<Type>} override it. It has no effect in the page of a browser.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface OnFailure {

    /** {@return the policy of the type} */
    FailurePolicy value();

    /**
     * Whether no message may overtake one that has failed. With {@link FailurePolicy#UNDO}, a one-way message that fails
     * is then not parked. It becomes a panic of its instance, which is already rolled back, and is retried after one
     * second, ten seconds and a minute, and then at each start. Later messages to the instance wait, and questions to it
     * fail at once. A panic keeps the order anyway.
     *
     * <p>A refused message is retried only at a start. {@code resume} with {@code RETRY_MESSAGE} retries the message at
     * once, and {@code SKIP_MESSAGE} or {@code rollBackAndDrop} drops it. Once 100 instances of a type are held, the
     * next failure pauses the type.
     *
     * <p>Questions to a held instance fail with a {@code PanickedException} and are not queued, but {@code @Essential}
     * ones are still answered. A question that fails never holds its instance. Nor does an {@code @Essential} message,
     * which overtakes others anyway: it is parked.
     *
     * @return true to hold the instance; false to let later messages go on
     */
    boolean keepOrder() default false;

    /**
     * Whether kay also retries a parked message after later calls have changed its instance. That suits handlers whose
     * order does not matter, such as credits. Otherwise the retry could overwrite a newer value, so an overtaken message
     * waits for {@link io.kay.parking.ParkedMessages#retry(String)}.
     *
     * @return true if the messages of the type may be handled in any order
     */
    boolean retryOvertaken() default false;
}
