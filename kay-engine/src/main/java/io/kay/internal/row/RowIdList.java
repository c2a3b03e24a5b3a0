// Derived from RowIntList.java by ListTemplateTest, which also holds the substitutions. Change that file, then run:
// ./mvnw test -pl :kay-processor,kay-engine -am -Dtest=ListTemplateTest -Dkay.templates=write -Dsurefire.failIfNoSpecifiedTests=false
package io.kay.internal.row;

import java.lang.foreign.MemorySegment;
import java.util.Iterator;
import java.util.function.Consumer;

import io.kay.Id;
import io.kay.IdList;

/** A growing list of ids in the state of an instance. */
public final class RowIdList<A> extends RowValue implements IdList<A> {

    public RowIdList(Tails tails, MemorySegment chunk, long row, int offset) {
        super(tails, chunk, row, offset);
    }

    @Override
    int elementBytes() {
        return Long.BYTES;
    }

    private static <A> Id<A> read(MemorySegment tail, long at) {
        return new Id<>(tail.get(RowAccess.LONG, at));
    }

    @Override
    public Id<A> get(int index) {
        long word = word();
        long at = at(word, index);
        return read(tail(word), at);
    }

    @Override
    public void set(int index, Id<A> value) {
        check();
        ElementWrites.set(tails, chunk, row, offset, Long.BYTES, index, value.bits());
    }

    @Override
    public void add(Id<A> value) {
        check();
        ElementWrites.add(tails, chunk, row, offset, Long.BYTES, value.bits());
    }

    @Override
    public void insert(int index, Id<A> value) {
        check();
        ElementWrites.insert(tails, chunk, row, offset, Long.BYTES, index, value.bits());
    }

    @Override
    public Id<A> removeAt(int index) {
        Id<A> removed = get(index);
        remove(index, 1);
        return removed;
    }

    @Override
    public int indexOf(Id<A> value) {
        long word = word();
        for (int i = 0; i < size(word); i++) {
            if (tail(word).get(RowAccess.LONG, at(word, i)) == value.bits()) {
                return i;
            }
        }
        return -1;
    }

    @Override
    public void forEach(Consumer<? super Id<A>> action) {
        for (int i = 0; i < size(); i++) {
            action.accept(get(i));
        }
    }

    @Override
    public Iterator<Id<A>> iterator() {
        return new RowCursor<>(this) {

            @Override
            Id<A> element(MemorySegment tail, long at) {
                return read(tail, at);
            }
        };
    }
}
