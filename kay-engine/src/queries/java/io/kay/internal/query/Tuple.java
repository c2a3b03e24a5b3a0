package io.kay.internal.query;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * The sort keys, the id and the selected fields of a row that a {@link TopSink} has read. A row is compared and counted
 * many times on its way into a result, so its tuple keeps a number for each purpose. One thread at a time.
 */
@SuppressWarnings("serial") // it is never serialized
final class Tuple extends ArrayList<@Nullable Object> {

    private static final long EMPTY_BYTES = HeapSize.of(List.of());

    /** As {@link SortKeys#rank}. Only tuples of equal rank need a comparison of their keys. */
    final long rank;
    private long bytes = EMPTY_BYTES;

    Tuple(long rank, int capacity) {
        super(capacity);
        this.rank = rank;
    }

    /** Adds a value, and returns the bytes of heap that this value takes. */
    long append(@Nullable Object value) {
        long more = HeapSize.of(value);
        add(value);
        bytes += more;
        return more;
    }

    /** The heap that the tuple takes with all values that were {@linkplain #append appended}. */
    long bytes() {
        return bytes;
    }
}
