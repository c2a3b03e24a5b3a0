package io.kay.internal.storage.migration;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.SnapshotException;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.RowAccess;
import io.kay.internal.row.StateField;

/**
 * Maps each field of the new layout to its old field, in a row or in an element. A {@link FieldStep} converts a value,
 * and the {@link FlagMigration} says which values are present. One thread.
 */
final class FieldMigration {

    private final String where;
    private final String whole;
    private final Findings findings;
    private final List<FieldStep> steps = new ArrayList<>();
    private final List<FieldConstant> initial = new ArrayList<>();
    /** The new fields that nothing gives a value, with the paths of their {@link Inventions}. */
    private final Map<StateField, List<String>> invented = new LinkedHashMap<>();
    /** The old fields without a successor that hold values of the user, by their paths. */
    private final Map<String, StateField> dropped = new LinkedHashMap<>();
    private final FlagMigration flags;
    /** The stored values that become lists, by their paths. */
    private final Map<String, SingleElement> singles = new HashMap<>();

    /**
     * Pairs the fields.
     *
     * @param holder the list or map whose elements have the fields; null for those of a row
     */
    FieldMigration(@Nullable String holder, List<StateField> old, List<StateField> now, Findings findings) {
        this.where = holder == null ? "" : holder + ": ";
        this.whole = holder == null ? "" : Backfills.path(holder, Backfills.ELEMENT);
        this.findings = findings;
        Map<String, StateField> unpaired = new LinkedHashMap<>();
        values(old).forEach(field -> unpaired.put(field.name(), field));
        Set<String> kept = now.stream().map(StateField::name).collect(Collectors.toSet());
        List<StateField> unreplaced = new ArrayList<>(old);
        for (StateField field : now) {
            SingleElement.of(field, Backfills.path(whole, field.name()), unreplaced, now, findings.backfills())
                    .ifPresent(single -> {
                        singles.put(single.list.name(), single);
                        unreplaced.removeIf(single::replaces);
                        unpaired.values().removeIf(single::replaces);
                        unpaired.put(single.list.name(), single.list);
                    });
        }
        List<StateField> added = new ArrayList<>();
        for (StateField field : values(now)) {
            StateField before = before(field, unpaired, kept);
            if (before == null) {
                added.add(field);
            } else {
                unpaired.remove(before.name());
                pair(before, field);
            }
        }
        flags = new FlagMigration(whole,
                old.stream().filter(field -> !field.isFlag() || unreplaced.contains(field)).toList(), now, steps,
                findings);
        added.forEach(field -> add(field, old));
        unpaired.forEach((name, field) -> {
            findings.changes().add(where + name + " is dropped");
            if (holdsValues(field)) {
                dropped.put(FieldChanges.shown(Backfills.path(whole, name)), field);
            }
        });
        if (holder == null && findings.problems().isEmpty()) {
            flags.findUnsetRecords(added);
        }
    }

    /** Leaves out flags and rests, which go with their values. */
    private static List<StateField> values(List<StateField> fields) {
        Set<String> rests = fields.stream()
                .flatMap(field -> Stream.ofNullable(field.rest()))
                .map(StateField::name)
                .collect(Collectors.toSet());
        return fields.stream().filter(field -> !field.isFlag() && !rests.contains(field.name())).toList();
    }

    private void pair(StateField before, StateField field) {
        if (!before.name().equals(field.name())) {
            findings.changes().add(where + before.name() + " is now called " + field.name());
        }
        String name = where + (field.name().equals(StateField.PLAIN) ? "each element" : field.name());
        String path = Backfills.path(whole, field.name());
        SingleElement single = singles.get(before.name());
        if (single != null) {
            findings.changes()
                    .add(name + " was " + single.type() + " and is now "
                            + findings.backfills().showType(field, path));
        }
        steps.add(findings.about(path, () -> new FieldStep(name, path, before, field, findings)));
    }

    private void add(StateField field, List<StateField> old) {
        String name = where + field.name();
        if (field.isHidden()) {
            findings.changes().add(name + " is new");
            return;
        }
        String path = Backfills.path(whole, field.name());
        try {
            boolean absent = flags.startsAbsent(field);
            Object tree = absent ? null : findings.backfills().initial(path);
            if (holdsValues(field)) {
                findings.fields().add(path, tree != null);
            }
            initial.addAll(tree != null && FieldSchemas.isCollection(field)
                    ? List.of(InitialElements.of(field, findings.backfills().ofField(path), tree))
                    : FieldConstant.of(field, tree));
            List<String> unknown = Inventions.within(Backfills.path(whole, newValue(field, old)), findings.backfills());
            if (!unknown.isEmpty()) {
                invented.put(field, unknown);
            }
            findings.changes()
                    .add(name + " is new and starts as "
                            + (absent ? "absent" : findings.backfills().showInitial(path, false)));
        } catch (SnapshotException e) {
            findings.problems().add(name + " " + e.getMessage());
        }
    }

    /** The outermost record around a new field that is new as a whole, or else the field. */
    private String newValue(StateField field, List<StateField> old) {
        String path = field.name();
        while (path.contains(".") && !hasStoredParts(Backfills.parent(path), old)) {
            path = Backfills.parent(path);
        }
        return path;
    }

    private boolean hasStoredParts(String record, List<StateField> old) {
        return Stream.concat(old.stream(), steps.stream().map(step -> step.now))
                .anyMatch(field -> field.name().startsWith(record + "."));
    }

    /** Companions are never stored, and the engine answers for its own fields. */
    private static boolean holdsValues(StateField field) {
        return !field.isHidden() && field.kind() != FieldKind.EXTERNAL;
    }

    private static @Nullable StateField before(StateField field, Map<String, StateField> old, Set<String> kept) {
        StateField same = old.get(field.name());
        if (same != null) {
            return same;
        }
        for (String former : field.formerly()) {
            if (old.containsKey(former) && !kept.contains(former)) {
                return old.get(former);
            }
        }
        return null;
    }

    /** One for each field that is not new, other than flags and rests. */
    List<FieldStep> steps() {
        return steps;
    }

    /** Whether a stored field is part of a value that becomes a list. */
    boolean wraps(StateField stored) {
        return !singles.isEmpty() && singles.values().stream().anyMatch(single -> single.replaces(stored));
    }

    boolean drops() {
        return !dropped.isEmpty() || steps.stream().anyMatch(FieldStep::drops);
    }

    /**
     * Counts the values that a row or element loses. The first constant of an enum means as much as any other, and so
     * does a zero that could have been absent.
     *
     * @param contents of its growing values, by their old names; receives the lists that single values become
     */
    void countDropped(byte[] bytes, Map<String, MemorySegment> contents) {
        singles.forEach((path, single) -> contents.put(path, MemorySegment.ofArray(single.content(bytes,
                field -> Objects.requireNonNull(contents.get(field.name())).toArray(RowAccess.BYTE)))));
        dropped.forEach((path, field) -> {
            MemorySegment value = field.kind().hasTail() ? Objects.requireNonNull(contents.get(field.name()))
                    : MemorySegment.ofArray(bytes).asSlice(field.offset(), field.size());
            findings.fields()
                    .drop(path, !FieldBytes.isPresent(field, bytes) || (field.kind() != FieldKind.ENUM
                            && !flags.dropsFlagOf(field) && FieldBytes.isZero(field, value)));
        });
        flags.countDropped(bytes);
        for (FieldStep step : steps) {
            if (step.drops()) {
                step.countDropped(Objects.requireNonNull(contents.get(step.before.name())));
            }
        }
    }

    /** Converts a row or an element to one of a size. Companions are left out, and collections keep their elements. */
    FieldBytes convert(FieldBytes from, int size) {
        FieldBytes to = FieldBytes.blank(size);
        Set<String> settled = flags.convert(from, to);
        for (FieldStep step : steps) {
            if (step.now.kind() != FieldKind.EXTERNAL && FieldBytes.isPresent(step.before, from.bytes())
                    && !settled.contains(step.now.name())) {
                SingleElement single = singles.get(step.before.name());
                to.set(step.now,
                        step.convert(single == null ? from.get(step.before) : single.content(from.bytes(), from::get)));
                StateField rest = step.now.rest();
                if (rest != null) {
                    to.set(rest, from.get(Objects.requireNonNull(step.before.rest())));
                }
            }
        }
        for (FieldConstant constant : initial) {
            if (FieldBytes.isPresent(constant.field(), to.bytes()) && !settled.contains(constant.field().name())) {
                to.set(constant.field(), constant.value());
            }
        }
        invented.forEach((field, paths) -> {
            if (FieldBytes.isPresent(field, to.bytes()) && !settled.contains(field.name())) {
                findings.invented().addAll(paths);
            }
        });
        return to;
    }
}
