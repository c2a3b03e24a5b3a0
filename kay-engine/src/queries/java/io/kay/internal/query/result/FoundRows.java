package io.kay.internal.query.result;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.internal.query.heap.HeapSize;
import io.kay.query.QuerySource;
import io.kay.query.Row;

/**
 * The result of a {@link TopSink}. A {@link Row} is made when it is asked for, and does not refer to the table, so an
 * application that keeps one row keeps no others. Immutable.
 */
public final class FoundRows extends AbstractList<Row<?>> implements QuerySource.Cells, RandomAccess {

    /** A row with its id, its list of values and the reference to it, but without the values. */
    public static final int ROW_BYTES = 96;

    private final ResultTable table;
    private final int[] rows;
    private final List<String> fields;
    private final long objectBytes;

    /**
     * Copies nothing.
     *
     * @param rows the numbers of the rows, in their order
     * @param objectBytes the heap of the objects in the table
     */
    FoundRows(ResultTable table, int[] rows, List<String> fields, long objectBytes) {
        this.table = table;
        this.rows = rows;
        this.fields = fields;
        this.objectBytes = objectBytes;
    }

    /** The heap that a {@link Row} takes besides the objects that are in its table already. */
    static long bytesOfRow(ResultTable table) {
        return ROW_BYTES + (long) HeapSize.SMALL * table.boxesOfRow();
    }

    /** The heap that all its rows take once they are made. */
    public long bytesAsRows() {
        return objectBytes + rows.length * bytesOfRow(table);
    }

    /** The sort keys of a row, of which its id is the last. */
    public List<@Nullable Object> keys(int index) {
        return table.tuple(rows[index], table.keys());
    }

    @Override
    public Row<?> get(int index) {
        @Nullable
        Object[] values = new Object[fields.size()];
        for (int field = 0; field < values.length; field++) {
            values[field] = value(index, field);
        }
        Id<?> id = (Id<?>) Objects.requireNonNull(table.value(rows[index], table.keys() - 1));
        return new Row<>(id, fields, Arrays.<@Nullable Object>asList(values));
    }

    @Override
    public int size() {
        return rows.length;
    }

    @Override
    public List<String> fields() {
        return fields;
    }

    @Override
    public @Nullable Object value(int row, int field) {
        return table.value(rows[row], table.keys() + field);
    }
}
