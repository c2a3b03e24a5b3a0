// Derived from BoundedLongList.java by ListTemplateTest, which also holds the substitutions. Change that file, then run:
// ./mvnw test -pl :kay-processor,kay-engine -am -Dtest=ListTemplateTest -Dkay.templates=write -Dsurefire.failIfNoSpecifiedTests=false
package io.kay.internal.row;

import java.util.function.DoubleConsumer;

import io.kay.DoubleList;

/** A bounded list of {@code double}s in the row of an instance. */
public abstract class BoundedDoubleList extends BoundedList implements DoubleList {

    protected BoundedDoubleList(Tails tails, int offset, int maxLength, String name) {
        super(tails, offset, maxLength, name);
    }

    private double read(int index) {
        return Double.longBitsToDouble(word(1 + index));
    }

    private void write(int index, double value) {
        word(1 + index, Double.doubleToRawLongBits(value));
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
    public final double get(int index) {
        return read(existing(index));
    }

    @Override
    public final void set(int index, double value) {
        write(existing(index), value);
    }

    @Override
    public final void add(double value) {
        insert(size(), value);
    }

    @Override
    public final void insert(int index, double value) {
        open(index);
        write(index, value);
    }

    @Override
    public final double removeAt(int index) {
        double removed = get(index);
        close(index);
        return removed;
    }

    @Override
    public final int indexOf(double value) {
        int size = size();
        for (int i = 0; i < size; i++) {
            if (Double.compare(read(i), value) == 0) {
                return i;
            }
        }
        return -1;
    }

    @Override
    public final void forEach(DoubleConsumer action) {
        for (int i = 0; i < size(); i++) {
            action.accept(get(i));
        }
    }

    @Override
    public final double[] toArray() {
        double[] copy = new double[size()];
        for (int i = 0; i < copy.length; i++) {
            copy[i] = get(i);
        }
        return copy;
    }
}
