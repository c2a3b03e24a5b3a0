package io.kay.storage.migration;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

import io.kay.SnapshotException;
import io.kay.dispatch.ActorTypeDefinition;
import io.kay.dispatch.Dependencies;
import io.kay.lifecycle.TimeSource;
import io.kay.plain.MigrationMethod;
import io.kay.route.RegisteredType;
import io.kay.storage.snapshot.Manifest;
import io.kay.storage.snapshot.SnapshotReader;
import io.kay.store.InstanceStore;

/** The migrations of one start, for all actor types of a domain. One thread. */
public final class Migrations {

    private final MigrationHistory history;
    private final Map<ActorTypeDefinition<?>, Dependencies> beans;
    private final TimeSource time;
    /** By the number of the type. */
    private final Map<Integer, TypeMigration> planned = new LinkedHashMap<>();

    public Migrations(MigrationHistory history, Map<ActorTypeDefinition<?>, Dependencies> beans, TimeSource time) {
        this.history = history;
        this.beans = beans;
        this.time = time;
    }

    /** Refuses a system with a journal, whose replay would apply earlier calls to instances that are already migrated. */
    public static void requireNone(Collection<ActorTypeDefinition<?>> types) {
        for (ActorTypeDefinition<?> type : types) {
            List<MigrationMethod> methods = MigrationMethod.of(type);
            if (!methods.isEmpty()) {
                throw new IllegalArgumentException(type.name() + " has " + methods.getFirst() + ", which does not work"
                        + " with a journal. Switch the version without it to commits first (kay.storage, builder:"
                        + " commits), or stop that version in order and turn the journal off");
            }
        }
    }

    /**
     * Decides what becomes of the stored instances of a type.
     *
     * @param used whether it has any, also in open transactions
     * @param report receives the findings
     */
    public void plan(RegisteredType<?> type, SnapshotReader snapshot, Manifest.Type old, boolean used,
            List<String> report) {
        List<MigrationMethod> due = List.of();
        if (used) {
            report.addAll(history.check(type));
            due = history.due(type).stream().filter(method -> !method.online()).toList();
        } else {
            history.forget(type);
        }
        Backfills backfills = Backfills.of(type.type());
        TakenFields.Comparison comparison = (stored, present) -> {
            LayoutMigration layout =
                    new LayoutMigration(type.name(), stored, present, backfills, StoredSets.read(snapshot, old.name()));
            // A version may bring back an online migration that has finished and was deleted.
            IntStream.rangeClosed(1, history.last(type)).forEach(layout.marks()::skip);
            return layout;
        };
        planned.put(type.number(),
                new TypeMigration(type, old.layout(), comparison, due, beans.get(type.definition()), time));
    }

    /**
     * Refuses a start that would overtake or abandon an online migration, and reports the new ones.
     *
     * @param stored the instances of the type in their stored layout
     */
    public void checkOnline(RegisteredType<?> type, List<InstanceStore> stored, List<String> report) {
        history.requireFinished(type, stored);
        for (MigrationMethod method : MigrationMethod.of(type.definition())) {
            long left = !method.online() ? 0
                    : method.number() > history.last(type) ? stored.stream().mapToLong(InstanceStore::count).sum()
                            : MigrationHistory.unmigrated(stored, method.number());
            if (left == 0) {
                continue;
            }
            for (MigrationMethod later : of(type).methods()) {
                if (later.number() > method.number()) {
                    throw new SnapshotException(type.name() + ": " + later + " would run before the online " + method
                            + ", which has yet to migrate " + left + " instances. Nothing was changed. Start a version"
                            + " without " + later.name() + " first, and let " + method.name() + " finish");
                }
            }
            report.add(type.name() + ": " + method + " will run on " + left + " instances, beside the traffic");
        }
    }

    public TypeMigration of(RegisteredType<?> type) {
        return Objects.requireNonNull(planned.get(type.number()));
    }

    /** Some migrated instances of each type, before and after. */
    public List<String> examples() {
        return planned.values().stream().flatMap(type -> type.examples().stream()).toList();
    }
}
