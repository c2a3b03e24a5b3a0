package io.kay.spring.boot.actuate.endpoint;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * One cause of the exception of a panic or a parked message.
 *
 * @param exception name of its class
 * @param exceptionMessage its text, sanitized as that of the exception; absent if it has none
 * @param stackTrace its frames, the innermost first
 */
public record CauseDescriptor(String exception, @Nullable Object exceptionMessage, List<String> stackTrace) {}
