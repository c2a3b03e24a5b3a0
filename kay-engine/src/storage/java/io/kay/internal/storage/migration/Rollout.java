package io.kay.internal.storage.migration;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import io.kay.internal.dispatch.plain.MigrationEffects;
import io.kay.internal.dispatch.plain.MigrationMethod;
import io.kay.internal.message.schema.Schema;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;
import io.kay.internal.route.TypeNumbers;
import io.kay.internal.row.RequestTable;
import io.kay.internal.row.StateField;
import io.kay.internal.storage.file.Manifest;
import io.kay.internal.storage.file.SnapshotReader;

/**
 * What a dry run says about the rolling update of a cluster: which calls fail while both versions run, and whether the
 * old version can come back. It compares declarations, so it also covers what is only stored later. One thread.
 */
public final class Rollout {

    private static final String MEANWHILE = "While both versions run, ";
    private static final String NONE_FAILS = MEANWHILE + "no call fails";
    private static final String LATER = "query it only after the rollout";
    private static final String CAN = "The rollout can be undone";
    private static final String ONLY = CAN + " only ";
    private static final String CANNOT = "The rollout cannot be undone: ";

    private final Set<String> lines = new LinkedHashSet<>();
    /** The new fields and migrations of all types, as one setting must name them all. */
    private final List<String> additions = new ArrayList<>();
    private boolean migrates;

    private Rollout() {}

    /** The lines for the snapshot of one domain, which this version has opened. */
    public static List<String> of(SnapshotReader snapshot, StoredMessages messages) {
        if (snapshot.isOfEarlierRelease()) {
            return List.of(
                    MEANWHILE + "no new pod starts, as the old ones have an earlier release of kay. Remedy: stop all"
                            + " pods once",
                    CANNOT + "the earlier release of kay cannot read what this one stores");
        }
        Registry registry = messages.keys().registry();
        MigrationHistory history = new MigrationHistory(registry, snapshot);
        Rollout rollout = new Rollout();
        rollout.calls(new RolloutCalls(snapshot, registry));
        for (RegisteredType<?> type : registry.types()) {
            if (type.number() == TypeNumbers.LOCAL) { // each version can keep parked messages
                continue;
            }
            snapshot.manifest()
                    .types()
                    .stream()
                    .filter(old -> old.name().equals(type.name()))
                    .findFirst()
                    .ifPresentOrElse(old -> rollout.state(old, type, history.due(type)),
                            () -> rollout.lines.add(ONLY + "until a "
                                    + type.name() + " exists, or with kay.snapshot.discard-types=" + type.name()));
        }
        if (!rollout.additions.isEmpty()) {
            rollout.lines.add(ONLY + (rollout.migrates ? "" : "while the new fields are empty, or ")
                    + "with kay.snapshot.discard-fields=" + String.join(",", rollout.additions));
        }
        // Each migration counts as a loss, so that its start keeps a copy.
        if (rollout.migrates ? !messages.losses().lines().isEmpty() : !messages.losses().isEmpty()) {
            rollout.lines.add(ONLY + "without the values that this version drops");
        }
        return ofAllDomains(rollout.lines);
    }

    public static boolean isItsLine(String line) {
        return Stream.of(MEANWHILE, CAN, CANNOT).anyMatch(line::startsWith);
    }

    /** Keeps the failing calls, and the strictest verdict on undoing. */
    public static List<String> ofAllDomains(Set<String> lines) {
        List<String> calls = starting(MEANWHILE, lines).stream().filter(line -> !line.equals(NONE_FAILS)).toList();
        List<String> undoing = Stream.of(starting(CANNOT, lines), starting(ONLY, lines))
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElse(List.of(CAN));
        return Stream.concat(calls.isEmpty() ? Stream.of(NONE_FAILS) : calls.stream(), undoing.stream()).toList();
    }

    private static List<String> starting(String start, Set<String> lines) {
        return lines.stream().filter(line -> line.startsWith(start)).toList();
    }

    private void calls(RolloutCalls calls) {
        calls.failures().forEach(failure -> lines.add(MEANWHILE + failure));
        if (!calls.changed().isEmpty()) {
            lines.add(ONLY + "while no new or changed call waits in an inbox or timer, or with"
                    + " kay.snapshot.discard-messages=" + String.join(",", calls.changed()));
        }
        if (!calls.changedAnswers().isEmpty()) {
            lines.add(ONLY + "with a loss of the changed answers that request ids keep for "
                    + String.join(", ", calls.changedAnswers()));
        }
    }

    private void state(Manifest.Type old, RegisteredType<?> type, List<MigrationMethod> migrations) {
        String name = type.name();
        LayoutMigration forth = new LayoutMigration(name, old.layout(), type.definition().layout(),
                Backfills.of(type.definition().type()));
        if (!migrations.isEmpty()) {
            migrates = true;
            query(name, "may fail if it uses a field that only one version has, or whose type has changed", LATER);
            if (forth.drops() || !forth.refusal().isEmpty()
                    || !migrations.stream().allMatch(each -> onlyFillsNewFields(each, forth))) {
                migrations.forEach(
                        each -> lines.add(CANNOT + "nothing reverses the migration " + name + "." + each.name()));
                return;
            }
        }
        if (forth.isIdentity()) {
            return;
        }
        if (migrations.isEmpty()) {
            queries(type, forth);
        }
        // The old version knows none of the annotations of this one.
        LayoutMigration back =
                new LayoutMigration(name, type.definition().layout(), old.layout(), Backfills.of(Object.class));
        List<String> added = new ArrayList<>(forth.fields().added());
        added.removeIf(field -> field.startsWith("#"));
        if (remembersRequests(type.definition().layout().fields()) && !remembersRequests(old.layout().fields())) {
            added.add("requests");
        }
        added.addAll(migrations.stream().map(MigrationMethod::name).toList());
        added.forEach(field -> additions.add(name + "." + field));
        if (!back.refusal().isEmpty()) {
            lines.add(CANNOT + "the old version cannot read the changed types in " + name);
        }
        for (String change : forth.changes()) {
            if (change.contains(" is now called ")) {
                lines.add(CANNOT + "the old version does not know that " + name + "." + change);
            } else if (change.contains(" and is now ") || change.contains(" may now ")) {
                lines.add(ONLY + "while all values fit their old type: " + name + "." + change);
                query(name, "may fail on a value that only one version can have: " + change,
                        "store such values only after the rollout");
            }
        }
    }

    /** Whether dropping the new fields takes back all that a migration assigns. */
    private static boolean onlyFillsNewFields(MigrationMethod migration, LayoutMigration forth) {
        MigrationEffects effects = MigrationEffects.of(migration);
        List<String> kept = forth.sources().keySet().stream().map(Backfills::outermost).toList();
        return !migration.online() && !kept.containsAll(effects.changes())
                && effects.overwrites().stream().noneMatch(kept::contains);
    }

    /** A query takes no zero for the value of a field that an old pod lacks. */
    private void queries(RegisteredType<?> type, LayoutMigration forth) {
        FieldHints hints = new FieldHints(type.type());
        for (StateField field : type.definition().layout().fields()) {
            if (!forth.sources().containsKey(field.name()) && !field.name().contains("#")
                    && !FieldSchemas.isCollection(field) && !(FieldSchemas.of(field) instanceof Schema.Text)
                    && !hints.hasInitial(field.name())
                    && Stream.iterate(field.name(), path -> !path.isEmpty(), Backfills::parent)
                            .noneMatch(hints::isNullable)) {
                query(type.name(), "fails if it uses the new field " + field.name(),
                        "make it @Nullable, give it a @Backfill, or " + LATER);
            }
        }
    }

    private void query(String type, String failure, String remedy) {
        lines.add(MEANWHILE + "a query of " + type + " " + failure + ". Remedy: " + remedy);
    }

    private static boolean remembersRequests(List<StateField> fields) {
        return fields.stream().anyMatch(field -> field.name().equals(RequestTable.FIELD));
    }
}
