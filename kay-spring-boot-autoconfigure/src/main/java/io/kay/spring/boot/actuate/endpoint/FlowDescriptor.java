package io.kay.spring.boot.actuate.endpoint;

import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

import io.kay.inspect.Party;

/** A {@link io.kay.inspect.FlowView} as JSON. */
record FlowDescriptor(double seconds, List<Edge> edges) implements OperationResponseBody {

    /** One edge; {@code oldestMillis} is the age of what waits for the recipient's type, if that is in this domain. */
    record Edge(Party from, Party to, String kind, String message, long messages, long bytes, double perSecond,
            boolean estimated, @Nullable Double oldestMillis) {}
}
