package io.kay.spring.boot.actuate.endpoint;

import java.util.Map;
import java.util.Objects;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

import io.kay.engine.Engine;
import io.kay.inspect.SystemView;
import io.kay.spring.boot.health.ShownTypes;

/**
 * A domain in a few numbers.
 *
 * @param instances live instances
 * @param panics unresolved panics
 * @param deadLetters dead letters since it began to run on its machine
 */
record CountsDescriptor(long instances, long panics, long deadLetters, Load load) implements OperationResponseBody {

    /**
     * What a domain has done since it began to run on its machine.
     *
     * @param handled the messages that its instances have handled
     * @param crossed the messages that it has got from other domains
     * @param epochMillis when they were counted, by the clock of its machine
     */
    record Load(long handled, long crossed, long epochMillis) {}

    static CountsDescriptor of(Engine domain) {
        SystemView system = domain.inspector().system();
        return new CountsDescriptor(ShownTypes.instances(system.types()), system.panics().size(),
                system.deadToNobody() + system.types().stream().mapToLong(type -> type.counters().dead()).sum(),
                new Load(system.types().stream().mapToLong(type -> type.counters().handled()).sum(),
                        domain.endpoint().crossed(), System.currentTimeMillis()));
    }

    /** As another machine has sent it. */
    static CountsDescriptor of(Map<String, Object> view) {
        Map<?, ?> load = (Map<?, ?>) Objects.requireNonNull(view.get("load"), "load");
        return new CountsDescriptor(number(view, "instances"), number(view, "panics"), number(view, "deadLetters"),
                new Load(number(load, "handled"), number(load, "crossed"), number(load, "epochMillis")));
    }

    private static long number(Map<?, ?> view, String name) {
        return ((Number) Objects.requireNonNull(view.get(name), name)).longValue();
    }
}
