package io.kay.parking;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

import io.kay.Id;

/**
 * A one-way message that could not be handled, as it was when it was listed. Only kay implements it. Any thread.
 *
 * <p>The excerpt of the state takes about 2 KiB at most, and has the changed fields first. Of the exception's text, 200
 * characters are kept.
 */
public interface ParkedMessage {

    /** {@return its name in the whole cluster, which stays if a retry fails again} */
    String id();

    /** {@return the name of the recipient's actor type} */
    String type();

    /** {@return the recipient; empty if a key names it, or if it is still to be born} */
    Optional<Id<?>> recipient();

    /** {@return the key that names the recipient, as people write it; empty if an id does} */
    Optional<String> key();

    /** {@return the binary name of the message's class} */
    String messageClass();

    /**
     * {@return whether the message, or the birth that was sent with it, is of a class}
     *
     * @param type the record class
     */
    boolean is(Class<?> type);

    /**
     * {@return the message} It is empty if it has more than 1 MiB, if its constructor throws, or if this machine has
     * another version of its class than the one that parked it. It can be retried all the same.
     */
    Optional<Object> message();

    /** {@return the birth that was sent with the message and is parked with it} It may be empty as {@link #message}. */
    Optional<Object> birth();

    /** {@return how often it was parked, from 1 to 8; further attempts are not counted} */
    int attempts();

    /** {@return when it was parked first} */
    Instant firstFailure();

    /** {@return when it was parked last} */
    Instant lastFailure();

    /** {@return when it is retried next; empty if it waits for a start, or for {@link ParkedMessages#retry(String)}} */
    Optional<Instant> nextRetry();

    /** {@return whether kay retries it by itself: after a backoff, and at each start} */
    boolean isRetriedAutomatically();

    /** {@return the binary name of the class of the last exception} */
    String causeClass();

    /** {@return the beginning of that exception's text, without hidden values; empty if it has none} */
    String causeMessage();

    /** {@return the same for each cause in the {@link #stackTrace}; none if an earlier release has parked it} */
    default List<String> deeperMessages() {
        return List.of();
    }

    /** {@return the classes and frames of that exception and its causes, without their texts} */
    String stackTrace();

    /** {@return the id of the trace in which it was sent; empty without tracing} */
    Optional<String> traceId();

    /** {@return an excerpt of the recipient's state before the last attempt, by field; empty if no handler ran} */
    SequencedMap<String, Object> before();

    /** {@return the same fields as the handler left them, before its call was undone} */
    SequencedMap<String, Object> after();
}
