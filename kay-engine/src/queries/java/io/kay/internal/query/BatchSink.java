package io.kay.internal.query;

import io.kay.internal.turn.run.Partition;

/** Takes the matches that one reader of a {@link Pass} finds. One thread at a time. */
abstract class BatchSink {

    /** How many rows were compared with the condition, to find what it has. */
    long rowsRead;
    /** Whether a partition was scanned for that. */
    boolean scanned;

    /** Takes some rows, and may change their array. */
    abstract void accept(Batch batch, int[] rows, int count);

    /** Called after the batches of one slice, while their rows are still as they were read. */
    protected void endSlice(Partition partition) {}
}
