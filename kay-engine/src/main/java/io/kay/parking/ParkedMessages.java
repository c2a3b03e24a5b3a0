package io.kay.parking;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * The parked messages of a system, in all domains of its cluster. Only kay implements it. Any thread; no method blocks.
 *
 * <pre>{@code
 * long retried = parked.retry(message -> message.is(Credit.class)).join();
 * }</pre>
 *
 * <p>The result of a retry or a drop is an acknowledgement: with commits, the change is durable by then. A result fails
 * with an {@link io.kay.InspectionException} if a domain does not answer. The other domains have then done their part, and
 * the call can be repeated. Filters run on threads of the system, several at a time, and a result fails with what its
 * filter throws. A message is not parked while a retry of it is under way, so no method finds it then.
 * A list fails with an {@code InspectionException} if its messages take more than 64 MiB.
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
