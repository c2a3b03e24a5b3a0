package io.kay.internal.row;

import java.lang.foreign.MemorySegment;
import java.util.function.Consumer;

import io.kay.TextList;

/** A growing list of texts in the state of an instance. */
public final class RowTextList extends RowEntries implements TextList {

    private static final byte[] NO_KEY = {};

    public RowTextList(Tails tails, MemorySegment chunk, long row, int offset) {
        super(tails, chunk, row, offset);
    }

    @Override
    public String get(int index) {
        return ValueCodec.TEXT.decode(valueBytes(index));
    }

    @Override
    public void set(int index, String value) {
        setEntry(index, new SlottedPage.Entry(NO_KEY, ValueCodec.TEXT.encode(value)));
    }

    @Override
    public void add(String value) {
        insert(size(), value);
    }

    @Override
    public void insert(int index, String value) {
        insertEntry(index, new SlottedPage.Entry(NO_KEY, ValueCodec.TEXT.encode(value)));
    }

    @Override
    public String removeAt(int index) {
        String removed = get(index);
        removeEntry(index);
        return removed;
    }

    @Override
    public int indexOf(String value) {
        for (int i = 0; i < size(); i++) {
            if (get(i).equals(value)) {
                return i;
            }
        }
        return -1;
    }

    @Override
    public void forEach(Consumer<? super String> action) {
        for (int i = 0; i < size(); i++) {
            action.accept(get(i));
        }
    }
}
