package io.kay.scan;

import java.lang.foreign.MemorySegment;

import org.jspecify.annotations.Nullable;

import io.kay.query.FieldPath;
import io.kay.state.FieldAccess;
import io.kay.state.Tails;

/** Where some rows, or some elements of a list, lie. An array of their offsets selects them. One thread at a time. */
@SuppressWarnings("NullAway.Init") // set before each use
final class Batch {

    /** The most rows. Their offsets and values stay in the first-level cache. */
    static final int ROWS = 512;

    /** For the values of one column, within one step. */
    final long[] scratch = new long[ROWS];
    MemorySegment chunk;
    Tails tails;

    /** The value of a field of a row, as in a result. */
    @Nullable
    Object value(FieldPath field, int row) {
        return field.part() == FieldPath.Part.SIZE ? (Object) FieldAccess.count(tails, chunk, row, field.stored())
                : FieldAccess.value(tails, chunk, row, field.stored());
    }
}
