package io.kay.events.task;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

import io.kay.events.runtime.SetupException;
import io.kay.events.runtime.Unreadable;
import io.kay.events.stored.EventJson;
import io.kay.internal.extension.DryRunCheck;

/** Refuses a dry run if open tasks would be stuck in this version. */
record WaitingTasks(List<String> names, EventJson json) implements DryRunCheck {

    @Override
    public void check(Function<Class<?>, Stream<Map<String, Object>>> instances) {
        Map<String, Long> orphans = new TreeMap<>();
        Unreadable unreadable = new Unreadable(json);
        instances.apply(OpenTask.class).forEach(task -> {
            String name = String.valueOf(task.get("name"));
            if (names.contains(name)) {
                unreadable.check(String.valueOf(task.get("line")));
            } else {
                orphans.merge(name, 1L, Long::sum);
            }
        });
        if (!orphans.isEmpty()) {
            throw new SetupException("Tasks wait for methods that this version does not have: " + orphans + ".",
                    "Keep each @KayTask under its name until it has no open tasks, or skip them all at the endpoint"
                            + " kayevents of the running version.");
        }
        unreadable.refuseIfAny("tasks");
    }
}
