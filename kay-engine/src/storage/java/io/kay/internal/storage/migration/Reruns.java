package io.kay.internal.storage.migration;

import java.lang.reflect.Field;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.SnapshotException;
import io.kay.internal.dispatch.plain.MigrationEffects;
import io.kay.internal.dispatch.plain.MigrationMethod;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.row.form.ValueType;
import io.kay.internal.row.form.ValueTypes;
import io.kay.internal.storage.migration.MigrationHistory.Applied;
import io.kay.upgrade.Backfill;

/**
 * Decides on which instances of one actor type the migrations run again that have run before, and that the last version
 * has lacked. That version may have been an older one, or a newer one that had deleted the method, and nothing tells
 * the two apart. So kay decides only where both give the same answer, and asks the user otherwise. One thread.
 *
 * <ul>
 * <li>One that only fills dropped fields runs on all instances.
 * <li>If nothing was dropped and no instance has changed, it runs on those that have not had it, mostly none.
 * </ul>
 */
final class Reruns {

    private final RegisteredType<?> type;
    private final MigrationHistory history;
    private final FieldFates fates;
    private final Map<String, RerunChoice> choices;
    private final Losses losses;
    /** The number of the last migration that the instances have had. */
    private final int last;
    /** By number, the migrations that run again. */
    private final Map<Integer, Returned> running = new HashMap<>();
    private final List<String> report = new ArrayList<>();

    /** A migration that has returned. */
    private final class Returned {

        final MigrationMethod method;
        final MigrationEffects effects;
        final MigrationNote note;
        /** The fields that it changes, and whose values or parts of them are gone. */
        final Set<String> lost;
        /** The fields that it may change, and that still have the values from its first run. */
        final Set<String> retained;
        final boolean hasArguments;
        /** The instances that have had it; null if that is not known or does not matter. */
        @Nullable InstanceSet migrated;
        RerunChoice scope = RerunChoice.NONE;
        long all;
        long rest;
        /** The digest of the retained fields, if kay has decided to run it and must see that it leaves them alone. */
        @Nullable String before;

        Returned(MigrationMethod method, MigrationNote note, boolean hasArguments) {
            this.method = method;
            this.effects = MigrationEffects.of(method);
            this.note = note;
            this.hasArguments = hasArguments;
            lost = both(effects.changes(), Stream.concat(fates.added().stream(), note.lost().stream()).toList());
            retained = both(effects.changes(), fates.kept());
            retained.removeAll(note.lost());
        }

        String name() {
            return type.name() + "." + method.name();
        }

        boolean allows(RerunChoice choice) {
            return choice == RerunChoice.NONE || (hasArguments && (choice == RerunChoice.ALL || migrated != null));
        }
    }

    Reruns(RegisteredType<?> type, MigrationHistory history, FieldFates fates, Map<String, RerunChoice> choices,
            Losses losses) {
        this.type = type;
        this.history = history;
        this.fates = fates;
        this.choices = choices;
        this.losses = losses;
        this.last = history.last(type);
    }

    /** The migrations of a class that have run before, but that the last version has lacked. */
    static List<MigrationMethod> returning(RegisteredType<?> type, MigrationHistory history) {
        return MigrationMethod.of(type.definition()).stream().filter(method -> {
            Applied applied = history.of(type).get(method.number());
            return method.number() <= history.last(type)
                    && (applied == null || applied.kind() == MigrationHistory.Kind.MISSING);
        }).toList();
    }

    private static Set<String> both(Collection<String> some, Collection<String> others) {
        return some.stream().filter(others::contains).collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private MigrationNote note(int number) {
        Applied applied = history.of(type).get(number);
        return applied == null ? MigrationNote.UNKNOWN : applied.note();
    }

    /** @param stored the instances in their stored layout, if a migration has returned */
    void decide(List<InstanceStore> stored) {
        List<Returned> returned = new ArrayList<>();
        Set<String> available = new HashSet<>(fates.kept());
        available.addAll(fates.dropped());
        for (MigrationMethod method : returning(type, history)) {
            boolean hasArguments = parameters(method).stream().allMatch(each -> isGiven(each, available));
            returned.add(new Returned(method, note(method.number()), hasArguments));
            if (hasArguments && method.method().getReturnType().isRecord()) {
                Stream.of(method.method().getReturnType().getRecordComponents())
                        .map(RecordComponent::getName)
                        .forEach(available::add);
            }
        }
        String digest = returned.stream().allMatch(each -> each.note.digest().isEmpty()) ? ""
                : FieldDigests.ofAll(stored);
        // Whether a migration can run again depends on what becomes of the later ones.
        for (Returned each : returned.reversed()) {
            each.all = stored.stream().mapToLong(InstanceStore::count).sum();
            if (each.lost.isEmpty() && !each.note.migrated().isEmpty() && canSkipInstances(each.method)) {
                InstanceSet migrated = InstanceSet.parse(each.note.migrated());
                each.migrated = migrated;
                each.rest = migrated.countOthers(stored);
            }
            decide(each, stored, !digest.isEmpty() && digest.equals(each.note.digest()));
            if (each.scope == RerunChoice.ALL || (each.scope == RerunChoice.REST && each.rest > 0)) {
                running.put(each.method.number(), each);
            }
        }
    }

    private void decide(Returned each, List<InstanceStore> stored, boolean unchanged) {
        MigrationMethod method = each.method;
        boolean feedsOthers = method.method().getReturnType().isRecord() && each.hasArguments
                && both(each.retained, each.effects.overwrites()).isEmpty();
        if (each.lost.isEmpty()) {
            // A version with a later migration is newer, and so is one that has removed what this one takes.
            boolean wasNewer = method.number() < history.lastPresent(type) || !each.hasArguments;
            if (wasNewer) {
                return;
            } else if (unchanged && !feedsOthers && !(method.online() && each.note.shrunk())) {
                each.scope = RerunChoice.REST;
                return;
            }
        }
        RerunChoice choice = choices.get(each.name());
        String doubt = doubt(each);
        if (choice != null && each.allows(choice)) {
            each.scope = choice;
            warn(method + " has returned, and runs again on " + switch (choice) {
                case ALL -> "all instances";
                case REST -> "the " + each.rest + " instances that have not had it";
                case NONE -> "no instance";
            } + ", as " + RerunChoice.SETTING + " says. Remove " + choice.of(each.name()) + " after this rollout");
        } else if (doubt.isEmpty()) {
            each.scope = RerunChoice.ALL;
            each.before = each.retained.isEmpty() ? null : FieldDigests.of(stored, each.retained);
            if (!each.lost.isEmpty()) {
                warn(method + " runs again, as a version without it has dropped " + String.join(", ", each.lost));
            }
        } else {
            ask(each, doubt);
        }
    }

    /** Why a second run on all instances may give other values than the first; empty if only a run could show that. */
    private String doubt(Returned each) {
        Set<String> inPlace = each.method.online() ? each.retained : both(each.retained, each.effects.overwrites());
        Set<String> used = new LinkedHashSet<>(each.effects.reads());
        used.addAll(each.effects.changes());
        parameters(each.method).forEach(parameter -> used.add(parameter.name()));
        used.removeIf(field -> !isChangedLater(each.method.number(), field));
        if (!each.hasArguments) {
            return "The fields that it takes are no longer stored";
        } else if (!inPlace.isEmpty()) {
            return "It may change " + String.join(", ", inPlace) + " in place";
        } else if (each.method.online() && (each.lost.isEmpty() || each.effects.reachesOut()
                || each.method.method().getReturnType() != void.class)) {
            return "It may have effects outside its instance";
        }
        return used.isEmpty() ? "" : "A later migration may have changed " + String.join(", ", used);
    }

    private boolean isChangedLater(int number, String field) {
        for (MigrationMethod later : MigrationMethod.of(type.definition())) {
            if (later.number() > number && later.number() <= last
                    && MigrationEffects.of(later).changes().contains(field)) {
                Returned again = running.get(later.number());
                if (again == null || again.scope != RerunChoice.ALL
                        || (again.before == null && again.retained.contains(field))) {
                    return true;
                }
            }
        }
        int newest = MigrationMethod.of(type.definition()).getLast().number();
        return fates.kept().contains(field) && history.of(type)
                .tailMap(newest, false)
                .values()
                .stream()
                .anyMatch(lacking -> lacking.note().affects(field));
    }

    private List<ValueType.Component> parameters(MigrationMethod method) {
        return method.method().getParameterCount() == 0 ? List.of()
                : ((ValueType.Composite) ValueTypes.of(method.parameters(), type.type())).components();
    }

    private boolean isGiven(ValueType.Component parameter, Set<String> available) {
        Field field = parameter.field();
        return parameter.type() instanceof ValueType.Option || field.isAnnotationPresent(Backfill.class)
                || FormerFields.names(field).anyMatch(available::contains)
                || FormerFields.successor(type.type(), parameter.name()).isPresent();
    }

    /** A field that a migration takes in another type would be empty in the instances on which that does not run. */
    private boolean canSkipInstances(MigrationMethod method) {
        return parameters(method).stream()
                .allMatch(parameter -> FormerFields.successor(type.type(), parameter.name())
                        .map(field -> field.getGenericType().equals(parameter.field().getGenericType()))
                        .orElse(true));
    }

    private void warn(String finding) {
        report.addFirst(losses.warnOf(type.name() + ": " + finding));
    }

    private void ask(Returned each, String doubt) {
        String name = each.name();
        StringBuilder text = new StringBuilder(type.name() + ": " + each.method
                + " has run before, but a version without it has had the instances since, and "
                + (!each.lost.isEmpty() ? "has dropped values of " + String.join(", ", each.lost)
                        : each.rest > 0 ? each.rest + " of them have not had it"
                                : "may have created or changed some")
                + ". " + doubt + ", so kay cannot tell where to run it again. Nothing was changed. Add one of these to "
                + RerunChoice.SETTING + " (builder: rerunMigrations):");
        if (each.allows(RerunChoice.ALL)) {
            text.append("\n    " + RerunChoice.ALL.of(name) + " runs it on all " + each.all
                    + " instances. That is right if a second run does no harm");
        }
        if (each.allows(RerunChoice.REST)) {
            text.append("\n    " + RerunChoice.REST.of(name) + " runs it on the " + each.rest + " that have not had it."
                    + " That is right if the version was an older one, and has left the migrated values alone");
        }
        text.append("\n    " + RerunChoice.NONE.of(name) + " does not run it. That is right if the version had only"
                + " deleted the method\n  If no choice fits, take the last, and repair the values by a new migration."
                + " Or restore the copy from before the migration (kay.snapshot.keep-before-upgrade), and lose what has"
                + " happened since");
        losses.obstacles().add(new SnapshotException(text.toString()));
    }

    /** The lines for the report. */
    List<String> report() {
        return report;
    }

    /** Whether a migration runs on any stored instance: it is new, or runs again. */
    boolean runs(int number) {
        return number > last || running.containsKey(number);
    }

    /** Whether a migration runs on a stored instance. */
    boolean runs(int number, long id) {
        if (number > last) {
            return true;
        }
        Returned again = running.get(number);
        return again != null
                && (again.scope == RerunChoice.ALL || (again.migrated != null && again.migrated.lacks(id)));
    }

    /** Whether a migration runs on only some of the stored instances. */
    boolean skipsInstances() {
        return running.values().stream().anyMatch(again -> again.scope == RerunChoice.REST);
    }

    /** On how many of the stored instances a migration runs. */
    long count(int number, long instances) {
        Returned again = running.get(number);
        return !runs(number) ? 0 : again == null || again.scope == RerunChoice.ALL ? instances : again.rest;
    }

    /** Asks about each migration that kay has run again, but that has changed more than the dropped fields. */
    void verify(List<InstanceStore> migrated) {
        for (Returned each : running.values()) {
            if (each.before != null && !each.before.equals(FieldDigests.of(migrated, each.retained))) {
                ask(each, "It may change " + String.join(", ", each.retained) + " in place");
            }
        }
    }

    /** Names the other ways out after a conversion has failed, as a second run may be its cause. */
    String alternatives() {
        return running.values()
                .stream()
                .map(each -> ". To start without running " + each.method.name() + " again, add "
                        + RerunChoice.NONE.of(each.name()) + " to " + RerunChoice.SETTING)
                .collect(Collectors.joining());
    }
}
