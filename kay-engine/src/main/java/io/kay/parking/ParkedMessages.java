package io.kay.parking;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * The parked messages of a system, in all domains of its cluster. Only kay implements it. Any thread; no method blocks.
 *
 * <pre>{@code
 * long retried = parked.retry(message -> message.type().equals("Wallet")).join();
 * }</pre>
 *
 * <p>The result of a retry or a drop is an acknowledgement: with commits, the change is durable by then. A result fails
 * with an {@link io.kay.InspectionException} if a domain does not answer. The other domains have then done their part, and
 * the call can be repeated. Filters run on threads of the system, several at a time, and a result fails with what its
 * filter throws. A message is not parked while a retry of it is under way, so no method finds it then.
 * A list fails with an {@code InspectionException} if its messages take more than 64 MiB.
 *
 * <p>Each message in a list takes up to 1 MiB of heap; {@code count}, {@code retry} and {@code drop} read about 2 MiB
 * at a time. If a filter never returns, or throws an exception whose {@code getMessage()} or {@code toString()} never
 * returns, the future of that call never completes.
 *
 * <p>In a Spring application this is a bean. Without Spring, call {@code parked()} of the system that the builder
 * returns.
 *
 * <h2>Retries</h2>
 *
 * <p>kay retries a message whose handler threw after 1 second, after 10 more, after 1 more minute, and then once at
 * each start or move of its domain. These retries wait while a panic pauses the type, and while more than 1,000
 * messages are parked and as many wait in the recipient's inbox. Some messages are retried only by a call of
 * {@code retry}:
 * <ul>
 * <li>those that a later call has overtaken, unless the type has {@link io.kay.failure.OnFailure#retryOvertaken}. Each
 *     call, birth or alarm that changes the instance overtakes, and so does a handler that may have set a value again;
 * <li>those to a key that nobody has, with the same exception;
 * <li>those of a step, as the retry would fall into a later step;
 * <li>those that were refused, or met a full list or request table;
 * <li>those that {@code kay.failures.park} or {@code kay.failures.stuck} has set aside;
 * <li>those whose type does not have the policy {@code undo} any more. If such a message throws again, that is a panic.
 * </ul>
 *
 * <p>A retry on request arrives as if its sender had sent it again, so it comes after messages that were sent later. A retry that
 * finds its recipient dead is parked again. If the process ends during a retry, or the retry waits in its inbox for
 * more than ten minutes, a further failure may give the message a new id and count as its first.
 *
 * <h2>What is parked</h2>
 *
 * <p>A message to a key that nobody has is parked, unless a timer has sent it or the system has a listener for dead
 * letters.
 *
 * <p>If the birth of {@code send(birth, message)} throws, both are parked together. If only the message throws, it is
 * parked without the birth, so its retry needs the instance to be alive. In a class without a {@code @Spawn} method, a
 * first call is parked with its birth, and leaves no instance. An {@code Answer} inside a parked message
 * fails at once, with {@code mayTakeEffect()} true. During a panic of the whole system, a message that has just failed
 * is listed only after the resume.
 *
 * <p>A domain parks 100,000 messages for each actor type, in at most a quarter of {@code kay.memory-limit}. It parks no
 * more once five eighths of that limit are in use, or 23/32 by all domains of its machine. The next failure is then
 * undone and becomes a panic of the type, which keeps the message. {@code @Essential} messages pass that panic. If they
 * go on failing, the first 100 are kept by their panics, and further ones are lost.
 *
 * <h2>Storage and upgrades</h2>
 *
 * <p>Parked messages are as durable as instances: at each commit, a message is either in an inbox or parked. They stay
 * if the policy is switched off.
 *
 * <p>An upgrade converts parked messages as it converts unread ones, by {@code @Formerly} and {@code @Backfill}. If
 * their class, handler, actor type or key is gone, the start is refused. Drop them before the upgrade, or name their
 * class in {@code kay.snapshot.discard-messages}.
 */
public interface ParkedMessages {

    /** {@return how many messages are parked} */
    CompletableFuture<Long> count();

    /**
     * {@return how many parked messages a filter accepts}
     *
     * @param which the filter
     */
    CompletableFuture<Long> count(Predicate<? super ParkedMessage> which);

    /**
     * {@return the oldest parked messages, in the order of their first failures}
     *
     * @param limit the most to return, 1 to 10,000
     * @throws IllegalArgumentException if the limit is another one
     */
    CompletableFuture<List<ParkedMessage>> list(int limit);

    /**
     * {@return the oldest parked messages that a filter accepts, in the order of their first failures}
     *
     * @param which the filter
     * @param limit the most to return, 1 to 10,000
     * @throws IllegalArgumentException if the limit is another one
     */
    CompletableFuture<List<ParkedMessage>> list(Predicate<? super ParkedMessage> which, int limit);

    /**
     * {@return one message; empty if it is not parked}
     *
     * @param id its {@link ParkedMessage#id}
     * @throws IllegalArgumentException if the text is no such id
     */
    CompletableFuture<Optional<ParkedMessage>> find(String id);

    /**
     * Sends one message again. If it fails again, it is parked again.
     *
     * @param id its {@link ParkedMessage#id}
     * @return whether it was parked, as soon as it is in its inbox
     * @throws IllegalArgumentException if the text is no such id
     */
    CompletableFuture<Boolean> retry(String id);

    /**
     * Sends the messages that a filter accepts again, those of each domain in the order of their first failures.
     *
     * @param which the filter
     * @return their number, as soon as they are in their inboxes
     */
    CompletableFuture<Long> retry(Predicate<? super ParkedMessage> which);

    /**
     * Gives one message up, and erases it.
     *
     * @param id its {@link ParkedMessage#id}
     * @return whether it was parked
     * @throws IllegalArgumentException if the text is no such id
     */
    CompletableFuture<Boolean> drop(String id);

    /**
     * Gives the messages that a filter accepts up, and erases them.
     *
     * @param which the filter
     * @return their number
     */
    CompletableFuture<Long> drop(Predicate<? super ParkedMessage> which);
}
