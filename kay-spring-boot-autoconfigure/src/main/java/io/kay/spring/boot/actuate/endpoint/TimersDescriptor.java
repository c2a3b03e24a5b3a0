package io.kay.spring.boot.actuate.endpoint;

import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * A page of the timers of one domain: first the named ones by name, then the others.
 *
 * @param next the cursor of the next page, null after the last. Timers that begin or end meanwhile shift the pages
 */
public record TimersDescriptor(int total, List<TimerDescriptor> timers, @Nullable String next)
        implements OperationResponseBody {}
