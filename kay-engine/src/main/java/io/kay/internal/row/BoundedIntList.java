// Derived from BoundedLongList.java by ListTemplateTest, which also holds the substitutions. Change that file, then run:
// ./mvnw test -pl :kay-processor,kay-engine -am -Dtest=ListTemplateTest -Dkay.templates=write -Dsurefire.failIfNoSpecifiedTests=false
package io.kay.internal.row;

import java.util.function.IntConsumer;

import io.kay.IntList;

/** A bounded list of {@code int}s in the row of an instance. */
public abstract class BoundedIntList extends BoundedList implements IntList {

    protected BoundedIntList(Tails tails, int offset, int maxLength, String name) {
        super(tails, offset, maxLength, name);
    }

    private int read(int index) {
        return ListWords.intIn(word(ListWords.wordOfInt(index)), index);
    }

    private void write(int index, int bits) {
        int at = ListWords.wordOfInt(index);
        word(at, ListWords.withInt(word(at), index, bits));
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
    public final int get(int index) {
        return read(existing(index));
    }

    @Override
    public final void set(int index, int value) {
        write(existing(index), value);
    }

    @Override
    public final void add(int value) {
        insert(size(), value);
    }

    @Override
    public final void insert(int index, int value) {
        open(index);
        write(index, value);
    }

    @Override
    public final int removeAt(int index) {
        int removed = get(index);
        close(index);
        return removed;
    }

    @Override
    public final int indexOf(int value) {
        int size = size();
        for (int i = 0; i < size; i++) {
            if (read(i) == value) {
                return i;
            }
        }
        return -1;
    }

    @Override
    public final void forEach(IntConsumer action) {
        for (int i = 0; i < size(); i++) {
            action.accept(get(i));
        }
    }

    @Override
    public final int[] toArray() {
        int[] copy = new int[size()];
        for (int i = 0; i < copy.length; i++) {
            copy[i] = get(i);
        }
        return copy;
    }
}
