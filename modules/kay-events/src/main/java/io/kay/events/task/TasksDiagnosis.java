package io.kay.events.task;

import static io.kay.events.task.OpenTask__Fields.ATTEMPTS;
import static io.kay.events.task.OpenTask__Fields.EVENT;
import static io.kay.events.task.OpenTask__Fields.FAILING_SINCE;
import static io.kay.events.task.OpenTask__Fields.FAILURE;
import static io.kay.events.task.OpenTask__Fields.NAME;
import static io.kay.events.task.OpenTask__Fields.PHASE;
import static io.kay.events.task.OpenTask__Fields.PUBLISHED;
import static io.kay.events.task.OpenTask__Fields.PUBLISHER;
import static io.kay.events.task.OpenTask__Fields.REFERENCE;
import static io.kay.events.task.OpenTask__Fields.STUCK;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

import io.kay.ActorSystem;
import io.kay.Id;
import io.kay.events.TaskPublisher;
import io.kay.internal.extension.DiagnosisPart;
import io.kay.internal.extension.Listing;
import io.kay.query.Matches;
import io.kay.query.Query;
import io.kay.query.Row;

/** Shows an operator the open tasks that an instance has published, the failing ones first. */
final class TasksDiagnosis implements DiagnosisPart {

    @Override
    public String name() {
        return "tasks";
    }

    @Override
    public boolean appliesTo(ActorSystem system, Class<?> type) {
        return TaskPublisher.class.isAssignableFrom(type)
                && system.types().stream().anyMatch(known -> known.type() == OpenTask.class);
    }

    @Override
    public CompletableFuture<Finding> read(Subject subject) {
        return Query.from(subject.system().actors(OpenTask.class))
                .in(subject.system().domain())
                .inspecting()
                .where(PUBLISHER.is(new Id<>(subject.instance().id().bits())))
                .select(List.of("name", "event", "reference", "published", "phase", "attempts", "failure",
                        "failingSince", "stuck"))
                .orderBy(STUCK.descending(), FAILING_SINCE.descending(), PUBLISHED.ascending())
                .limit(Listing.MAX_ENTRIES)
                .page()
                .thenApply(tasks -> finding(tasks, subject));
    }

    private static Finding finding(Matches<OpenTask> tasks, Subject subject) {
        var entries = new Listing<>(tasks.total(), tasks.rows(), null).map(task -> describe(task, subject));
        Row<OpenTask> failing =
                tasks.rows().stream().filter(task -> !task.get(FAILURE).isEmpty()).findFirst().orElse(null);
        if (failing == null) {
            return new Finding(entries, null, null);
        }
        return new Finding(entries,
                "its task " + failing.get(NAME)
                        + (failing.get(STUCK) ? " waits for a version that can carry it out"
                                : " has failed, and is repeated"),
                failing.get(FAILING_SINCE));
    }

    private static Map<String, @Nullable Object> describe(Row<OpenTask> task, Subject subject) {
        Map<String, @Nullable Object> entry = new LinkedHashMap<>();
        entry.put("name", task.get(NAME));
        entry.put("id", task.get(EVENT).toString());
        entry.put("reference", subject.shown("KayTask.reference", task.get(REFERENCE)));
        entry.put("published", task.get(PUBLISHED));
        entry.put("phase", task.get(PHASE).name());
        entry.put("attempts", task.get(ATTEMPTS));
        if (!task.get(FAILURE).isEmpty()) {
            entry.put("failure", subject.shown("KayTask.failure", task.get(FAILURE)));
        }
        return entry;
    }
}
