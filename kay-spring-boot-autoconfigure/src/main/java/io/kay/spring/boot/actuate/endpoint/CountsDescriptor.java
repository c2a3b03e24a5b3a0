package io.kay.spring.boot.actuate.endpoint;

import java.util.Map;
import java.util.Objects;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

import io.kay.inspect.SystemView;

/**
 * A domain in three numbers.
 *
 * @param instances live instances
 * @param panics unresolved panics
 * @param deadLetters dead letters since it began to run on its machine
 */
record CountsDescriptor(long instances, long panics, long deadLetters) implements OperationResponseBody {

    static CountsDescriptor of(SystemView system) {
        return new CountsDescriptor(system.types().stream().mapToLong(type -> type.counters().instances()).sum(),
                system.panics().size(),
                system.deadToNobody() + system.types().stream().mapToLong(type -> type.counters().dead()).sum());
    }

    /** As another machine has sent it. */
    static CountsDescriptor of(Map<String, Object> view) {
        return new CountsDescriptor(number(view, "instances"), number(view, "panics"), number(view, "deadLetters"));
    }

    private static long number(Map<String, Object> view, String name) {
        return ((Number) Objects.requireNonNull(view.get(name), name)).longValue();
    }
}
