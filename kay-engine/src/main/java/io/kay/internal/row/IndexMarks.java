package io.kay.internal.row;

import java.lang.foreign.MemorySegment;

/** For kay: what the {@code Tails} of a partition are too, so that generated setters can tell its indexes. Owner only. */
public interface IndexMarks {

    /**
     * Announces that a handler is about to change an indexed field.
     *
     * @param index its place in {@link IndexedType#indexedFields}
     * @param chunk the chunk with the row
     * @param row offset of the row in it
     */
    void beforeIndexedWrite(int index, MemorySegment chunk, long row);
}
