package io.kay.internal.memory;

import java.util.function.IntConsumer;

/** The index of a field with one value, without an order. */
record RowsByValue(IndexedField field, IndexTable table) implements IndexedRows, HashedRows {

    @Override
    public int size() {
        return table.size();
    }

    @Override
    public long bytes() {
        return table.bytes();
    }

    @Override
    public int append() {
        table.append(field.hash(size()));
        return field.work(size() - 1);
    }

    @Override
    public int update(int row) {
        table.set(row, field.hash(row));
        return field.work(row);
    }

    @Override
    public void removeLast() {
        table.removeLast();
    }

    @Override
    public void clear() {
        table.clear();
    }

    @Override
    public int count(int hash) {
        return table.count(hash);
    }

    @Override
    public void rows(int hash, IntConsumer found) {
        table.rows(hash, found);
    }
}
