package io.kay.spring.boot.actuate.endpoint;

import java.lang.IllegalArgumentException;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.core.NestedRuntimeException;

import io.kay.Actors;
import io.kay.spring.boot.actuate.repair.Timelines;

/** The route that gives the history of one instance. */
record HistoryRoute(KayEndpoint own, @Nullable Timelines timelines) {

    private static final int USUAL_LIMIT = 20;
    private static final int MAX_LIMIT = 1000;

    record Changes(List<Timelines.Entry> changes) {}

    /** The names of the actor types that have a history. */
    List<String> types() {
        return own.instanceOperations()
                .system()
                .types()
                .stream()
                .filter(type -> timelines != null && timelines.isKept(type.type()))
                .<String>map(Actors::name)
                .toList();
    }

    Changes read(String type, Parameters parameters, boolean showValues) {
        if (timelines == null || !types().contains(type)) {
            throw KayEndpointException
                    .notFound(type + " has no history; annotate it with @KeepHistory of io.kay:kay-events");
        }
        InstanceOperations instances = own.instanceOperations();
        Object instance = instances.namedBy(type, parameters)
                .orElseThrow(() -> new IllegalArgumentException("Name the instance by key or by id"));
        String before = parameters.text("before");
        if (before != null && !before.matches("[0-9]{1,18}")) {
            throw new IllegalArgumentException("before must be the number of a change");
        }
        int limit = parameters.number("limit", 1, MAX_LIMIT, USUAL_LIMIT);
        try {
            return new Changes(timelines.read(instances.handles(type).findFirst().orElseThrow().type(), instance,
                    before == null ? Long.MAX_VALUE : Long.parseLong(before), limit,
                    (field, value) -> instances.sanitizer().field(type, field, value, showValues)));
        } catch (NestedRuntimeException e) {
            throw KayEndpointException.unavailable(
                    "The table kay_history cannot be read (" + e.getClass().getSimpleName() + "); check the database");
        }
    }
}
