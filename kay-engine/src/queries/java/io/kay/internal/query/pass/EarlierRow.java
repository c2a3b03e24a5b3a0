package io.kay.internal.query.pass;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.kay.internal.memory.InstanceStore;
import io.kay.internal.query.filter.Batch;
import io.kay.internal.query.heap.HeapAccount;
import io.kay.internal.query.heap.Shortage;
import io.kay.internal.row.FieldAccess;
import io.kay.internal.row.RowAccess;
import io.kay.internal.row.StateBefore;
import io.kay.internal.row.StateField;
import io.kay.internal.row.Tails;
import io.kay.internal.transaction.RowCopy;

/**
 * A copy of one row that is rolled back to an earlier state, or forward to a tentative one.
 * It shares the growing values of the instance, and copies
 * only those that the rollback writes to. So it is valid until the next handler runs. Owner only.
 */
public final class EarlierRow extends Tails {

    private static final MemorySegment EMPTY = MemorySegment.ofArray(new long[1]);
    /** Stands for a value that a {@link RowCopy} lacks. */
    private static final MemorySegment OMITTED = MemorySegment.ofArray(new long[0]);

    private final @Nullable HeapAccount heap;
    /** By reference, which counts from 1. */
    private final List<Value> values = new ArrayList<>();

    private record Value(MemorySegment memory, long start, int bytes, boolean shared) {}

    private EarlierRow(InstanceStore store, @Nullable HeapAccount heap) {
        super(store.layout());
        this.heap = heap;
    }

    /** Points a batch at the earlier state of the instance in a row, which then has the offset 0. */
    static void show(InstanceStore store, int row, StateBefore before, Batch batch) {
        show(store, store.id(row), row, before.image(), batch);
    }

    /** The same for any state, which without a row is relative to a blank one. */
    public static void show(InstanceStore store, long id, int row, StateBefore.Image state, Batch batch) {
        EarlierRow earlier = new EarlierRow(store, batch.heap);
        batch.chunk = earlier.allocate(store.layout().distance(store.layout().stride()));
        batch.tails = earlier;
        batch.chunk.set(RowAccess.LONG, 0, id);
        for (StateField field : store.layout().fields()) {
            if (field.hasTail() && row != InstanceStore.NONE) {
                earlier.share(store.tails(), store.chunk(row), store.offset(row), field, batch.chunk);
            }
        }
        state.restore(batch.chunk, 0, earlier);
    }

    /**
     * Points a batch at a copy, which then has the offset 0.
     *
     * @param chunk from {@link #newChunk}; it is overwritten
     */
    static void show(InstanceStore store, RowCopy copy, MemorySegment chunk, Batch batch) {
        EarlierRow earlier = new EarlierRow(store, batch.heap);
        batch.chunk = chunk;
        batch.tails = earlier;
        batch.externals = field -> copy.externals().contains(field.offset());
        chunk.set(RowAccess.LONG, 0, copy.id());
        for (StateField field : store.layout().fields()) {
            store.layout().write(copy.row(), field.offset(), chunk, 0, field);
            if (field.hasTail() && earlier.tailOf(chunk, 0, field.offset()) != 0) {
                MemorySegment value = copy.omitted().contains(field.offset()) ? OMITTED
                        : copy.tails().getOrDefault(field.offset(), EMPTY);
                earlier.values.add(new Value(value, 0, (int) value.byteSize(), true));
                earlier.ref(chunk, 0, field.offset(), earlier.values.size());
            }
        }
    }

    /** Has room for one row. With columns that is large, so many copies use one. */
    static MemorySegment newChunk(InstanceStore store) {
        long bytes = store.layout().distance(store.layout().stride());
        return MemorySegment.ofArray(new long[Math.toIntExact(Math.ceilDiv(bytes, Long.BYTES))]);
    }

    private void share(Tails current, MemorySegment chunk, long row, StateField field, MemorySegment copy) {
        long distance = layout().distance(field.offset());
        copy.set(RowAccess.LONG, distance, chunk.get(RowAccess.LONG, row + distance));
        if (tailOf(chunk, row, field.offset()) != 0) {
            values.add(new Value(FieldAccess.tail(current, chunk, row, field),
                    FieldAccess.start(current, chunk, row, field),
                    current.used(chunk, row, field), true));
            ref(copy, 0, field.offset(), values.size());
        }
    }

    /** In whole words, as filters read up to three bytes beyond a text. */
    private MemorySegment allocate(long bytes) {
        if (heap != null) {
            heap.requireRoom(bytes);
        }
        return MemorySegment.ofArray(new long[Math.toIntExact(Math.ceilDiv(bytes, Long.BYTES))]);
    }

    private Value copy(int ref, int used, int bytes) {
        MemorySegment memory = allocate(bytes);
        if (used > 0) {
            MemorySegment.copy(chunk(ref), offset(ref), memory, 0, used);
        }
        return new Value(memory, 0, bytes, false);
    }

    @Override
    protected MemorySegment chunk(int ref) {
        MemorySegment memory = values.get(ref - 1).memory();
        if (memory.equals(OMITTED)) {
            throw Shortage.ofView();
        }
        return memory;
    }

    @Override
    protected long offset(int ref) {
        return values.get(ref - 1).start();
    }

    @Override
    protected void touch(int ref) {
        if (values.get(ref - 1).shared()) {
            values.set(ref - 1, copy(ref, capacity(ref), capacity(ref)));
        }
    }

    /** To take back an append writes nothing, so a long list that has only grown is not copied. */
    @Override
    protected void touch(int ref, int at, int length) {
        if (length > 0) {
            touch(ref);
        }
    }

    @Override
    protected int capacity(int ref) {
        return ref == 0 ? 0 : values.get(ref - 1).bytes();
    }

    @Override
    protected int grow(MemorySegment chunk, long row, int offset, int ref, int used, int bytes) {
        values.add(copy(ref, used, bytes));
        return values.size();
    }

    @Override
    protected void free(int ref) {
        // The instance or the garbage collector owns the memory.
    }

    @Override
    protected void shrinkLater(MemorySegment chunk, long row, int offset, int ref) {
        // The copy lasts for one batch.
    }
}
