package io.kay.internal.transaction;

import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.memory.KeyedRows;
import io.kay.internal.row.KeyFormat;

/** The instances of one partition whose rows differ from what a {@link ReadView} shows. Owner only. */
public final class EarlierRows {

    private final LongConsumer heap;
    /** Null stands for an instance that the view does not have, as a later transaction has created it. */
    private final Map<Long, @Nullable RowCopy> byId = new LinkedHashMap<>();
    /** The first of those instances with each key. */
    private final Map<ByteBuffer, Long> byKey = new HashMap<>();
    private final List<Reader> readers = new ArrayList<>(1);
    private boolean read;
    /** Both are slots as an id has them. */
    private int passed;
    private int lastUncopied = -1;
    private @Nullable Throwable loss;

    /** Reads the partition over several turns. */
    public interface Reader {

        /** The row of an instance no longer counts. Its copy does, if it has one. */
        void replace(long id, @Nullable RowCopy copy);
    }

    /** A domain has restarted or moved, and with it the knowledge of what a view sees. */
    public static final class Forgotten extends RuntimeException {

        private static final long serialVersionUID = 1L;

        Forgotten() {
            super(null, null, false, false);
        }
    }

    /** Handlers have changed more rows than are worth copying. */
    public static final class Outrun extends RuntimeException {

        private static final long serialVersionUID = 1L;

        Outrun() {
            super(null, null, false, false);
        }
    }

    EarlierRows(LongConsumer heap) {
        this.heap = heap;
    }

    /** Precedes each read. All transactions that the view sees are installed. Returns why it cannot be read, or null. */
    public @Nullable Throwable beginReading() {
        read = true;
        return loss;
    }

    /**
     * Precedes the choice of the rows to read. A handler that is no transaction may have given the key of a dead instance
     * to a new one, which must not appear beside the copy of the old one.
     */
    @SuppressWarnings("ByteBufferBackingArray") // each buffer wraps a whole array
    public void hideSuccessors(InstanceStore store) {
        KeyedRows keys = store.keys();
        if (keys == null) {
            return;
        }
        byKey.forEach((wrapped, first) -> {
            if (store.find(first) == InstanceStore.NONE) {
                byte[] key = wrapped.array();
                int row = keys.find(MemorySegment.ofArray(key), 0, key.length, KeyFormat.hash(key));
                if (row != InstanceStore.NONE && needs(store.id(row))) {
                    add(store.id(row), null);
                }
            }
        });
    }

    public Set<Long> ids() {
        return byId.keySet();
    }

    /** Null if the instance is not among the {@link #ids}, or was not yet born. */
    public @Nullable RowCopy copyOf(long id) {
        return byId.get(id);
    }

    /** Tells a reader of all instances that differ, now and until it {@linkplain #leave leaves}. */
    public void join(Reader reader) {
        byId.forEach(reader::replace);
        readers.add(reader);
    }

    public void leave(Reader reader) {
        readers.remove(reader);
    }

    /** The query needs the partition no longer. Should it come again, it finds the view lost. */
    public void finish() {
        lose(new Forgotten());
    }

    /** Whether a query may still read it. */
    boolean isWanted() {
        return loss == null;
    }

    /** Whether the view misses all transactions that are still to come here. */
    boolean isRead() {
        return read;
    }

    /** A reader that goes by slots has passed those below one. Their instances need no copy any longer. */
    public void pass(int slot) {
        passed = slot;
    }

    /** Whether all instances from a slot on can be read, also if the reader has passed them before. */
    public boolean hasAllFrom(int slot) {
        return slot > lastUncopied;
    }

    /** Any instance may change without a copy. */
    void outrun() {
        if (passed == Integer.MAX_VALUE) {
            lastUncopied = Integer.MAX_VALUE;
        } else {
            lose(new Outrun());
        }
    }

    /** An instance is about to change. Returns whether it needs a copy. */
    boolean needs(long id) {
        if (loss != null || byId.containsKey(id)) {
            return false;
        }
        boolean ahead = Id.slot(id) >= passed;
        lastUncopied = ahead ? lastUncopied : Math.max(lastUncopied, Id.slot(id));
        return ahead;
    }

    /**
     * Only the first copy of an instance or of a key counts. Never throws, as a query must not fail a transaction.
     *
     * @param key null if the type has none
     */
    void keep(long id, byte @Nullable [] key, @Nullable RowCopy copy) {
        if (!needs(id)) {
            return;
        }
        try {
            if (key != null) {
                heap.accept(RowCopy.OVERHEAD_BYTES + key.length);
            }
            boolean isFirst = key == null || byKey.putIfAbsent(ByteBuffer.wrap(key), id) == null;
            add(id, isFirst ? copy : null);
        } catch (RuntimeException | OutOfMemoryError e) {
            lose(e);
        }
    }

    private void add(long id, @Nullable RowCopy copy) {
        heap.accept(copy == null ? RowCopy.OVERHEAD_BYTES : copy.bytes());
        byId.put(id, copy);
        readers.forEach(reader -> reader.replace(id, copy));
    }

    void lose(Throwable reason) {
        loss = loss == null ? reason : loss;
        byId.clear();
        byKey.clear();
    }
}
