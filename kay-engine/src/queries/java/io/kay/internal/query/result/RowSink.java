package io.kay.internal.query.result;

import java.lang.foreign.MemorySegment;

import io.kay.internal.query.filter.Batch;
import io.kay.internal.row.Tails;

/** A sink that takes the rows of a {@code BackgroundScan} one by one. One thread at a time. */
public abstract class RowSink extends BatchSink {

    /**
     * Takes the row of an instance, which must be neither changed nor kept.
     *
     * @param chunk the chunk with the row
     * @param row offset of the row in it
     * @param tails the values of the partition that lie outside its rows
     */
    protected abstract void accept(MemorySegment chunk, long row, Tails tails);

    @Override
    public final void accept(Batch batch, int[] rows, int count) {
        for (int i = 0; i < count; i++) {
            accept(batch.chunk, rows[i], batch.tails);
        }
    }
}
