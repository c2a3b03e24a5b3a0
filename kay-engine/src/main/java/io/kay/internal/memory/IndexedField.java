package io.kay.internal.memory;

import java.lang.foreign.MemorySegment;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.kay.internal.row.FieldAccess;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.Rows;
import io.kay.internal.row.StateField;
import io.kay.internal.row.StateReader;
import io.kay.internal.row.Tails;

/** Reads one field of the rows of a partition for an index. Owner only. */
record IndexedField(StateField field, Rows rows, Tails tails) {

    /** So many bytes of a text take about as long as a row. */
    private static final int ROW_BYTES = 256;

    /** The stored value, or null if it is absent. */
    @Nullable
    Object value(int row) {
        MemorySegment chunk = rows.chunk(row);
        long at = rows.offset(row);
        return FieldAccess.isAbsent(tails, chunk, at, field) ? null : FieldAccess.value(tails, chunk, at, field);
    }

    boolean hasPages(int row) {
        return tails.hasPages(rows.chunk(row), rows.offset(row), field);
    }

    List<Integer> leaves(int row) {
        return io.kay.internal.row.Leaves.of(tails, rows.chunk(row), rows.offset(row), field);
    }

    /** The elements in a leaf of a list; none if the list no longer has that leaf. */
    List<?> elements(int row, int leaf) {
        return (List<?>) io.kay.internal.row.Leaves.elements(tails, rows.chunk(row), rows.offset(row), field, leaf);
    }

    int hash(int row) {
        return ValueHash.ofRow(field, tails, rows.chunk(row), rows.offset(row));
    }

    long id(int row) {
        return StateReader.id(rows.chunk(row), rows.offset(row));
    }

    /** How long it takes to index a row, where a short value takes 1. */
    int work(int row) {
        return 1 + (field.kind() == FieldKind.TEXT ? field.size()
                : field.hasTail() ? Math.max(0, tails.count(rows.chunk(row), rows.offset(row), field)) : 0) / ROW_BYTES;
    }
}
