package io.kay.internal.row;

import java.lang.foreign.MemorySegment;
import java.util.Iterator;
import java.util.function.Consumer;

import io.kay.RecordList;

/** A growing list of records in the state of an instance. */
public class RowRecordList<R> extends RowValue implements RecordList<R> {

    private final ElementCodec<R> codec;

    public RowRecordList(Tails tails, MemorySegment chunk, long row, int offset, ElementCodec<R> codec) {
        super(tails, chunk, row, offset);
        this.codec = codec;
    }

    /** Generated code returns a constant, so that the JIT inlines the codec. */
    protected ElementCodec<R> codec() {
        return codec;
    }

    @Override
    int elementBytes() {
        return codec().bytes();
    }

    @Override
    public R get(int index) {
        long word = word();
        long at = at(word, index);
        return codec().read(tail(word), at);
    }

    @Override
    public void set(int index, R value) {
        check();
        ElementWrites.set(tails, chunk, row, offset, index, codec().encode(value));
    }

    @Override
    public void add(R value) {
        check();
        ElementWrites.add(tails, chunk, row, offset, codec().encode(value));
    }

    @Override
    public void insert(int index, R value) {
        check();
        ElementWrites.insert(tails, chunk, row, offset, index, codec().encode(value));
    }

    @Override
    public R removeAt(int index) {
        R removed = get(index);
        remove(index, 1);
        return removed;
    }

    @Override
    public void forEach(Consumer<? super R> action) {
        for (int i = 0; i < size(); i++) {
            action.accept(get(i));
        }
    }

    @Override
    public Iterator<R> iterator() {
        return new RecordCursor<>(this);
    }
}
