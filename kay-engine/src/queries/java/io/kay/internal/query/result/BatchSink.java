package io.kay.internal.query.result;

import io.kay.internal.query.filter.Batch;
import io.kay.internal.turn.run.Partition;

/** Takes the matches that one reader of a {@code Pass} finds. One thread at a time. */
public abstract class BatchSink {

    /** How many rows were compared with the condition, to find what it has. */
    public long rowsRead;
    /** Whether a partition was scanned for that. */
    public boolean scanned;

    /** Takes some rows, and may change their array. */
    public abstract void accept(Batch batch, int[] rows, int count);

    /** Called after the batches of one slice, while their rows are still as they were read. */
    public void endSlice(Partition partition) {}
}
