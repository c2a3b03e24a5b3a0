package io.kay.internal.storage.migration;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.SnapshotException;
import io.kay.internal.row.StateField;

/**
 * Decides which values of a converted row or element are present. One thread.
 *
 * <pre>
 * stored          now may be absent                   now cannot be absent
 * nothing         present if it has an initial value  zero, or its initial value
 * a value         present                             the value
 * absent          absent                              its &#64;Backfill, or the start is refused
 * </pre>
 *
 * <p>One stored value counts as none: a record that was never set, and whose constructor rejects its zeros. A field
 * reads that as null as long as all its bytes stay zero.
 */
final class FlagMigration {

    private final String whole;
    private final List<StateField> old;
    private final List<StateField> now;
    private final List<FieldStep> steps;
    private final Findings findings;
    /** The outer ones come first. */
    private final List<Flag> flags = new ArrayList<>();
    private final List<Required> required = new ArrayList<>();
    private final List<Unset> unset = new ArrayList<>();
    /** The old flags of the values that are dropped whole. */
    private final List<StateField> dropped = new ArrayList<>();

    /** A current flag. It is set if there is a stored or an initial value, and all its old flags are set. */
    private record Flag(StateField field, boolean hasValue, List<StateField> sources) {}

    /** A value that has lost its flag, the names of its fields, and what they get if it is absent. */
    private record Required(StateField flag, String subject, Set<String> fields, List<FieldConstant> replacement) {}

    /** The fields of a record that stay blank if all its stored fields are. */
    private record Unset(List<StateField> stored, Set<String> fields) {}

    /** @param whole the path of the row or element for {@link Backfills} */
    FlagMigration(String whole, List<StateField> old, List<StateField> now, List<FieldStep> steps, Findings findings) {
        this.whole = whole;
        this.old = old;
        this.now = now;
        this.steps = steps;
        this.findings = findings;
        Map<String, List<StateField>> sources = new LinkedHashMap<>();
        for (StateField flag : outerFirst(old)) {
            Set<String> successors = successors(flag);
            successors.forEach(subject -> sources.computeIfAbsent(subject, _ -> new ArrayList<>()).add(flag));
            if (successors.isEmpty()) {
                dropped.add(flag);
            }
        }
        for (StateField flag : outerFirst(now)) {
            List<StateField> stored = sources.remove(flag.subject());
            flags.add(stored == null ? new Flag(flag, hasValue(flag), List.of()) : new Flag(flag, true, stored));
        }
        sources.forEach((subject, stored) -> stored.forEach(flag -> require(flag, subject)));
    }

    private static List<StateField> outerFirst(List<StateField> fields) {
        return fields.reversed().stream().filter(StateField::isFlag).toList();
    }

    private static boolean isWithin(StateField field, String subject) {
        return subject.equals(StateField.PLAIN) || (field.name() + ".").startsWith(subject + ".");
    }

    /** What the value of an old flag is called now. {@code @Formerly} may have moved its parts to several places. */
    private Set<String> successors(StateField flag) {
        String subject = flag.subject();
        boolean keepsFlag = now.stream().anyMatch(field -> field.name().equals(flag.name()));
        Set<String> successors = new LinkedHashSet<>();
        for (FieldStep step : steps) {
            if (flag.covers(step.before)) {
                successors.add(keepsFlag && isWithin(step.now, subject) ? subject : successor(subject, step));
            }
        }
        if (isRecord(old, subject) && isRecord(now, subject)) {
            successors.add(subject);
        }
        return successors;
    }

    /** Goes up as many levels from the current field as the subject was above the stored one. */
    private String successor(String subject, FieldStep step) {
        String successor = step.now.name();
        for (String at = step.before.name(); !at.isEmpty() && !at.equals(subject); at = Backfills.parent(at)) {
            successor = successor.contains(".") ? Backfills.parent(successor)
                    : subject.equals(StateField.PLAIN) ? subject : successor;
        }
        return successor;
    }

    private static boolean isRecord(List<StateField> fields, String subject) {
        return fields.stream().anyMatch(field -> isWithin(field, subject))
                && fields.stream().noneMatch(field -> field.name().equals(subject));
    }

    /** Whether a value that gains a flag is present. */
    private boolean hasValue(StateField flag) {
        String subject = flag.subject();
        if (subject.equals(StateField.PLAIN) || steps.stream().anyMatch(step -> flag.covers(step.now))
                || (isRecord(old, subject) && isRecord(now, subject))) {
            findings.absence(FieldChanges.subject(path(subject)), true);
            return true;
        }
        try {
            return findings.backfills().initial(path(subject)) != null;
        } catch (SnapshotException _) {
            return true; // The new field then reports the annotation that does not fit.
        }
    }

    private void require(StateField flag, String subject) {
        String name = FieldChanges.subject(path(subject));
        findings.absence(name, false);
        List<FieldConstant> replacement = new ArrayList<>();
        try {
            if (findings.backfills().replacement(path(subject)) != null) {
                within(subject).forEach(field -> replacement.addAll(FieldConstant.of(field,
                        findings.backfills().replacement(path(field.isFlag() ? field.subject() : field.name())))));
            }
        } catch (SnapshotException e) {
            findings.problems().add(name + " " + e.getMessage());
        }
        required.add(new Required(flag, subject, names(subject), replacement));
    }

    /** Finds the records of a row that must stay blank although they gain a flag, an initial value or a type. */
    void findUnsetRecords(List<StateField> added) {
        Map<String, @Nullable Object> given = new HashMap<>();
        added.stream()
                .filter(field -> !field.isHidden() && !startsAbsent(field))
                .forEach(field -> given.put(field.name(), findings.backfills().initial(field.name())));
        Set<String> gaining = new HashSet<>(given.keySet());
        gaining.removeIf(name -> given.get(name) == null);
        for (Flag flag : flags) {
            if (flag.hasValue && flag.sources.isEmpty()) {
                gaining.add(flag.field.subject());
            } else {
                given.put(flag.field.subject(), null);
            }
        }
        for (Required value : required) {
            gaining.add(value.subject);
            given.put(value.subject, findings.backfills().replacement(value.subject));
        }
        steps.stream().filter(FieldStep::changesBlank).forEach(step -> gaining.add(step.now.name()));
        gaining.stream().map(Backfills::outermost).distinct().forEach(record -> {
            Set<String> former = steps.stream()
                    .filter(step -> isWithin(step.now, record))
                    .map(step -> Backfills.outermost(step.before.name()))
                    .collect(Collectors.toSet());
            if (isRecord(now, record) && required.stream().noneMatch(value -> value.subject.equals(record))
                    && findings.backfills().rejectsUnset(record, given)) {
                unset.add(new Unset(
                        old.stream().filter(field -> former.contains(Backfills.outermost(field.name()))).toList(),
                        names(record)));
            }
        });
    }

    private Stream<StateField> within(String subject) {
        return now.stream().filter(field -> isWithin(field, subject));
    }

    private Set<String> names(String subject) {
        return within(subject).map(StateField::name).collect(Collectors.toSet());
    }

    private String path(String name) {
        return Backfills.path(whole, name);
    }

    /** Whether a new field is absent in all that is stored. */
    boolean startsAbsent(StateField field) {
        return flags.stream().anyMatch(flag -> !flag.hasValue && flag.field.covers(field));
    }

    boolean dropsFlagOf(StateField stored) {
        return stored.mayBeAbsent() && dropped.stream().anyMatch(flag -> flag.offset() == stored.presentAt());
    }

    /** Counts the dropped objects that no field counts, because all their fields are absent. */
    void countDropped(byte[] stored) {
        for (StateField flag : dropped) {
            if (stored[flag.offset()] != 0 && old.stream()
                    .filter(field -> field.presentAt() == flag.offset())
                    .allMatch(field -> field.isFlag() && stored[field.offset()] == 0)) {
                findings.fields().drop(FieldChanges.shown(path(flag.subject())), false);
            }
        }
    }

    /**
     * Sets the flags, and replaces what can no longer be absent. Returns the names of the fields that need nothing
     * more.
     */
    Set<String> convert(FieldBytes from, FieldBytes to) {
        if (flags.isEmpty() && required.isEmpty() && unset.isEmpty()) {
            return Set.of();
        }
        Set<String> settled = new HashSet<>();
        for (Unset record : unset) {
            if (record.stored.stream().allMatch(from::isZero)) {
                settled.addAll(record.fields);
            }
        }
        for (Flag flag : flags) {
            if (flag.hasValue && FieldBytes.isPresent(flag.field, to.bytes()) && !settled.contains(flag.field.name())
                    && flag.sources.stream().noneMatch(from::isZero)) {
                to.bytes()[flag.field.offset()] = 1;
            }
        }
        for (Required value : required) {
            if (from.isZero(value.flag) && !settled.containsAll(value.fields) && isWanted(value, to)) {
                if (value.replacement.isEmpty()) {
                    findings.misfit(path(value.subject));
                    throw findings.backfills().stillAbsent(path(value.subject));
                }
                value.replacement.forEach(constant -> to.set(constant.field(), constant.value()));
                settled.addAll(value.fields);
            }
        }
        return Collections.unmodifiableSet(settled);
    }

    /** Whether all values around one are present. */
    private boolean isWanted(Required value, FieldBytes to) {
        return flags.stream()
                .map(Flag::field)
                .filter(flag -> flag.subject().equals(StateField.PLAIN)
                        || value.subject.startsWith(flag.subject() + "."))
                .noneMatch(to::isZero);
    }
}
