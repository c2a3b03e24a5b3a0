package io.kay.spring.boot.actuate.endpoint;

import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/** A {@link io.kay.inspect.DueView} as JSON. */
record DueDescriptor(List<Long> withinSeconds, List<Group> groups) implements OperationResponseBody {

    /** One group; an alarm that is masked has no figures. */
    record Group(@Nullable String type, String kind, String name, @Nullable Long count, @Nullable Long nextMillis,
            @Nullable List<Long> due) {}
}
