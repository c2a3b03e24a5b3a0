package io.kay.internal.storage.migration;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.kay.SnapshotException;
import io.kay.dispatch.Dependencies;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.plain.MigrationMethod;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.TypeNumbers;
import io.kay.internal.storage.file.Manifest;
import io.kay.internal.storage.file.SnapshotReader;
import io.kay.internal.storage.migration.MigrationHistory.Applied;
import io.kay.internal.storage.migration.Obstacles.Discard;

/** The migrations of one start, for all actor types of a domain. One thread. */
public final class Migrations {

    /**
     * What the user has decided.
     *
     * @param discardFields as written in the settings
     * @param choices see {@link RerunChoice#parse}
     */
    public record Settings(Set<String> discardFields, Map<String, RerunChoice> choices) {

        boolean givesUp(String name) {
            return discardFields.stream().map(String::strip).anyMatch(name::equals);
        }
    }

    private record Plan(TypeMigration conversion, Reruns reruns, MissingMigrations missing) {}

    private final MigrationHistory history;
    private final Settings settings;
    private final Losses losses;
    private final Map<ActorTypeDefinition<?>, Dependencies> beans;
    private final TimeSource time;
    /** By the number of the type. */
    private final Map<Integer, Plan> planned = new LinkedHashMap<>();
    /** Whether this version lacks a stored field or actor type. */
    private boolean shrinks;

    public Migrations(MigrationHistory history, Settings settings, Losses losses,
            Map<ActorTypeDefinition<?>, Dependencies> beans, TimeSource time) {
        this.history = history;
        this.settings = settings;
        this.losses = losses;
        this.beans = beans;
        this.time = time;
    }

    /** Refuses the replay of a journal, which would apply earlier calls to instances that are already migrated. */
    public static void requireNone(Collection<ActorTypeDefinition<?>> types) {
        for (ActorTypeDefinition<?> type : types) {
            List<MigrationMethod> methods = MigrationMethod.of(type);
            if (!methods.isEmpty()) {
                throw new IllegalArgumentException(type.name() + " has " + methods.getFirst() + ", but the directory"
                        + " has a journal to replay. Start and stop a version without that migration first");
            }
        }
    }

    /** Notes a stored actor type that this version lacks. */
    public void lack(Manifest.Type type) {
        if (type.number() != TypeNumbers.LOCAL) { // that of parked messages goes only if it is empty
            shrinks = true;
            losses.obstacles().lacks(Discard.TYPES, type.name());
        }
    }

    /** Whether {@link #plan} must see the stored instances of a type, as a migration has returned or is skipped. */
    public boolean needsInstances(RegisteredType<?> type) {
        return !Reruns.returning(type, history).isEmpty() || MissingMigrations.needsInstances(type, history);
    }

    /**
     * Decides what becomes of the stored instances of a type.
     *
     * @param used whether it has any, also in open transactions
     * @param stored the instances in their stored layout, if it {@link #needsInstances}
     * @param report receives the findings
     * @throws SnapshotException if its migrations do not fit the stored ones or the stored fields
     */
    public void plan(RegisteredType<?> type, SnapshotReader snapshot, Manifest.Type old, boolean used,
            List<InstanceStore> stored, List<String> report) {
        List<MigrationMethod> declared = MigrationMethod.of(type.definition());
        history.of(type)
                .tailMap(declared.isEmpty() ? 0 : declared.getLast().number(), false)
                .values()
                .stream()
                .filter(applied -> applied.kind() != MigrationHistory.Kind.MISSING)
                .forEach(applied -> losses.obstacles().lacks(Discard.FIELDS, type.name() + "." + applied.name()));
        if (used) {
            requireContinued(type, declared);
        } else {
            history.forget(type);
        }
        Backfills backfills = Backfills.of(type.type());
        LayoutMigration whole = new LayoutMigration(type.name(), old.layout(), type.definition().layout(), backfills,
                StoredSets.read(snapshot, old.name()));
        List<String> dropped = ChangeLines.droppedPaths(whole.changes());
        shrinks |= !dropped.isEmpty();
        FieldFates fates = FieldFates.of(old.layout(), whole);
        Reruns reruns = new Reruns(type, history, fates, settings.choices(), losses);
        reruns.decide(stored);
        MissingMigrations missing = new MissingMigrations(type, history, fates, settings, losses);
        report.addAll(reruns.report());
        report.addAll(missing.check(reruns, stored));
        Backfills ofNewFields = backfills.refilling(fates.kept());
        TakenFields.Comparison comparison = (from, to) -> {
            LayoutMigration layout = new LayoutMigration(type.name(), from, to, ofNewFields,
                    StoredSets.read(snapshot, old.name()), past(type));
            layout.marks().limitTo(reruns::runs);
            return layout;
        };
        List<MigrationMethod> due =
                declared.stream().filter(method -> used && !method.online() && reruns.runs(method.number())).toList();
        TypeMigration conversion =
                new TypeMigration(type, old.layout(), comparison, due, reruns, beans.get(type.definition()), time);
        if (history.due(type).isEmpty()) { // else a migration may take them where there are instances
            dropped.forEach(path -> losses.obstacles().lacks(Discard.FIELDS, type.name() + "." + path));
        }
        planned.put(type.number(), new Plan(conversion, reruns, missing));
    }

    Settings settings() {
        return settings;
    }

    MigrationSketch.Past past(RegisteredType<?> type) {
        return new MigrationSketch.Past(history.last(type),
                Stream.concat(history.of(type).values().stream().map(Applied::name),
                        MigrationMethod.of(type.definition()).stream().map(MigrationMethod::name))
                        .collect(Collectors.toSet()));
    }

    /** Refuses a class whose migrations do not continue the stored ones. */
    private void requireContinued(RegisteredType<?> type, List<MigrationMethod> declared) {
        declared.forEach(method -> requireSame(type, method));
        int next = history.last(type) + 1;
        if (!declared.isEmpty() && declared.getFirst().number() > next) {
            throw new SnapshotException(type.name() + " begins with " + declared.getFirst()
                    + ", but its stored instances have not had migration " + next
                    + ". Start a version that has that one first. If there never was one, count from " + next);
        }
    }

    private void requireSame(RegisteredType<?> type, MigrationMethod method) {
        history.of(type).forEach((number, applied) -> {
            if (number == method.number() && !method.wasCalled(applied.name())) {
                boolean hasOlder = MigrationMethod.of(type.definition()).getFirst().number() < number;
                throw new SnapshotException(type.name() + " has " + method + ", but its stored instances have had "
                        + applied.name() + " under that number. Give a new migration the number "
                        + (history.last(type) + 1) + (hasOlder ? ", and " + MigrationSketch.CLOSE_GAP : "")
                        + ". If the method was only renamed, annotate it with @Formerly(\"" + applied.name() + "\")");
            } else if (number != method.number() && method.wasCalled(applied.name())) {
                throw new SnapshotException(type.name() + " has " + method + ", but its stored instances have had "
                        + applied.name() + " as migration " + number + ". Keep that number. To run it again, give it"
                        + " another name");
            }
        });
    }

    /**
     * Refuses a start that would overtake or abandon an online migration, and reports the new ones.
     *
     * @param stored the instances of the type in their stored layout
     */
    public void checkOnline(RegisteredType<?> type, List<InstanceStore> stored, List<String> report) {
        Plan plan = plan(type);
        plan.missing.requireFinished(stored, report);
        long instances = stored.stream().mapToLong(InstanceStore::count).sum();
        for (MigrationMethod method : MigrationMethod.of(type.definition())) {
            long left = !method.online() ? 0
                    : plan.reruns.count(method.number(), instances) + DueMarks.count(stored, method.number());
            if (left == 0) {
                continue;
            }
            List<MigrationMethod> later =
                    plan.conversion.methods().stream().filter(each -> each.number() > method.number()).toList();
            if (!later.isEmpty()) {
                throw new SnapshotException(type.name() + ": " + later.getFirst() + " would run before the online "
                        + method + ", which has yet to migrate " + left + " instances. Nothing was changed. Start a"
                        + " version without "
                        + later.stream().map(MigrationMethod::name).collect(Collectors.joining(", "))
                        + " first, and let " + method.name() + " finish");
            }
            report.add(type.name() + ": " + method + " will run on " + left + " instances, beside the traffic");
        }
    }

    /** The lines of the report on how the fields of a type change. */
    public List<String> changes(RegisteredType<?> type) {
        Plan plan = plan(type);
        return ChangeLines.of(plan.conversion.layout().changes(), MigrationMethod.of(type.definition())
                .stream()
                .filter(method -> plan.reruns.runs(method.number()))
                .toList());
    }

    /** The lines of the report on the migrations that have run. */
    public List<String> ran(RegisteredType<?> type, long instances) {
        Plan plan = plan(type);
        List<String> lines = new ArrayList<>();
        for (MigrationMethod method : plan.conversion.methods()) {
            lines.add(method + " ran on " + plan.reruns.count(method.number(), instances) + " instances");
            losses.discarded(); // the former values are gone, so the start keeps a copy
        }
        return lines;
    }

    /** Call it when the instances of a type are as this version begins with them. */
    public void restored(RegisteredType<?> type, List<InstanceStore> instances) {
        Set<String> invented = of(type).invented();
        if (!invented.isEmpty()) {
            losses.obstacles()
                    .add(Inventions.inInstances(type.name(), invented, Backfills.of(type.type()), past(type)));
        }
        Long owners = of(type).losses().dropped().get(StoredClaims.FIELD);
        if (owners != null) {
            losses.obstacles().add(StoredClaims.untaken(type.name(), owners, Backfills.of(type.type()), past(type)));
        }
        plan(type).reruns.verify(instances);
        plan(type).missing.record(instances, shrinks);
    }

    /** Adds the ways out that a failed conversion has if a migration was to run again. */
    public SnapshotException explain(RegisteredType<?> type, SnapshotException failure) {
        String alternatives = plan(type).reruns.alternatives();
        return alternatives.isEmpty() ? failure
                : new SnapshotException(failure.getMessage() + alternatives, failure.getCause());
    }

    private Plan plan(RegisteredType<?> type) {
        return Objects.requireNonNull(planned.get(type.number()));
    }

    public boolean isPlanned(RegisteredType<?> type) {
        return planned.containsKey(type.number());
    }

    public TypeMigration of(RegisteredType<?> type) {
        return plan(type).conversion;
    }

    /** Some migrated instances of each type, before and after. */
    public List<String> examples() {
        return planned.values().stream().flatMap(plan -> plan.conversion.examples().stream()).toList();
    }
}
