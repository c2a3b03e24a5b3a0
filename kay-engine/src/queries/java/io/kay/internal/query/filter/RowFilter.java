package io.kay.internal.query.filter;

import java.lang.foreign.MemorySegment;

import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.row.Tails;
import io.kay.query.Condition;
import io.kay.query.QuerySchema;

/** Tests single rows, for scans that go by slots. One thread at a time, which owns the row. */
public final class RowFilter {

    private final Filter filter;
    private final Batch batch = new Batch();
    private final int[] rows = new int[1];

    public RowFilter(ActorTypeDefinition<?> type, Condition<?> condition) {
        QuerySchema schema = new QuerySchema(type);
        filter = new Filters(schema, type).of(schema.checked(condition));
    }

    public boolean test(MemorySegment chunk, long row, Tails tails) {
        batch.chunk = chunk;
        batch.tails = tails;
        rows[0] = Math.toIntExact(row);
        return filter.select(batch, rows, 1) > 0;
    }
}
