package io.kay.internal.storage.migration;

import java.lang.foreign.MemorySegment;
import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

import io.kay.SnapshotException;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.row.InstanceBytes;
import io.kay.internal.row.RowAccess;
import io.kay.internal.row.RowImage;
import io.kay.internal.row.StateField;
import io.kay.internal.row.StateLayout;
import io.kay.internal.row.form.ValueType;
import io.kay.internal.row.form.ValueTypes;

/**
 * Converts stored instances whose migrations take some fields as parameters. Such a field never refuses the start and is
 * no loss. If the class still has it, it keeps each value that can be converted, as a migration may only read it or
 * repair some of its values. Otherwise it starts as a new field does, and so does a value that a constructor of the
 * present type rejects. One thread.
 */
final class TakenFields {

    private final StateLayout old;
    private final StateLayout now;
    private final Comparison comparison;
    /** The fields whose stored values are in no converted row. */
    private final Set<String> unconverted = new HashSet<>();
    /** The taken fields whose type has a conversion. */
    private final Map<String, Probe> probes = new HashMap<>();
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
     * The conversion of one field alone.
     *
     * @param checked its present type; null if that runs no code which could reject a value
     */
    private record Probe(Conversion alone, Part to, @Nullable ValueType checked) {

        boolean rejects(@Nullable Object shown) {
            return checked != null && FormerValues.rejects(checked, shown);
        }
    }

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

        /** The value of a part that is one field of the class. */
        @Nullable
        Object value(InstanceBytes whole) {
            return read(whole).sequencedValues().getFirst();
        }

        /** A copy to compare with a later one. It leaves out the references to growing values, which may move. */
        List<ByteBuffer> bytes(InstanceBytes whole) {
            List<ByteBuffer> bytes = new ArrayList<>();
            layout.fields()
                    .stream()
                    .filter(field -> !field.hasTail())
                    .forEach(field -> bytes.add(ByteBuffer.wrap(whole.row(), field.offset(), field.size())));
            image(whole).contents().forEach(content -> bytes.add(ByteBuffer.wrap(content)));
            return bytes;
        }

        /** Whether all its bytes are zero. A record that rejects those reads as null. */
        boolean isBlank(InstanceBytes whole) {
            return bytes(whole).stream().allMatch(bytes -> bytes.equals(ByteBuffer.allocate(bytes.remaining())));
        }
    }

    /**
     * Plans the conversions.
     *
     * @param refilled the taken fields whose successors start empty in any case
     * @param replaced other fields, whose values a migration replaces before any has read them
     */
    TakenFields(RegisteredType<?> type, StateLayout old, Set<String> taken, Set<String> refilled, Set<String> replaced,
            Comparison comparison) {
        this.old = old;
        this.now = type.definition().layout();
        this.comparison = comparison;
        for (String name : taken) {
            FormerFields.successor(type.type(), name).ifPresent(field -> {
                Part to = Part.of(now, Set.of(field.getName()));
                Conversion alone = conversion(Set.of(name), to.layout);
                if (alone.layout.refusal().isEmpty() && !to.layout.fields().isEmpty()) {
                    probes.put(name, new Probe(alone, to, checked(field, type.type())));
                }
            });
            if (!probes.containsKey(name) || refilled.contains(name)) {
                unconverted.add(name);
            }
        }
        usual = without(Set.copyOf(unconverted));
        untaken = without(taken);
        // Loading such a field for its migration would construct a value that nobody needs, and that may throw.
        replaced.stream()
                .filter(name -> checked(FormerFields.successor(type.type(), name).orElseThrow(), type.type()) != null)
                .forEach(unconverted::add);
    }

    private static @Nullable ValueType checked(Field field, Class<?> actor) {
        ValueType type = ValueTypes.ofField(field, actor);
        return FormerValues.mayReject(type, new HashSet<>()) ? type : null;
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

    /** Converts an instance into a blank row. */
    MigratedInstance convert(InstanceBytes stored, InstanceStore to, int row) {
        Set<String> left = unconverted;
        try {
            convertWithout(left, stored, to, row);
        } catch (SnapshotException _) { // unless a taken field is the cause, the second try throws it again
            left = new HashSet<>(left);
            for (String name : probes.keySet()) {
                if (!left.contains(name) && converted(name, to.id(row), stored) == null) {
                    left.add(name);
                }
            }
            convertWithout(left, stored, to, row);
        }
        Map<String, Part> rejected = new HashMap<>();
        for (Map.Entry<String, Probe> each : probes.entrySet()) {
            Probe probe = each.getValue();
            if (probe.checked != null && !left.contains(each.getKey())) {
                InstanceBytes converted = InstanceConversion.instance(to, row);
                if (probe.rejects(probe.to.value(converted)) && !probe.to.isBlank(converted)) {
                    rejected.put(each.getKey(), probe.to);
                }
            }
        }
        if (!rejected.isEmpty()) {
            left = new HashSet<>(left);
            left.addAll(rejected.keySet());
            convertWithout(left, stored, to, row);
        }
        return new MigratedInstance(stored, to, row, left, rejected, without(left).layout.takeInvented());
    }

    private void convertWithout(Set<String> left, InstanceBytes stored, InstanceStore to, int row) {
        Conversion rest = without(left);
        var _ = rest.layout.takeInvented(); // an attempt that was given up may have left some
        rest.instances.convert(rest.from.cut(stored), to, row);
    }

    /** One taken field in the present layout; null if its value cannot be converted. */
    private @Nullable InstanceBytes converted(String name, long id, InstanceBytes stored) {
        Probe probe = Objects.requireNonNull(probes.get(name));
        try {
            RowImage image = probe.alone.layout.convert(id, probe.alone.from.image(stored));
            return new InstanceBytes(probe.to.layout, image.row(),
                    image.contents().stream().map(MemorySegment::ofArray).toList());
        } catch (SnapshotException _) {
            return null;
        }
    }

    /**
     * Whether a collection that has started empty lacks an element or key that kay could have kept for it. Where only
     * some elements have a conversion, it can merely compare the sizes.
     */
    boolean lacksElements(String name, MigratedInstance instance) {
        Probe probe = probes.get(name);
        if (probe == null) {
            return false;
        }
        Collection<?> before = elements(Part.of(old, Set.of(name)).value(instance.stored));
        Object made = probe.to.value(instance.current());
        // A single value that becomes a list had no elements. A record is shown as a map, but never becomes one.
        if (before.isEmpty() || (before instanceof Set && made instanceof List)) {
            return false;
        }
        Collection<?> after = elements(made);
        InstanceBytes converted = converted(name, instance.id(), instance.stored);
        Object kept = converted == null ? null : converted.read().sequencedValues().getFirst();
        return (kept == null || probe.rejects(kept)) ? after.size() < before.size()
                : !new HashSet<Object>(after).containsAll(elements(kept));
    }

    private static Collection<?> elements(@Nullable Object shown) {
        return shown instanceof Map<?, ?> map ? map.keySet() : shown instanceof List<?> list ? list : List.of();
    }
}
