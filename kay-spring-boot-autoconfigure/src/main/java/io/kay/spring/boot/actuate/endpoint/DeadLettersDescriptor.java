package io.kay.spring.boot.actuate.endpoint;

import java.time.Instant;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * The dead letters of a domain.
 *
 * @param total their number since it began to run on its machine
 * @param notCounted those in no group
 * @param deadLetters the last ones, newest first
 */
record DeadLettersDescriptor(long total, long notCounted, List<Group> groups, List<Letter> deadLetters)
        implements OperationResponseBody {

    /** The dead letters of one class to one actor type, with the last few. */
    record Group(String type, String message, long count, List<Sample> samples) {}

    /** One dead letter, with its key and values sanitized. */
    record Sample(Instant time, @Nullable String recipient, @Nullable Object key,
            @WithNulls @Nullable Object message) {}

    /**
     * One dead letter, without its key and values.
     *
     * @param type the actor type that it was sent to
     * @param recipient the dead id, absent if it was sent by key
     * @param message class name of the message
     */
    record Letter(Instant time, String type, @Nullable String recipient, String message) {}
}
