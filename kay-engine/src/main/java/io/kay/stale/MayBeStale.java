package io.kay.stale;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Lets an answer lack the changes of the last seconds, so that it need not wait for PostgreSQL. Put it on a public method
 * of a plain actor class, on the record of a question, or on a repository or one of its methods.
 *
 * <p>An ordinary read needs a lease, which lasts for half a second after the database has confirmed that its process owns the
 * state. This one also accepts an older confirmation, and needs no lease. It is really stale only if another process has taken over since then. It shows
 * nothing that is not committed, and a call that changes something waits for its commit as always.
 *
 * <p>It applies to questions from outside handlers to one instance, and to queries. Without PostgreSQL it has no effect.
 *
 * <p>These are always fresh: questions of handlers and browsers, questions to many instances, calls within
 * {@code together}, and the lookup of a key on another pod, as in {@code findById}. On pods, a stale read may overtake
 * questions that its thread has asked without waiting for their answers.
 *
 * @see StaleReads
 */
@Documented
@Target({ElementType.METHOD, ElementType.TYPE})
@Retention(RetentionPolicy.RUNTIME)
public @interface MayBeStale {

    /** {@return the age from which an answer has all changes} An idle process is confirmed once a second, so take 2 or more. */
    int seconds();
}
