package io.kay.spring.boot.actuate.endpoint;

import java.time.Duration;
import java.time.Instant;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * A timer that is set.
 *
 * @param name sanitized unless it is generated, as it may contain a key
 * @param period null if it fires once
 * @param message the class of its message
 */
public record TimerDescriptor(@Nullable Object name, Instant due, @Nullable Duration period, String recipient,
        String message) implements OperationResponseBody {}
