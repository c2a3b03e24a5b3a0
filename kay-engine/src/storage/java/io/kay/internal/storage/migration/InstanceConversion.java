package io.kay.internal.storage.migration;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;

import org.jspecify.annotations.Nullable;

import io.kay.internal.memory.InstanceStore;
import io.kay.internal.row.Elements;
import io.kay.internal.row.InstanceBytes;
import io.kay.internal.row.RowImage;
import io.kay.internal.row.StateBefore;
import io.kay.internal.row.StateField;
import io.kay.internal.row.StateLayout;
import io.kay.internal.row.ValuePieces;

/**
 * Converts instances of any size to another layout. A {@link LayoutMigration} works on the heap, so it gets a large
 * value in {@linkplain ValuePieces pieces}. One thread.
 */
public final class InstanceConversion {

    /** The source of a field that is new or the rest of a form, or whose stored value lies in the row. */
    private static final int NO_TAIL = -1;

    private final LayoutMigration migration;
    private final StateLayout now;
    private final List<StateField> oldTails;
    private final List<StateField> newTails;
    /** For each current field, the index of its stored value among the tails. */
    private final Map<String, Integer> sources = new HashMap<>();

    /** An earlier state of an instance in the current layout, with the growing values that may have changed since. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Rollback(byte[] row, Map<StateField, MemorySegment> values) {}

    public InstanceConversion(LayoutMigration migration, StateLayout old, StateLayout now) {
        this.migration = migration;
        this.now = now;
        this.oldTails = old.fields().stream().filter(StateField::hasTail).toList();
        this.newTails = now.fields().stream().filter(StateField::hasTail).toList();
        List<String> names = oldTails.stream().map(StateField::name).toList();
        migration.sources().forEach((field, stored) -> sources.put(field, names.indexOf(stored)));
    }

    private int source(StateField field) {
        return sources.getOrDefault(field.name(), NO_TAIL);
    }

    public static InstanceBytes instance(InstanceStore store, int row) {
        return InstanceBytes.of(store.layout(), store.chunk(row), store.offset(row), store.tails());
    }

    /** Converts the instance in a row of one store into the same row of another, which is blank. */
    public void convert(InstanceStore from, InstanceStore to, int row) {
        convert(instance(from, row), to, row);
    }

    /** Converts an instance into a row that has its id already. */
    public void convert(InstanceBytes stored, InstanceStore to, int row) {
        long id = to.id(row);
        MemorySegment chunk = to.chunk(row);
        long offset = to.offset(row);
        convertBeginning(id, stored).restore(chunk, offset, to.tails());
        for (StateField field : newTails) {
            if (isLarge(stored, source(field))) {
                var _ = convertLarge(id, stored, field,
                        bytes -> InstanceBytes.resize(chunk, offset, field, to.tails(), bytes));
            }
        }
    }

    /**
     * Converts the state that an instance had before its handler threw.
     *
     * @param memory gives room for the values that the handler has changed
     */
    public Rollback rollback(InstanceStore from, int row, StateBefore.Image before,
            LongFunction<MemorySegment> memory) {
        long id = from.id(row);
        InstanceBytes stored = instance(from, row).earlier(before, memory);
        RowImage beginning = migration.isIdentity() ? beginning(stored) : convertBeginning(id, stored);
        List<byte[]> contents = beginning.contents();
        Map<StateField, MemorySegment> values = new HashMap<>();
        for (int i = 0; i < newTails.size(); i++) {
            StateField field = newTails.get(i);
            int source = source(field);
            // An empty value and an absent one have the same tail, but only the second gets a backfill.
            if (source != NO_TAIL && !before.hasChanged(source)
                    && !(oldTails.get(source).mayBeAbsent() && stored.values().get(source).byteSize() == 0)) {
                continue;
            }
            if (!isLarge(stored, source)) {
                values.put(field, MemorySegment.ofArray(contents.get(i)));
            } else {
                values.put(field,
                        migration.isIdentity() ? stored.values().get(source) : convertLarge(id, stored, field, memory));
            }
        }
        return new Rollback(beginning.row(), values);
    }

    /** Converts the state that a transaction gives an instance. Changed values are whole, so it fits the converted row. */
    public StateBefore.Image ofChange(InstanceStore from, int row, StateBefore.Image state) {
        Rollback converted =
                rollback(from, row, state, bytes -> MemorySegment.ofArray(new byte[Math.toIntExact(bytes)]));
        List<StateBefore.@Nullable Content> contents = new ArrayList<>();
        for (StateField field : newTails) {
            MemorySegment value = converted.values.get(field);
            contents.add(value == null ? null : StateBefore.Content.whole(value.toArray(JAVA_BYTE)));
        }
        return StateBefore.Image.of(now, converted.row, contents);
    }

    /** The same for an instance that a transaction creates, whose stored values are whole. */
    public StateBefore.Image ofBirth(long id, StateLayout old, StateBefore.Image state) {
        if (migration.isIdentity()) {
            return state;
        }
        RowImage converted = migration.convert(id, RowImage.of(old, state.row(),
                state.contents().stream().map(value -> value == null ? new byte[0] : value.saved()).toList()));
        return StateBefore.Image.of(now, converted.row(),
                converted.contents().stream().<StateBefore.@Nullable Content>map(StateBefore.Content::whole).toList());
    }

    private boolean isLarge(InstanceBytes stored, int tail) {
        return tail != NO_TAIL && ValuePieces.isLarge(oldTails.get(tail), stored.values().get(tail))
                && !migration.needsWhole(oldTails.get(tail));
    }

    /** The instance with only the first piece of each large value. */
    private RowImage beginning(InstanceBytes stored) {
        List<byte[]> contents = new ArrayList<>(oldTails.size());
        for (int i = 0; i < oldTails.size(); i++) {
            MemorySegment value = stored.values().get(i);
            contents.add(
                    isLarge(stored, i) ? new ValuePieces(oldTails.get(i), value).next() : value.toArray(JAVA_BYTE));
        }
        return RowImage.of(stored.layout(), stored.row(), contents);
    }

    private RowImage convertBeginning(long id, InstanceBytes stored) {
        for (StateField field : now.fields()) {
            if (field.isBoundedList() && isLarge(stored, source(field))) { // the migration would count one piece
                long size = Elements.of(oldTails.get(source(field)), stored.values().get(source(field))).count();
                throw migration.naming(id, migration.tooLong(field, size));
            }
        }
        return migration.convert(id, beginning(stored));
    }

    private MemorySegment convertLarge(long id, InstanceBytes stored, StateField field,
            LongFunction<MemorySegment> memory) {
        return migration.convertLarge(id, field, stored.values().get(source(field)), memory);
    }
}
