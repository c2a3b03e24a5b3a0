package io.kay.internal.memory;

/**
 * What a {@link FieldIndex} knows of the rows from 0 up. A method that reads a row returns its
 * {@linkplain IndexedField#work work}. After an {@link OutOfMemoryError}, only {@link #clear} may be called. Owner only.
 */
interface IndexedRows {

    /** The number of rows. */
    int size();

    long bytes();

    /** Adds the next row. All rows that have changed must be {@linkplain #update updated} first. */
    int append();

    /** Learns that a row may have changed. */
    int update(int row);

    /**
     * Drops a part of what it knows of a large value that a row has lost, which {@link #update} or {@link #removeLast}
     * would do at once. Returns the work, which is less than {@code most} only if nothing is left.
     *
     * @param rows the number of instances; a row from there on has lost all its values
     */
    default int shed(int row, int rows, int most) {
        return 0;
    }

    /** The number of updates that are only begun. */
    default int unfinished() {
        return 0;
    }

    /** Finishes one of them. All rows that have changed must be updated first. */
    default int finishOne() {
        throw new IllegalStateException("Each update is finished at once");
    }

    /** Whether indexing the first rows anew is less work than removing all others. */
    default boolean isFasterAnew(int rows) {
        return rows < size() - rows;
    }

    void removeLast();

    void clear();
}
