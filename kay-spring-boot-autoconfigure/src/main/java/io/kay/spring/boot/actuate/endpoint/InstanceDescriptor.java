package io.kay.spring.boot.actuate.endpoint;

import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * One instance.
 *
 * <p>An alarm reads as its due time or {@code not set}, and an answer handle like {@code Answer[ask 17]}. A masked
 * value reads {@code ******}, and so does a map with masked keys.
 *
 * @param state its state by accessor name, each value sanitized; nested records are JSON objects
 */
public record InstanceDescriptor(String id,
        @WithNulls Map<String, @Nullable Object> state) implements OperationResponseBody {}
