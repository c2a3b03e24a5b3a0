package io.kay.spring.boot.actuate.repair;

import java.time.Instant;
import java.util.List;

import org.jspecify.annotations.Nullable;

/** What the endpoint needs of the history, which the module kay-events keeps. */
public interface Timelines {

    /** One change as the endpoint shows it. */
    record Entry(long number, Instant time, String id, String kind, String message, @Nullable Object requestId,
            @Nullable String traceId, List<Difference> fields, List<Operator> operators, @Nullable String version,
            @Nullable List<Argument> arguments) {}

    record Argument(String name, @Nullable Object value) {}

    record Difference(String field, @Nullable Object before, @Nullable Object after, @Nullable Integer at) {}

    record Operator(@Nullable Object user, @Nullable Object reason) {}

    /** Gives what the viewer may see of a value. */
    interface Mask {

        @Nullable
        Object apply(String field, @Nullable Object value);
    }

    boolean isKept(Class<?> type);

    /** The changes of an instance with lower numbers, the newest first. The instance is an id or the address of a key. */
    List<Entry> read(Class<?> type, Object instance, long before, int limit, Mask mask);
}
