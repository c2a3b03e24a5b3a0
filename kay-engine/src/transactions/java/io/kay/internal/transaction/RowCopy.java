package io.kay.internal.transaction;

import java.lang.foreign.MemorySegment;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.kay.internal.memory.InstanceStore;
import io.kay.internal.memory.KeyedRows;
import io.kay.internal.row.FieldAccess;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.StateField;

/**
 * An instance as it was before a transaction changed it. Immutable.
 *
 * @param key null if the type has none
 * @param tails the growing values that lie outside the row, by the offsets of their fields
 * @param omitted the offsets of those that were too large to copy
 * @param externals the offsets of the {@code External}s that were set
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record RowCopy(long id, byte @Nullable [] key, byte[] row, Map<Integer, MemorySegment> tails,
        Set<Integer> omitted, Set<Integer> externals) {

    /** Few queries read a larger value, and a transaction that appends to it must not copy it for all others. */
    private static final int LARGE_BYTES = 16 << 10;
    /** The objects of a copy or of a value, and its entry in a map. */
    static final int OVERHEAD_BYTES = 128;

    static RowCopy of(InstanceStore store, int row, boolean withLargeValues) {
        MemorySegment chunk = store.chunk(row);
        long at = store.offset(row);
        Map<Integer, MemorySegment> tails = new HashMap<>();
        Set<Integer> omitted = new HashSet<>();
        Set<Integer> externals = new HashSet<>();
        for (StateField field : store.layout().fields()) {
            int used = field.hasTail() ? store.tails().used(chunk, at, field) : 0;
            if (used > LARGE_BYTES && !withLargeValues) {
                omitted.add(field.offset());
            } else if (used > 0) {
                // In whole words, as filters read up to three bytes beyond a text.
                MemorySegment value = MemorySegment.ofArray(new long[Math.ceilDiv(used, Long.BYTES)]);
                MemorySegment.copy(FieldAccess.tail(store.tails(), chunk, at, field),
                        FieldAccess.start(store.tails(), chunk, at, field), value, 0, used);
                tails.put(field.offset(), value);
            } else if (field.kind() == FieldKind.EXTERNAL
                    && Objects.equals(true, FieldAccess.value(store.tails(), chunk, at, field))) {
                externals.add(field.offset());
            }
        }
        return new RowCopy(store.id(row), keyOf(store, row), store.layout().copy(chunk, at), Map.copyOf(tails),
                Set.copyOf(omitted), Set.copyOf(externals));
    }

    /** Null if the type has no key, or for {@link InstanceStore#NONE}. */
    static byte @Nullable [] keyOf(InstanceStore store, int row) {
        KeyedRows keys = store.keys();
        return keys == null || row == InstanceStore.NONE ? null : keys.key(row);
    }

    /** About the heap that it takes. */
    long bytes() {
        long bytes = (long) OVERHEAD_BYTES + row.length;
        for (MemorySegment value : tails.values()) {
            bytes += OVERHEAD_BYTES + value.byteSize();
        }
        return bytes;
    }
}
