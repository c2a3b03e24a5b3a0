package io.kay.internal.storage.migration;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import io.kay.SnapshotException;
import io.kay.internal.dispatch.plain.MigrationEffects;
import io.kay.internal.dispatch.plain.MigrationMethod;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.storage.migration.MigrationHistory.Applied;
import io.kay.internal.storage.migration.MigrationHistory.Kind;
import io.kay.internal.storage.migration.Obstacles.Discard;

/**
 * Answers for the migrations that the instances of one actor type have had, and that this version lacks. It keeps
 * their notes up to date, from which {@link Reruns} decides if they return. One thread.
 *
 * <p>A version from before a migration looks just like one that has deleted the method. So the first start without it
 * needs a setting that says which it is. After going back, each other class that lacks the method is in doubt again:
 * if it is a later one, the instances that the old version has written would stay unmigrated.
 */
final class MissingMigrations {

    private final RegisteredType<?> type;
    private final MigrationHistory history;
    private final FieldFates fates;
    private final Migrations.Settings settings;
    private final Losses losses;
    /** The number of this version's newest migration; 0 if it has none. */
    private final int newest;
    private final NavigableMap<Integer, Applied> missing;
    /** By number, the instances that have had an online migration which others have yet to get. */
    private final Map<Integer, String> unfinished = new HashMap<>();
    /** The dropped fields that come back without their migration, because the user has chosen so. */
    private final Set<String> forgiven = new HashSet<>();

    MissingMigrations(RegisteredType<?> type, MigrationHistory history, FieldFates fates, Migrations.Settings settings,
            Losses losses) {
        this.type = type;
        this.history = history;
        this.fates = fates;
        this.settings = settings;
        this.losses = losses;
        this.newest = newest(type);
        this.missing = missing(type, history);
    }

    private static int newest(RegisteredType<?> type) {
        List<MigrationMethod> declared = MigrationMethod.of(type.definition());
        return declared.isEmpty() ? 0 : declared.getLast().number();
    }

    private static NavigableMap<Integer, Applied> missing(RegisteredType<?> type, MigrationHistory history) {
        NavigableMap<Integer, Applied> missing = new TreeMap<>(history.of(type));
        MigrationMethod.of(type.definition()).forEach(method -> missing.remove(method.number()));
        return missing;
    }

    /** Whether {@link #check} must see the stored instances. */
    static boolean needsInstances(RegisteredType<?> type, MigrationHistory history) {
        return missing(type, history).entrySet()
                .stream()
                .anyMatch(entry -> maySkip(type, history, entry.getKey(), entry.getValue().note()));
    }

    /** Whether the last version may have been older than a missing migration, and this one newer. */
    private static boolean maySkip(RegisteredType<?> type, MigrationHistory history, int number, MigrationNote note) {
        return number > history.lastPresent(type) && (number < newest(type)
                ? !note.reason().equals(MigrationNote.DELETED)
                : note.hasGoneBack() && !note.reason().equals(CodeStamp.ofClass(type.type())));
    }

    private String name(Applied applied) {
        return type.name() + "." + applied.name();
    }

    private boolean isGivenUp(Applied applied) {
        return settings.givesUp(name(applied));
    }

    private boolean isDeleted(Applied applied) {
        return settings.choices().get(name(applied)) == RerunChoice.NONE;
    }

    /** Whether this version lacks the newest migration of the last one, and the user has not called that deleted. */
    private boolean goesBack() {
        return missing.tailMap(newest, false)
                .values()
                .stream()
                .anyMatch(applied -> applied.kind() != Kind.MISSING && !isDeleted(applied));
    }

    private String addNone(Applied applied) {
        return "add " + RerunChoice.NONE.of(name(applied)) + " to " + RerunChoice.SETTING
                + " (builder: rerunMigrations)";
    }

    private String lacks(int number, Applied applied) {
        return type.name() + ": the stored instances have had migration " + number + " (" + applied.name()
                + "), which this version lacks. ";
    }

    /**
     * Returns the lines for the report.
     *
     * @param stored the instances in their stored layout, if it {@link #needsInstances}
     */
    List<String> check(Reruns reruns, List<InstanceStore> stored) {
        List<String> report = new ArrayList<>();
        missing.forEach((number, applied) -> {
            if (number > newest && applied.kind() == Kind.START) {
                report.add(requireReason(number, applied));
                return;
            }
            Set<String> empty = emptyFields(number, reruns);
            if (!Collections.disjoint(empty, applied.note().lost())) {
                empty.retainAll(applied.note().lost());
                requireValues(number, applied, empty, report);
            } else if (applied.kind() == Kind.MISSING) {
                requireNotSkipped(number, applied, !empty.isEmpty(), stored);
            }
        });
        return report;
    }

    /** Refuses the first start without a migration, unless a setting says why. Returns a line of the report. */
    private String requireReason(int number, Applied applied) {
        if (isDeleted(applied)) {
            return name(applied) + " counts as deleted. Remove " + RerunChoice.NONE.of(name(applied)) + " from "
                    + RerunChoice.SETTING + " after this rollout";
        } else if (!isGivenUp(applied)) {
            losses.obstacles()
                    .add(lacks(number, applied) + "Nothing was changed. Run a version that has it. If you have only"
                            + " deleted the method, " + addNone(applied) + ". To go back to an older version,"
                            + " which then reads the migrated values, add " + name(applied)
                            + " to kay.snapshot.discard-fields", Discard.FIELDS, name(applied));
        }
        return losses.warnOf(lacks(number, applied)
                + "It is not undone. If it returns, the start runs it again where that is safe, or asks");
    }

    /** The new fields that no running migration sets; none if this version may be older than a migration. */
    private Set<String> emptyFields(int number, Reruns reruns) {
        Set<String> empty = new TreeSet<>(newest == 0 || number < newest ? fates.added() : Set.of());
        empty.removeAll(fates.kept());
        MigrationMethod.of(type.definition())
                .stream()
                .filter(method -> reruns.runs(method.number()))
                .forEach(method -> empty.removeAll(MigrationEffects.of(method).overwrites()));
        return empty;
    }

    /** Refuses to leave the instances unmigrated that an older version has written. */
    private void requireNotSkipped(int number, Applied applied, boolean addsFields, List<InstanceStore> stored) {
        MigrationNote note = applied.note();
        // Fir has not noted which fields it has dropped, so any new one may be a field that comes back.
        boolean isUnrecorded = addsFields && note.equals(MigrationNote.UNKNOWN) && number > history.lastPresent(type);
        boolean mayBeOlder = number > newest;
        boolean isExplained = isDeleted(applied) || (mayBeOlder && (isGivenUp(applied) || goesBack()));
        if ((isUnrecorded || maySkip(type, history, number, note)) && !isExplained
                && !(Collections.disjoint(fates.added(), note.lost()) && note.stillHolds(stored))) {
            losses.obstacles()
                    .add(new SnapshotException(lacks(number, applied) + "So did the last version, and what that has"
                            + " written may need it. Nothing was changed. Start a version that has " + applied.name()
                            + " first. If no instance needs it any more, " + addNone(applied) + (!mayBeOlder ? ""
                                    : ". If this version is older than the migration, add " + name(applied)
                                            + " to kay.snapshot.discard-fields")));
        }
    }

    /** A field that comes back needs the migration that has computed it. */
    private void requireValues(int number, Applied applied, Set<String> empty, List<String> report) {
        if (isDeleted(applied)) {
            forgiven.addAll(empty);
            report.add(losses.warnOf(lacks(number, applied) + String.join(", ", empty) + " comes back without it, as "
                    + RerunChoice.SETTING + " says. Remove " + RerunChoice.NONE.of(name(applied))
                    + " after this rollout"));
        } else {
            losses.obstacles()
                    .add(new SnapshotException(lacks(number, applied) + "It may have computed "
                            + String.join(", ", empty) + ", which an earlier start has dropped and this version brings"
                            + " back. Nothing was changed. Start a version that has " + applied.name()
                            + " first. To start without those values, " + addNone(applied)));
        }
    }

    /** Refuses to abandon an online migration that some instances still need, or to go back past one unasked. */
    void requireFinished(List<InstanceStore> stored, List<String> report) {
        long instances = stored.stream().mapToLong(InstanceStore::count).sum();
        for (Map.Entry<Integer, Applied> entry : new TreeMap<>(missing).reversed().entrySet()) {
            int number = entry.getKey();
            String name = name(entry.getValue());
            long left = DueMarks.count(stored, number);
            if (left > 0 && !isGivenUp(entry.getValue())) {
                losses.obstacles()
                        .add(name + " has yet to migrate " + left + " instances, but this version lacks that online"
                                + " migration. Nothing was changed. Keep the method until it has finished. To give it"
                                + " up, as when you undo a rollout, add " + name + " to kay.snapshot.discard-fields",
                                Discard.FIELDS, name);
            } else if (left > 0 && left == instances && number > newest && number == missing.lastKey()) {
                missing.remove(number); // no instance has had it, so it counts as new if it returns
            } else if (left > 0) {
                unfinished.put(number, InstanceSet.describe(stored, number));
            } else if (number > newest && entry.getValue().kind() == Kind.ONLINE) {
                report.add(requireReason(number, entry.getValue()));
            }
        }
    }

    /**
     * Writes the notes into the history.
     *
     * @param instances as this version begins with them
     * @param shrinks whether this start drops a field of any actor type, or a type
     */
    void record(List<InstanceStore> instances, boolean shrinks) {
        int present = history.lastPresent(type);
        boolean anyGoes = missing.keySet().stream().anyMatch(number -> number > newest && number <= present);
        String digest = anyGoes ? FieldDigests.ofAll(instances) : "";
        String all = anyGoes ? InstanceSet.describe(instances, 0) : "";
        missing.forEach((number, applied) -> {
            MigrationNote note = applied.note();
            Set<String> lost = new HashSet<>(note.lost());
            lost.removeAll(forgiven);
            if (note.knowsFields() || applied.kind() != Kind.MISSING) {
                fates.dropped().stream().filter(note::affects).forEach(lost::add);
            }
            note = note.withLost(lost, shrinks);
            if (number < newest) { // a later migration shows that this version is a newer one
                note = note.withInstances("", "");
            } else if (number <= present) {
                String migrated = unfinished.getOrDefault(number, all);
                note = note.withInstances(migrated.isEmpty() && unfinished.containsKey(number) ? "" : digest, migrated);
            }
            if (number < newest || isDeleted(applied)) {
                note = note.withReason(MigrationNote.DELETED);
            } else if (note.hasGoneBack() || goesBack()) {
                note = note.withReason(CodeStamp.ofClass(type.type()));
            }
            history.keep(type, number, applied.name(), note);
        });
    }
}
