package io.kay.events.lane;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

import io.kay.events.runtime.SetupException;
import io.kay.events.runtime.Unreadable;
import io.kay.events.stored.EventJson;
import io.kay.events.stored.StoredEvent;
import io.kay.internal.extension.DryRunCheck;

/** Refuses a dry run if events wait for a listener that this version lacks, or if it cannot read them. */
public record WaitingEvents(List<String> listeners, EventJson json) implements DryRunCheck {

    @Override
    public void check(Function<Class<?>, Stream<Map<String, Object>>> instances) {
        Map<String, Long> orphans = new TreeMap<>();
        Unreadable unreadable = new Unreadable(json);
        instances.apply(Lane.class).forEach(lane -> {
            String listener = String.valueOf(field(lane, "name", Map.class).get("listener"));
            long waiting = field(lane, "waiting", Long.class);
            if (waiting > 0 && !listeners.contains(listener)) {
                orphans.merge(listener, waiting, Long::sum);
            }
            StoredEvent.lines(field(lane, "head", String.class)).forEach(unreadable::check);
            List<?> tail = field(lane, "tail", List.class);
            tail.forEach(line -> unreadable.check(line.toString()));
        });
        if (!orphans.isEmpty()) {
            throw new SetupException("Events wait for listeners that this version does not have: " + orphans + ".",
                    "Keep each listener under its name until it has no waiting events, or skip them all at the endpoint"
                            + " kayevents of the running version.");
        }
        instances.apply(Page.class)
                .forEach(page -> StoredEvent.lines(field(page, "lines", String.class)).forEach(unreadable::check));
        unreadable.refuseIfAny("events");
    }

    private static <T> T field(Map<String, Object> state, String name, Class<T> type) {
        return type.cast(Objects.requireNonNull(state.get(name), name));
    }
}
