package io.kay.internal.storage.migration;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.kay.SnapshotException;
import io.kay.dispatch.Dependencies;
import io.kay.internal.dispatch.plain.MigrationMethod;
import io.kay.internal.dispatch.plain.OpenTransaction;
import io.kay.internal.guard.UserCode;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.memory.ChunkStorage;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.row.InstanceBytes;
import io.kay.internal.row.RowAccess;
import io.kay.internal.row.StateBefore;
import io.kay.internal.row.StateField;
import io.kay.internal.row.StateLayout;
import io.kay.internal.transaction.rule.UniqueRule;

/**
 * Brings the stored instances of one actor type up to date: it converts each, and then runs the migrations that are due.
 * All that happens in memory, so a failure changes nothing. One thread.
 */
public final class TypeMigration {

    private static final int SCRATCH_CHUNK_BYTES = 1 << 20;

    private final RegisteredType<?> type;
    private final StateLayout old;
    private final StateLayout now;
    private final List<MigrationStep> steps = new ArrayList<>();
    private final TakenFields fields;
    private final Reruns reruns;
    private final @Nullable Dependencies beans;
    private final TimeSource time;
    /** The paths of the {@link Inventions} that the migrations have left in some instance. */
    private final Set<String> invented = new LinkedHashSet<>();
    /** By name, the fields of the class that are needed for each instance. */
    private final Map<String, Field> assignable = new HashMap<>();
    private @Nullable MigrationReport report;

    /**
     * Plans the conversion.
     *
     * @param due the migrations that run during this start; mostly none
     * @param reruns says which instances they leave out
     */
    TypeMigration(RegisteredType<?> type, StateLayout old, TakenFields.Comparison comparison, List<MigrationMethod> due,
            Reruns reruns, @Nullable Dependencies beans, TimeSource time) {
        this.reruns = reruns;
        this.type = type;
        this.old = old;
        this.now = type.definition().layout();
        this.beans = due.stream().anyMatch(MigrationMethod::needsConstructor) ? beans : null;
        this.time = time;
        due.forEach(method -> steps.add(new MigrationStep(type, method, old, steps)));
        MigrationStep.requireResultsUsed(type, steps);
        // An instance that a migration leaves out needs the values that the migration would replace.
        Set<String> replaced = reruns.skipsInstances() ? Set.of()
                : MigrationStep.overwritten(type.type(), old, steps).collect(Collectors.toSet());
        fields = new TakenFields(type, old, steps.stream().flatMap(MigrationStep::taken).collect(Collectors.toSet()),
                steps.stream().flatMap(MigrationStep::refilled).collect(Collectors.toSet()), replaced, comparison);
    }

    /** How instances change before their migrations run. */
    public LayoutMigration layout() {
        return fields.layout();
    }

    /** The new fields, and the values that neither a field nor a migration has taken. */
    public FieldChanges losses() {
        return fields.losses();
    }

    /** Adds what a store with the stored layout loses to the {@link #losses}. */
    public void countDropped(InstanceStore stored) {
        fields.countDropped(stored);
    }

    public List<MigrationMethod> methods() {
        return steps.stream().map(step -> step.method).toList();
    }

    /** Whether the stored rows can be used as they are. */
    public boolean isIdentity() {
        return steps.isEmpty() && layout().isIdentity();
    }

    /** The paths of the values that the conversion has invented, and that no migration has replaced. */
    Set<String> invented() {
        if (steps.isEmpty()) {
            invented.addAll(layout().takeInvented());
        }
        return invented;
    }

    /** Some instances before and after. These lines have values, so they are not for the log. */
    public List<String> examples() {
        return report == null ? List.of() : report.examples();
    }

    private MigrationReport report() {
        if (report == null) {
            report = new MigrationReport(type, old, steps);
        }
        return report;
    }

    /**
     * Fills the empty stores of all partitions from those with the stored layout.
     *
     * @param unborn the ids of rows whose birth has failed, which no migration sees
     */
    public void convert(List<InstanceStore> stored, List<InstanceStore> empty, Set<Long> unborn) {
        try (Arena memory = Arena.ofConfined()) {
            long instances = stored.stream().mapToLong(InstanceStore::count).sum();
            List<MigratedUniques> uniques = UniqueRule.of(type.definition())
                    .stream()
                    .filter(rule -> steps.stream().anyMatch(step -> step.method.mayChange(rule.members())))
                    .map(rule -> new MigratedUniques(rule, instances, memory))
                    .toList();
            for (int i = 0; i < stored.size(); i++) {
                InstanceStore from = stored.get(i);
                InstanceStore to = empty.get(i);
                if (steps.isEmpty()) {
                    to.takeOver(from, row -> fields.instances().convert(from, to, row));
                    continue;
                }
                MigrationCalls calls = new MigrationCalls(type.definition(), beans, to, time);
                OpenTransaction.forbidding(MigrationCalls.ALONE, () -> to.takeOver(from, row -> {
                    MigratedInstance instance = fields.convert(InstanceConversion.instance(from, row), to, row);
                    if (!unborn.contains(to.id(row))) {
                        uniques.forEach(values -> values.beforeMigration(to, row));
                        run(calls, instance);
                        uniques.forEach(values -> requireUnique(values, to, row));
                        report().offer(from, to, row);
                    }
                }));
            }
        }
    }

    private void run(MigrationCalls calls, MigratedInstance instance) {
        Map<String, List<ByteBuffer>> doubtful = new LinkedHashMap<>();
        for (String path : instance.invented) {
            if (!invented.contains(path) && !isAlwaysAssigned(Backfills.outermost(path), instance.id())) {
                doubtful.put(path, bytes(path, instance));
            }
        }
        for (MigrationStep step : steps) {
            if (!reruns.runs(step.method.number(), instance.id())) {
                continue;
            }
            Throwable thrown = UserCode.attempt(() -> step.run(calls, fields, instance));
            if (thrown instanceof OutOfMemoryError full) { // the start explains which limit to raise
                throw full;
            } else if (thrown instanceof MigratedInstance.Refusal) {
                throw refusal(instance, String.valueOf(thrown.getMessage()));
            } else if (thrown != null) {
                SnapshotException failure = report().failure(step.method, instance.stored, calls, instance.row, thrown);
                throw new SnapshotException(failure.getMessage() + step.emptyCollections(instance), failure.getCause());
            }
        }
        for (String name : instance.unrepaired()) {
            Field field = FormerFields.successor(type.type(), name).orElseThrow();
            if (steps.stream().noneMatch(step -> step.replaces(field))) {
                throw refusal(instance, "the present type of " + field.getName() + " rejects the stored value, and no"
                        + " migration has set another. Let the one that takes it assign this." + field.getName()
                        + " in each instance");
            }
        }
        // Where the code of the migrations does not prove that they assign a field, its bytes must show it.
        doubtful.forEach((path, before) -> {
            if (before.equals(bytes(path, instance))) {
                invented.add(path);
            }
        });
    }

    private boolean isAlwaysAssigned(String name, long id) {
        Field field = assignable.computeIfAbsent(name, _ -> FormerFields.successor(type.type(), name).orElseThrow());
        return steps.stream().anyMatch(step -> reruns.runs(step.method.number(), id) && step.replaces(field));
    }

    private List<ByteBuffer> bytes(String path, MigratedInstance instance) {
        return TakenFields.Part.of(now, Set.of(Backfills.outermost(path))).bytes(instance.current());
    }

    private SnapshotException refusal(MigratedInstance instance, String reason) {
        return new SnapshotException(
                report().name(instance.id()) + ": " + reason + ". The start is refused, and nothing was changed");
    }

    private void requireUnique(MigratedUniques values, InstanceStore store, int row) {
        long other = values.add(store, row);
        if (other != 0) {
            throw new SnapshotException(values.rule.label() + " is unique, but " + report().name(store.id(row))
                    + " and "
                    + report().name(other) + " have the same value after " + steps.getLast().method
                    + ". The start is refused, and nothing was changed. Correct the method, or one of the instances");
        }
    }

    // An open panic or transaction has a second state of its instance, which may yet replace the one in the row.

    /** As {@link InstanceConversion#rollback}. */
    public InstanceConversion.Rollback rollback(InstanceStore from, int row, StateBefore.Image before,
            LongFunction<MemorySegment> memory) {
        if (steps.isEmpty()) {
            return fields.instances().rollback(from, row, before, memory);
        }
        InstanceConversion.Rollback state =
                migrateAside(from.id(row), InstanceConversion.instance(from, row).earlier(before, memory));
        // The start goes on to convert the engine's values in the row, which an unchanged copy must not overwrite.
        List<String> tails = old.fields().stream().filter(StateField::hasTail).map(StateField::name).toList();
        state.values()
                .keySet()
                .removeIf(field -> field.isOfEngine()
                        && !(tails.contains(field.name()) && before.hasChanged(tails.indexOf(field.name()))));
        return state;
    }

    /** As {@link InstanceConversion#ofChange}. */
    public StateBefore.Image ofChange(InstanceStore from, int row, StateBefore.Image state) {
        return steps.isEmpty() ? fields.instances().ofChange(from, row, state)
                : image(rollback(from, row, state, bytes -> MemorySegment.ofArray(new byte[Math.toIntExact(bytes)])));
    }

    /** As {@link InstanceConversion#ofBirth}. */
    public StateBefore.Image ofBirth(long id, StateBefore.Image state) {
        if (steps.isEmpty()) {
            return fields.instances().ofBirth(id, old, state);
        }
        return image(migrateAside(id, new InstanceBytes(old, state.row(), state.contents()
                .stream()
                .map(value -> MemorySegment.ofArray(value == null ? new byte[0] : value.saved()))
                .toList())));
    }

    private InstanceConversion.Rollback migrateAside(long id, InstanceBytes stored) {
        try (ChunkStorage memory = new ChunkStorage(SCRATCH_CHUNK_BYTES)) {
            InstanceStore store = new InstanceStore(memory, now,
                    Integer.numberOfTrailingZeros(type.mailboxes().size()), type.reservations());
            int row = store.spawn(id);
            MigrationCalls calls = new MigrationCalls(type.definition(), beans, store, time);
            OpenTransaction.forbidding(MigrationCalls.ALONE,
                    () -> run(calls, fields.convert(stored, store, row)));
            byte[] bytes = now.copy(store.chunk(row), store.offset(row));
            Map<StateField, MemorySegment> values = new HashMap<>();
            for (StateField field : now.growing()) {
                Arrays.fill(bytes, field.offset(), field.offset() + field.size(), (byte) 0); // it refers to this store
                if (field.hasTail()) {
                    values.put(field,
                            MemorySegment.ofArray(store.tails().content(store.chunk(row), store.offset(row), field)));
                }
            }
            return new InstanceConversion.Rollback(bytes, values);
        }
    }

    private StateBefore.Image image(InstanceConversion.Rollback state) {
        List<StateBefore.@Nullable Content> contents = new ArrayList<>();
        for (StateField field : now.fields()) {
            if (field.hasTail()) {
                MemorySegment value = state.values().get(field);
                contents.add(value == null ? null : StateBefore.Content.whole(value.toArray(RowAccess.BYTE)));
            }
        }
        return StateBefore.Image.of(now, state.row(), contents);
    }
}
