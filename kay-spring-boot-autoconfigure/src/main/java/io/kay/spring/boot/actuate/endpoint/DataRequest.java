package io.kay.spring.boot.actuate.endpoint;

import java.util.List;
import java.util.Set;
import java.util.UUID;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import org.jspecify.annotations.Nullable;

/**
 * Asks one domain for its part of a column or a stream, or for its masks. It travels as JSON.
 *
 * @param <H> the header of the answer
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
sealed interface DataRequest<H> {

    /** The fields of a type that the viewer may not see. */
    record Masks(String type) implements DataRequest<Masked> {}

    record Masked(Set<String> fields) {}

    /** A sweep. One that is {@code shared} may get a recent result. */
    record Column(String type, @Nullable String field, @Nullable String where, double from, double to,
            boolean shared) implements DataRequest<Swept> {}

    /** Comes with the bytes; see {@link io.kay.inspect.ColumnSweep}. */
    record Swept(List<List<Integer>> runs, long instances, double lowest, double highest, long nanos, Spread spread) {}

    record Spread(long values, long unset, List<Double> quantiles) {}

    /** Begins a watch. */
    record Watch(String type, String id, UUID watch) implements DataRequest<Events> {}

    /** Waits briefly for the next events of a watch. */
    record Poll(UUID watch) implements DataRequest<Events> {}

    record Unwatch(UUID watch) implements DataRequest<Events> {}

    /** Comes with server-sent events. */
    record Events(boolean ended) {}
}
