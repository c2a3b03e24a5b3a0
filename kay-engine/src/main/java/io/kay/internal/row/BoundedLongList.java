package io.kay.internal.row;

import java.util.function.LongConsumer;

import io.kay.LongList;

/** A bounded list of {@code long}s in the row of an instance. */
public abstract class BoundedLongList extends BoundedList implements LongList {

    protected BoundedLongList(Tails tails, int offset, int maxLength, String name) {
        super(tails, offset, maxLength, name);
    }

    private long read(int index) {
        return word(1 + index);
    }

    private void write(int index, long bits) {
        word(1 + index, bits);
    }

    @Override
    final void copy(int from, int to) {
        write(to, read(from));
    }

    @Override
    final void erase(int index) {
        write(index, 0);
    }

    @Override
    public final long get(int index) {
        return read(existing(index));
    }

    @Override
    public final void set(int index, long value) {
        write(existing(index), value);
    }

    @Override
    public final void add(long value) {
        insert(size(), value);
    }

    @Override
    public final void insert(int index, long value) {
        open(index);
        write(index, value);
    }

    @Override
    public final long removeAt(int index) {
        long removed = get(index);
        close(index);
        return removed;
    }

    @Override
    public final int indexOf(long value) {
        int size = size();
        for (int i = 0; i < size; i++) {
            if (read(i) == value) {
                return i;
            }
        }
        return -1;
    }

    @Override
    public final void forEach(LongConsumer action) {
        for (int i = 0; i < size(); i++) {
            action.accept(get(i));
        }
    }

    @Override
    public final long[] toArray() {
        long[] copy = new long[size()];
        for (int i = 0; i < copy.length; i++) {
            copy[i] = get(i);
        }
        return copy;
    }
}
