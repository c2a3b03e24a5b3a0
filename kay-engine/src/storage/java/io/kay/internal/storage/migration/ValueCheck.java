package io.kay.internal.storage.migration;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.SnapshotException;
import io.kay.internal.guard.Text;
import io.kay.internal.guard.UserCode;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.message.schema.DeepValues;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.InstanceBytes;
import io.kay.internal.row.ListWords;
import io.kay.internal.row.SlottedPage;
import io.kay.internal.row.StateField;
import io.kay.internal.row.StateLayout;
import io.kay.internal.row.ValueCodec;
import io.kay.internal.row.ValuePieces;
import io.kay.internal.row.form.ValueType;
import io.kay.internal.storage.file.SnapshotReader;

/**
 * Finds stored values that fit the layout, but that the present classes cannot take. It reads the instances after their
 * migrations, and only the fields whose {@link ValueDemands} have changed since the snapshot. One thread.
 */
public final class ValueCheck {

    private static final Finding EQUAL_ELEMENTS =
            new Finding("has elements or keys that are now equal", "Keep the former equals");
    private static final Finding LARGE_KEY = new Finding("has a key that does not fit Integer", "Keep Long as the key");

    private final Set<String> lines;
    private final Migrations migrations;
    private final Losses losses;
    private final List<String> refusals = new ArrayList<>();

    private record Finding(String what, String wayOut) {}

    public ValueCheck(SnapshotReader snapshot, Migrations migrations, Losses losses) {
        this.migrations = migrations;
        this.losses = losses;
        this.lines = StoredBackfills.read(snapshot);
    }

    /**
     * Checks the instances of a type.
     *
     * @param old the layout in the snapshot
     * @param stores the instances in the present layout
     */
    public void check(RegisteredType<?> type, StateLayout old, List<InstanceStore> stores) {
        for (ValueDemands field : ValueDemands.of(type)) {
            if ((field.runsCode() || field.hasIntegerKeys) && !lines.contains(field.line(type))) {
                checkAll(type, old, field, stores);
            }
        }
    }

    /** Makes one obstacle of all that was found. */
    public void noteRefusals() {
        if (!refusals.isEmpty()) {
            losses.obstacles()
                    .add(new SnapshotException("This version cannot read some stored values. The start is refused, and"
                            + " nothing was changed.\n" + String.join("\n", refusals)));
        }
    }

    private void checkAll(RegisteredType<?> type, StateLayout old, ValueDemands field, List<InstanceStore> stores) {
        for (InstanceStore store : stores) {
            for (int row = 0; row < store.count(); row++) {
                Finding found = field.isCollection() ? ofCollection(field, store, row) : ofField(field, store, row);
                if (found != null) {
                    note(type, old, field, store.id(row), found);
                    return;
                }
            }
        }
    }

    private void note(RegisteredType<?> type, StateLayout old, ValueDemands field, long id, Finding found) {
        String sketch = sketch(type, old, field.name);
        String text = type.name() + "." + field.name + " " + found.what + ", first in the instance " + new Id<>(id)
                + ". " + found.wayOut + (sketch.isEmpty() ? ", or change such values before the upgrade"
                        : ", or set the new value in a method of " + type.name() + ":" + sketch);
        // Fir and its predecessors wrote no stamps, so these very classes may have run with the value.
        boolean mayBeKnown = lines.stream().noneMatch(line -> line.startsWith(field.subject(type))) && FieldSchemas
                .describe(old.fields(), field.name)
                .equals(FieldSchemas.describe(field.fields, field.name));
        String name = type.name() + "." + field.name;
        if (!mayBeKnown) {
            refusals.add(text);
        } else if (!migrations.settings().givesUp(name)) {
            refusals.add(text + "\n  If these classes have stored it, and the calls that use it may go on failing,"
                    + " add " + name + " to kay.snapshot.discard-fields for one start. That keeps the values");
        }
    }

    private String sketch(RegisteredType<?> type, StateLayout old, String name) {
        List<String> stored = FormerFields.successor(type.type(), name)
                .stream()
                .flatMap(FormerFields::names)
                .filter(TakenFields.names(old)::contains)
                .limit(1)
                .toList();
        return MigrationSketch.of(old.fields(), stored, Backfills.of(type.type()), migrations.past(type));
    }

    private static @Nullable Finding ofField(ValueDemands field, InstanceStore store, int row) {
        MemorySegment chunk = store.chunk(row);
        FieldBytes bytes = new FieldBytes(store.layout().copy(chunk, store.offset(row)), new HashMap<>());
        for (StateField part : field.fields) {
            if (part.hasTail()) {
                bytes.set(part, store.tails().content(chunk, store.offset(row), part));
            }
        }
        // A record that was never set is no value, and reads as null if its constructor rejects the zeros.
        return field.type instanceof ValueType.Composite
                && field.fields.stream().allMatch(part -> isUnset(part, bytes)) ? null
                        : ofValue(field, field.fields, bytes);
    }

    private static boolean isUnset(StateField part, FieldBytes bytes) {
        return part.kind() == FieldKind.DECIMAL ? Scalars.read(part, bytes.get(part)).equals("0")
                : part.isPacked() ? bytes.get(part).length == 0 : bytes.isZero(part);
    }

    private static @Nullable Finding ofCollection(ValueDemands field, InstanceStore store, int row) {
        StateField stored = field.fields.getFirst();
        MemorySegment chunk = store.chunk(row);
        ValuePieces pieces = new ValuePieces(stored,
                stored.hasTail() ? InstanceBytes.value(chunk, store.offset(row), stored, store.tails())
                        : MemorySegment.ofArray(ListWords.content(
                                MemorySegment.ofArray(store.layout().copy(chunk, store.offset(row))), stored)));
        List<StateField> parts = FieldSchemas.parts(stored);
        while (pieces.hasNext()) {
            for (SlottedPage.Entry entry : StoredElements.entries(stored, pieces.next())) {
                Finding found = field.hasIntegerKeys && !isInteger(ValueCodec.LONG.decode(entry.key())) ? LARGE_KEY
                        : field.runsCode() ? ofValue(field, parts, FieldBytes.ofElement(stored, entry.value())) : null;
                if (found != null) {
                    return found;
                }
            }
        }
        return field.isSet && !ElementMigration.duplicates(stored, field.type, pieces).isEmpty() ? EQUAL_ELEMENTS
                : null;
    }

    private static boolean isInteger(long key) {
        return key == (int) key;
    }

    private static @Nullable Finding ofValue(ValueDemands field, List<StateField> parts, FieldBytes bytes) {
        return DeepValues.call(() -> {
            Object all = StoredTrees.of(parts, bytes);
            Object tree = field.isCollection() ? all : ValueTrees.part(all, field.name);
            Throwable thrown = UserCode.attempt(() -> ValueTrees.create(field.type, tree));
            if (thrown instanceof VirtualMachineError exhausted) {
                throw exhausted;
            }
            return thrown != null ? rejected(thrown) : hasEqualElements(field.type, tree) ? EQUAL_ELEMENTS : null;
        });
    }

    /** The exception is only named, as its message may quote the value. */
    private static Finding rejected(Throwable thrown) {
        Optional<StackTraceElement> place = Stream.of(Text.stackTrace(thrown))
                .filter(frame -> !frame.getClassName().matches("(java|jdk|sun)\\..*"))
                .findFirst();
        return new Finding(
                "has a value that its class rejects with " + thrown.getClass().getName()
                        + place.map(frame -> " at " + frame).orElse(""),
                "Let the constructor or converter accept it, give a new component a @Backfill");
    }

    /** Whether a set or map inside a value would lose an element when it is read. */
    private static boolean hasEqualElements(ValueType type, @Nullable Object tree) {
        List<?> elements = ValueTrees.elements(tree);
        return tree != null && switch (type.present()) {
            case ValueType.Converted converted -> hasEqualElements(converted.stored(), tree);
            case ValueType.Sequence all -> (all.isSet() && hasDuplicates(all.element(), elements))
                    || elements.stream().anyMatch(each -> hasEqualElements(all.element(), each));
            case ValueType.Mapping map ->
                hasDuplicates(map.key(), elements.stream().map(entry -> ((List<?>) entry).getFirst()).toList())
                        || elements.stream().anyMatch(it -> hasEqualElements(map.value(), ((List<?>) it).getLast()));
            case ValueType.Composite whole -> whole.components()
                    .stream()
                    .anyMatch(part -> hasEqualElements(part.type(), ValueTrees.part(tree, part.name())));
            default -> false;
        };
    }

    private static boolean hasDuplicates(ValueType type, List<?> trees) {
        return !Duplicates.among(trees.size(), type, trees::get).isEmpty();
    }
}
