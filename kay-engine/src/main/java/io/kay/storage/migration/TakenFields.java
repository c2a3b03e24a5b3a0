package io.kay.storage.migration;

import java.lang.foreign.MemorySegment;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

import io.kay.SnapshotException;
import io.kay.guard.ActorClasses;
import io.kay.route.RegisteredType;
import io.kay.state.InstanceBytes;
import io.kay.state.RowAccess;
import io.kay.state.RowImage;
import io.kay.state.StateField;
import io.kay.state.StateLayout;
import io.kay.store.InstanceStore;

/**
 * Converts stored instances whose migrations take some fields as parameters. Such a field never refuses the start and is
 * no loss. If the class still has it, it keeps each value that can be converted, as a migration may only read it or
 * repair some of its values. Otherwise it starts as a new field does. One thread.
 */
final class TakenFields {

    private final StateLayout old;
    private final StateLayout now;
    private final Comparison comparison;
    private final Set<String> taken;
    /** The taken fields that have no successor, or one whose type has no conversion. */
    private final Set<String> unconverted = new HashSet<>();
    /** For each other taken field, the conversion of it alone. */
    private final Map<String, Conversion> probes = new HashMap<>();
    /** By the fields that are left out. */
    private final Map<Set<String>, Conversion> conversions = new HashMap<>();
    private final Conversion usual;
    private final Conversion untaken;

    /** Compares a part of the stored layout with a part of the present one. */
    interface Comparison {
        LayoutMigration of(StateLayout stored, StateLayout present);
    }

    private record Conversion(Part from, LayoutMigration layout, InstanceConversion instances) {}

    /**
     * Some fields of a layout, at their offsets.
     *
     * @param tails the indexes of their growing values among those of the whole layout
     */
    record Part(StateLayout layout, List<Integer> tails) {

        static Part of(StateLayout whole, Collection<String> names) {
            List<StateField> all = whole.fields().stream().filter(StateField::hasTail).toList();
            return new Part(
                    new StateLayout(whole.fields().stream().filter(field -> names.contains(outermost(field))).toList(),
                            whole.stride(), whole.columnar()),
                    IntStream.range(0, all.size()).filter(i -> names.contains(outermost(all.get(i)))).boxed().toList());
        }

        InstanceBytes cut(InstanceBytes whole) {
            List<MemorySegment> values = new ArrayList<>(tails.size());
            tails.forEach(index -> values.add(whole.values().get(index)));
            return new InstanceBytes(layout, whole.row(), values);
        }

        RowImage image(InstanceBytes whole) {
            return RowImage.of(layout, whole.row(),
                    cut(whole).values().stream().map(value -> value.toArray(RowAccess.BYTE)).toList());
        }

        SequencedMap<String, Object> read(InstanceBytes whole) {
            return cut(whole).read();
        }
    }

    /** @param refilled the taken fields whose successors start empty in any case */
    TakenFields(RegisteredType<?> type, StateLayout old, Set<String> taken, Set<String> refilled,
            Comparison comparison) {
        this.old = old;
        this.now = type.definition().layout();
        this.comparison = comparison;
        this.taken = taken;
        for (String name : taken) {
            Conversion alone = successor(type.type(), name)
                    .map(field -> conversion(Set.of(name), Part.of(now, Set.of(field.getName())).layout))
                    .orElse(null);
            if (alone == null || refilled.contains(name) || !alone.layout.refusal().isEmpty()) {
                unconverted.add(name);
            } else {
                probes.put(name, alone);
            }
        }
        usual = without(unconverted);
        untaken = without(taken);
    }

    /** The field of the class that has or had a name. */
    static Optional<Field> successor(Class<?> actor, String name) {
        return ActorClasses.fields(actor)
                .stream()
                .filter(field -> FormerValues.names(field).anyMatch(name::equals))
                .min(Comparator.comparing(field -> !field.getName().equals(name)));
    }

    /** The name of the class's field that holds a stored value. */
    private static String outermost(StateField field) {
        int dot = field.name().indexOf('.');
        return dot < 0 ? field.name() : field.name().substring(0, dot);
    }

    static Set<String> names(StateLayout layout) {
        return layout.fields()
                .stream()
                .map(TakenFields::outermost)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private Conversion conversion(Set<String> names, StateLayout to) {
        Part from = Part.of(old, names);
        LayoutMigration layout = comparison.of(from.layout, to);
        return new Conversion(from, layout, new InstanceConversion(layout, from.layout, to));
    }

    private Conversion without(Set<String> left) {
        return conversions.computeIfAbsent(left, _ -> {
            Set<String> names = names(old);
            names.removeAll(left);
            return conversion(names, now);
        });
    }

    /** How instances change before their migrations run. */
    LayoutMigration layout() {
        return usual.layout;
    }

    /** The conversion of whole instances, if no field is taken. */
    InstanceConversion instances() {
        return usual.instances;
    }

    /** What {@link #countDropped} has found. */
    FieldChanges losses() {
        return untaken.layout.fields();
    }

    void countDropped(InstanceStore from) {
        for (int row = 0; untaken.layout.drops() && row < from.count(); row++) {
            untaken.layout.countDropped(untaken.from.cut(InstanceConversion.instance(from, row)));
        }
    }

    /** Converts an instance into a blank row, and returns the taken fields whose values are not in that row. */
    Set<String> convert(InstanceBytes stored, InstanceStore to, int row) {
        try {
            usual.instances.convert(usual.from.cut(stored), to, row);
            return unconverted;
        } catch (SnapshotException _) { // unless a taken field is the cause, the second try throws it again
            Set<String> left = new HashSet<>(taken);
            left.removeIf(name -> fits(probes.get(name), to.id(row), stored));
            Conversion rest = without(left);
            rest.instances.convert(rest.from.cut(stored), to, row);
            return left;
        }
    }

    private static boolean fits(@Nullable Conversion probe, long id, InstanceBytes stored) {
        if (probe == null) {
            return false;
        }
        try {
            var _ = probe.layout.convert(id, probe.from.image(stored));
            return true;
        } catch (SnapshotException _) {
            return false;
        }
    }
}
