package io.kay.events;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the method of a bean that carries out a {@link Task}. It takes the task, and may also take its {@link EventId}. It
 * returns a message for the publisher, as a recorded call, a record or a sealed interface of records, or nothing.
 *
 * <pre>{@code
 * @KayTask(name = "charge", concurrency = 50)
 * Message<Invoice> charge(Invoice.Charge task, EventId id) {
 *     boolean accepted = provider.charge(task.cents(), id.toString()); // the id is the idempotency key
 *     return Calls.message(Invoice.class, invoice -> invoice.charged(accepted));
 * }
 * }</pre>
 *
 * <p>The method is called on a virtual thread once the task is committed, and again until it returns or the attempts are
 * used up. Attempts may overlap, and all have the same id. The publisher gets one result or one {@link TaskFailed}, unless it
 * cancels the task first. For that, and for a last parameter by which the method reports parts, see
 * {@link io.kay.events.supervision.TaskSupervisor}.
 *
 * <p>{@code @Transactional} works on the method, but does not prevent a repetition. The application does not start if a
 * task has no method or two, if two methods have one name, or if a publisher does not handle a result or
 * {@code TaskFailed}. Nor does it start with a wrong attribute or signature, or with {@code @Async}.
 *
 * <h2>Attempts</h2>
 *
 * <p>The pauses between attempts follow Spring's {@code ExponentialBackOff}. A task that waits for its next attempt
 * holds up no other.
 *
 * <p>An attempt is counted and committed before the call, so even a task that kills its process comes to an end. A
 * crash, or a move to another pod, uses up that attempt even if it comes before the call. So with {@code attempts = 1}
 * the method is called at most once. A task that waits for one of the {@link #concurrency} permits uses no attempt,
 * whatever happens to its pod. Up to a thousand such tasks share one thread.
 *
 * <p>Calls begin when the application has started. A stopping application begins no further call, and waits up to
 * {@code kay.shutdown.drain-timeout} for the running ones, before any bean stops. Then it interrupts them. A call that
 * throws during the stop does not count as an attempt, unless {@code attempts} is 1.
 *
 * <h2>Failures</h2>
 *
 * <ul>
 * <li>A result is ignored if it comes after the {@link #timeout}, or from a frozen pod that has lost the task.
 * <li>If the method returns null, or a record that cannot be sent, the publisher gets {@code TaskFailed} at once.
 * <li>If a call ignores the interrupt at its timeout, the attempt fails, but the call keeps its permit. Give your
 *     clients timeouts of their own.
 * <li>If the publisher has died, the task is still carried out, and its result is parked as a dead letter. The result
 *     goes to the id, so a new instance with the same key does not get it.
 * <li>If the publisher's handler of the result throws, the result is parked. The task is not repeated.
 * <li>If this version has no method with the task's name, or cannot read its record, the task is stuck. It uses no
 *     attempt, and looks again every 30 seconds. Deploy a version that has it, or skip it. {@code kay.snapshot.dry-run}
 *     refuses such a version beforehand.
 * <li>If an operator skips a task, a running call is interrupted, and the publisher gets {@code TaskFailed}.
 * </ul>
 *
 * <p>The logger {@code io.kay.events.KayTask} has at most one warning and one error for each name in ten seconds. Each
 * open task is an instance of the actor type {@code KayTask} in its publisher's domain, so queries and the inspector
 * show it.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface KayTask {

    /** {@return 1 to 64 letters, digits, dots, hyphens and underscores} Open tasks are stored under it, so keep it. */
    String name();

    /** {@return how many calls one process makes at a time, 1 or more} */
    int concurrency() default 10;

    /** {@return a number or a placeholder that replaces {@link #concurrency}, unless it is empty} */
    String concurrencyString() default "";

    /** {@return how often the method is called at most, 1 or more} An attempt that a crash interrupts counts. */
    int attempts() default 10;

    /** {@return a number or a placeholder that replaces {@link #attempts}, unless it is empty} */
    String attemptsString() default "";

    /** {@return the pause after the first failed attempt, such as {@code 500ms}, or a placeholder} */
    String backoff() default "1s";

    /** {@return by what each further pause is longer than the one before, 1 or more} */
    double multiplier() default 2;

    /** {@return the longest pause, or a placeholder} */
    String maxBackoff() default "5m";

    /** {@return after what time an attempt is interrupted and counts as failed, or a placeholder} */
    String timeout() default "10m";

    /**
     * {@return exceptions after which no further attempt is made} Their subclasses count, also as a cause. A
     * {@link io.kay.RefusedException} always counts.
     */
    Class<? extends Throwable>[] noRetryFor() default {};
}
