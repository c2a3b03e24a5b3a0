package io.kay.turn.transaction;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;

import org.jspecify.annotations.Nullable;

/** The instances of one partition whose rows differ from what a {@link ReadView} shows. Owner only. */
public final class EarlierRows {

    private final LongConsumer heap;
    /** Null stands for an instance that the view does not have, as a later transaction has created it. */
    private final Map<Long, @Nullable RowCopy> byId = new LinkedHashMap<>();
    private final List<Reader> readers = new ArrayList<>(1);
    private boolean read;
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

    EarlierRows(LongConsumer heap) {
        this.heap = heap;
    }

    /** Precedes each read. All transactions that the view sees are installed. Returns why it cannot be read, or null. */
    public @Nullable Throwable beginReading() {
        read = true;
        return loss;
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

    /** Whether the view misses all transactions that are still to come here. */
    boolean isRead() {
        return read;
    }

    boolean needs(long id) {
        return loss == null && !byId.containsKey(id);
    }

    /** Only the first copy of an instance counts. Never throws, as a query must not fail a transaction. */
    void keep(long id, @Nullable RowCopy copy) {
        if (!needs(id)) {
            return;
        }
        try {
            heap.accept(copy == null ? RowCopy.OVERHEAD_BYTES : copy.bytes());
            byId.put(id, copy);
            readers.forEach(reader -> reader.replace(id, copy));
        } catch (RuntimeException | OutOfMemoryError e) {
            lose(e);
        }
    }

    void lose(Throwable reason) {
        loss = loss == null ? reason : loss;
        byId.clear();
    }
}
