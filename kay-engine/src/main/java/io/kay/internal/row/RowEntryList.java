package io.kay.internal.row;

import java.lang.foreign.MemorySegment;
import java.util.function.Consumer;

import io.kay.RecordList;

/**
 * The view of a list whose records differ in length.
 *
 * @param <R> a record with {@link ElementTexts}
 */
public final class RowEntryList<R> extends RowEntries implements RecordList<R> {

    private static final byte[] NO_KEY = {};

    private final ValueCodec<R> codec;

    /** For generated code. */
    public RowEntryList(Tails tails, MemorySegment chunk, long row, int offset, ValueCodec<R> codec) {
        super(tails, chunk, row, offset);
        this.codec = codec;
    }

    @Override
    public R get(int index) { return codec.decode(valueBytes(index)); }

    @Override
    public void set(int index, R value) { setEntry(index, new SlottedPage.Entry(NO_KEY, codec.encode(value))); }

    @Override
    public void add(R value) { insert(size(), value); }

    @Override
    public void insert(int index, R value) { insertEntry(index, new SlottedPage.Entry(NO_KEY, codec.encode(value))); }

    @Override
    public R removeAt(int index) { R removed = get(index); removeEntry(index); return removed; }

    @Override
    public void forEach(Consumer<? super R> action) {
        for (int i = 0; i < size(); i++) {
            action.accept(get(i));
        }
    }
}
