package io.kay.spring.boot.actuate.endpoint;

import java.time.Instant;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * The dead letters of a domain.
 *
 * @param total their number since it began to run on its machine
 * @param deadLetters the last ones, newest first
 */
record DeadLettersDescriptor(long total, List<Letter> deadLetters) implements OperationResponseBody {

    /**
     * One dead letter, without its key and values.
     *
     * @param type the actor type that it was sent to
     * @param recipient the dead id, absent if it was sent by key
     * @param message class name of the message
     */
    record Letter(Instant time, String type, @Nullable String recipient, String message) {}
}
