// Derived from RowIntList.java by ListTemplateTest, which also holds the substitutions. Change that file, then run:
// ./mvnw test -pl :kay-processor,kay-engine -am -Dtest=ListTemplateTest -Dkay.templates=write -Dsurefire.failIfNoSpecifiedTests=false
package io.kay.internal.row;

import java.lang.foreign.MemorySegment;
import java.util.Iterator;
import java.util.function.LongConsumer;

import io.kay.LongList;

/** A growing list of {@code long}s in the state of an instance. */
public final class RowLongList extends RowValue implements LongList {

    public RowLongList(Tails tails, MemorySegment chunk, long row, int offset) {
        super(tails, chunk, row, offset);
    }

    @Override
    int elementBytes() {
        return Long.BYTES;
    }

    private static long read(MemorySegment tail, long at) {
        return tail.get(RowAccess.LONG, at);
    }

    @Override
    public long get(int index) {
        long word = word();
        long at = at(word, index);
        return read(tail(word), at);
    }

    @Override
    public void set(int index, long value) {
        check();
        ElementWrites.set(tails, chunk, row, offset, Long.BYTES, index, value);
    }

    @Override
    public void add(long value) {
        check();
        ElementWrites.add(tails, chunk, row, offset, Long.BYTES, value);
    }

    @Override
    public void insert(int index, long value) {
        check();
        ElementWrites.insert(tails, chunk, row, offset, Long.BYTES, index, value);
    }

    @Override
    public long removeAt(int index) {
        long removed = get(index);
        remove(index, 1);
        return removed;
    }

    @Override
    public int indexOf(long value) {
        long word = word();
        for (int i = 0; i < size(word); i++) {
            if (read(tail(word), at(word, i)) == value) {
                return i;
            }
        }
        return -1;
    }

    @Override
    public void forEach(LongConsumer action) {
        for (int i = 0; i < size(); i++) {
            action.accept(get(i));
        }
    }

    @Override
    public Iterator<Long> iterator() {
        return new RowCursor<>(this) {

            @Override
            Long element(MemorySegment tail, long at) {
                return read(tail, at);
            }
        };
    }

    @Override
    public long[] toArray() {
        long word = word();
        long[] copy = new long[size(word)];
        if (Tails.isPaged(word)) {
            for (int i = 0; i < copy.length; i++) {
                copy[i] = get(i);
            }
        } else if (copy.length > 0) {
            MemorySegment.copy(tail(word), RowAccess.LONG, at(word, 0), copy, 0, copy.length);
        }
        return copy;
    }
}
