// Derived from RowIntList.java by ListTemplateTest, which also holds the substitutions. Change that file, then run:
// ./mvnw test -pl :kay-processor,kay-engine -am -Dtest=ListTemplateTest -Dkay.templates=write -Dsurefire.failIfNoSpecifiedTests=false
package io.kay.internal.row;

import java.lang.foreign.MemorySegment;
import java.util.Iterator;
import java.util.function.DoubleConsumer;

import io.kay.DoubleList;

/** A growing list of {@code double}s in the state of an instance. */
public final class RowDoubleList extends RowValue implements DoubleList {

    public RowDoubleList(Tails tails, MemorySegment chunk, long row, int offset) {
        super(tails, chunk, row, offset);
    }

    @Override
    int elementBytes() {
        return Double.BYTES;
    }

    private static double read(MemorySegment tail, long at) {
        return tail.get(RowAccess.DOUBLE, at);
    }

    @Override
    public double get(int index) {
        long word = word();
        long at = at(word, index);
        return read(tail(word), at);
    }

    @Override
    public void set(int index, double value) {
        check();
        ElementWrites.set(tails, chunk, row, offset, Double.BYTES, index, Double.doubleToRawLongBits(value));
    }

    @Override
    public void add(double value) {
        check();
        ElementWrites.add(tails, chunk, row, offset, Double.BYTES, Double.doubleToRawLongBits(value));
    }

    @Override
    public void insert(int index, double value) {
        check();
        ElementWrites.insert(tails, chunk, row, offset, Double.BYTES, index, Double.doubleToRawLongBits(value));
    }

    @Override
    public double removeAt(int index) {
        double removed = get(index);
        remove(index, 1);
        return removed;
    }

    @Override
    public int indexOf(double value) {
        long word = word();
        for (int i = 0; i < size(word); i++) {
            if (Double.compare(read(tail(word), at(word, i)), value) == 0) {
                return i;
            }
        }
        return -1;
    }

    @Override
    public void forEach(DoubleConsumer action) {
        for (int i = 0; i < size(); i++) {
            action.accept(get(i));
        }
    }

    @Override
    public Iterator<Double> iterator() {
        return new RowCursor<>(this) {

            @Override
            Double element(MemorySegment tail, long at) {
                return read(tail, at);
            }
        };
    }

    @Override
    public double[] toArray() {
        long word = word();
        double[] copy = new double[size(word)];
        if (Tails.isPaged(word)) {
            for (int i = 0; i < copy.length; i++) {
                copy[i] = get(i);
            }
        } else if (copy.length > 0) {
            MemorySegment.copy(tail(word), RowAccess.DOUBLE, at(word, 0), copy, 0, copy.length);
        }
        return copy;
    }
}
