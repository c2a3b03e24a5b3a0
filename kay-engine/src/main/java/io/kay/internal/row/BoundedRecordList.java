package io.kay.internal.row;

import java.lang.foreign.MemorySegment;
import java.util.function.Consumer;

import io.kay.RecordList;

/** A bounded list of records in the row of an instance. */
public abstract class BoundedRecordList<R> extends BoundedList implements RecordList<R> {

    private final ElementCodec<R> codec;
    /** Of one element. */
    private final int words;

    protected BoundedRecordList(Tails tails, int offset, int maxLength, String name, ElementCodec<R> codec) {
        super(tails, offset, maxLength, name);
        this.codec = codec;
        this.words = ListWords.words(codec.bytes());
    }

    private MemorySegment blank() {
        return MemorySegment.ofArray(new byte[words * Long.BYTES]);
    }

    /** Call it before anything is changed: a record that contains a null must not be stored half. */
    private MemorySegment encode(R value) {
        MemorySegment element = blank();
        codec.write(value, element, 0);
        return element;
    }

    private void write(int index, MemorySegment element) {
        for (int i = 0; i < words; i++) {
            word(1 + index * words + i, element.get(RowAccess.LONG, (long) i * Long.BYTES));
        }
    }

    @Override
    final void copy(int from, int to) {
        for (int i = 0; i < words; i++) {
            word(1 + to * words + i, word(1 + from * words + i));
        }
    }

    @Override
    final void erase(int index) {
        for (int i = 0; i < words; i++) {
            word(1 + index * words + i, 0);
        }
    }

    @Override
    public final R get(int index) {
        int first = 1 + existing(index) * words;
        MemorySegment element = blank();
        for (int i = 0; i < words; i++) {
            element.set(RowAccess.LONG, (long) i * Long.BYTES, word(first + i));
        }
        return codec.read(element, 0);
    }

    @Override
    public final void set(int index, R value) {
        write(existing(index), encode(value));
    }

    @Override
    public final void add(R value) {
        insert(size(), value);
    }

    @Override
    public final void insert(int index, R value) {
        MemorySegment element = encode(value);
        open(index);
        write(index, element);
    }

    @Override
    public final R removeAt(int index) {
        R removed = get(index);
        close(index);
        return removed;
    }

    @Override
    public final void forEach(Consumer<? super R> action) {
        for (int i = 0; i < size(); i++) {
            action.accept(get(i));
        }
    }
}
