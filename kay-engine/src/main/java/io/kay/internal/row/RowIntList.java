package io.kay.internal.row;

import java.lang.foreign.MemorySegment;
import java.util.Iterator;
import java.util.function.IntConsumer;

import io.kay.IntList;

/** A growing list of {@code int}s in the state of an instance. */
public final class RowIntList extends RowValue implements IntList {

    public RowIntList(Tails tails, MemorySegment chunk, long row, int offset) {
        super(tails, chunk, row, offset);
    }

    @Override
    int elementBytes() {
        return Integer.BYTES;
    }

    private static int read(MemorySegment tail, long at) {
        return tail.get(RowAccess.INT, at);
    }

    @Override
    public int get(int index) {
        long word = word();
        long at = at(word, index);
        return read(tail(word), at);
    }

    @Override
    public void set(int index, int value) {
        check();
        ElementWrites.set(tails, chunk, row, offset, Integer.BYTES, index, value);
    }

    @Override
    public void add(int value) {
        check();
        ElementWrites.add(tails, chunk, row, offset, Integer.BYTES, value);
    }

    @Override
    public void insert(int index, int value) {
        check();
        ElementWrites.insert(tails, chunk, row, offset, Integer.BYTES, index, value);
    }

    @Override
    public int removeAt(int index) {
        int removed = get(index);
        remove(index, 1);
        return removed;
    }

    @Override
    public int indexOf(int value) {
        long word = word();
        for (int i = 0; i < size(word); i++) {
            if (read(tail(word), at(word, i)) == value) {
                return i;
            }
        }
        return -1;
    }

    @Override
    public void forEach(IntConsumer action) {
        for (int i = 0; i < size(); i++) {
            action.accept(get(i));
        }
    }

    @Override
    public Iterator<Integer> iterator() {
        return new RowCursor<>(this) {

            @Override
            Integer element(MemorySegment tail, long at) {
                return read(tail, at);
            }
        };
    }

    @Override
    public int[] toArray() {
        long word = word();
        int[] copy = new int[size(word)];
        if (Tails.isPaged(word)) {
            for (int i = 0; i < copy.length; i++) {
                copy[i] = get(i);
            }
        } else if (copy.length > 0) {
            MemorySegment.copy(tail(word), RowAccess.INT, at(word, 0), copy, 0, copy.length);
        }
        return copy;
    }
}
