// Derived from BoundedLongList.java by ListTemplateTest, which also holds the substitutions. Change that file, then run:
// ./mvnw test -pl :kay-processor,kay-engine -am -Dtest=ListTemplateTest -Dkay.templates=write -Dsurefire.failIfNoSpecifiedTests=false
package io.kay.internal.row;

import java.util.function.Consumer;

import io.kay.Id;
import io.kay.IdList;

/** A bounded list of ids in the row of an instance. */
public abstract class BoundedIdList<A> extends BoundedList implements IdList<A> {

    protected BoundedIdList(Tails tails, int offset, int maxLength, String name) {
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
    public final Id<A> get(int index) {
        return new Id<>(read(existing(index)));
    }

    @Override
    public final void set(int index, Id<A> value) {
        write(existing(index), value.bits());
    }

    @Override
    public final void add(Id<A> value) {
        insert(size(), value);
    }

    @Override
    public final void insert(int index, Id<A> value) {
        long bits = value.bits();
        open(index);
        write(index, bits);
    }

    @Override
    public final Id<A> removeAt(int index) {
        Id<A> removed = get(index);
        close(index);
        return removed;
    }

    @Override
    public final int indexOf(Id<A> value) {
        int size = size();
        for (int i = 0; i < size; i++) {
            if (read(i) == value.bits()) {
                return i;
            }
        }
        return -1;
    }

    @Override
    public final void forEach(Consumer<? super Id<A>> action) {
        for (int i = 0; i < size(); i++) {
            action.accept(get(i));
        }
    }
}
