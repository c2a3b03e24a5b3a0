package io.kay.spring.boot.actuate.endpoint;

import java.util.List;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/** A {@link io.kay.inspect.HandlersView} as JSON. */
record HandlersDescriptor(double seconds, List<Handler> handlers) implements OperationResponseBody {

    /** One handler; {@code share} is its part of all workers' time. */
    record Handler(String type, String kind, String message, long calls, double perSecond, boolean estimated,
            double meanNanos, long p50Nanos, long p99Nanos, long maxNanos, double waitedMillis, double share) {}
}
