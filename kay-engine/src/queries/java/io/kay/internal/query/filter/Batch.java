package io.kay.internal.query.filter;

import java.lang.foreign.MemorySegment;
import java.util.List;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import io.kay.internal.query.heap.HeapAccount;
import io.kay.internal.row.FieldAccess;
import io.kay.internal.row.FieldForm;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.StateField;
import io.kay.internal.row.Tails;
import io.kay.query.FieldPath;

/** Where some rows, or some elements of a list, lie. An array of their offsets selects them. One thread at a time. */
@SuppressWarnings("NullAway.Init") // set before each use
public final class Batch {

    /** The most rows. Their offsets and values stay in the first-level cache. */
    public static final int ROWS = 512;

    private static final int NUMBER_BYTES = 32;
    private static final int COMPONENT_BYTES = 128;

    /** The heap for each byte of a packed value, whose numbers become boxes and whose records become maps. */
    private static final int UNPACKED_BYTES = 16;

    /** For the values of one column, within one step. */
    public long[] scratch;
    public MemorySegment chunk;
    public Tails tails;
    /** Must have room for a growing value before that becomes an object; null if none does. */
    public @Nullable HeapAccount heap;
    /** Reads the row of which this is a copy, as a copy lacks its {@code External}s; null for other rows. */
    public @Nullable Function<StateField, Object> externals;

    Batch() {
        this(ROWS);
    }

    /** For fewer rows at a time. */
    public Batch(int rows) {
        scratch = new long[rows];
    }

    /** The value of a field of a row, as in a result. */
    public @Nullable
            Object value(FieldPath field, int row) {
        Object stored = stored(field, row);
        FieldForm form = field.stored().form();
        if (form == null || stored == null) {
            return stored;
        }
        StateField rest = field.stored().rest();
        return form.show(stored, rest == null ? null : FieldAccess.value(tails, chunk, row, rest));
    }

    public boolean isAbsent(FieldPath field, int row) {
        return FieldAccess.isAbsent(tails, chunk, row, field.stored());
    }

    /** The value as filters and indexes compare it, or null if it is absent. */
    public @Nullable
            Object stored(FieldPath field, int row) {
        if (isAbsent(field, row)) {
            return null;
        }
        if (externals != null && field.kind() == FieldKind.EXTERNAL) {
            return externals.apply(field.stored());
        }
        if (heap != null && grows(field)) {
            heap.requireRoom(bytesToBuild(field.stored(), row));
        }
        return field.part() == FieldPath.Part.SIZE ? (Object) FieldAccess.count(tails, chunk, row, field.stored())
                : FieldAccess.value(tails, chunk, row, field.stored());
    }

    private static boolean grows(FieldPath field) {
        return field.stored().hasTail() && field.part() != FieldPath.Part.SIZE;
    }

    /** About the most heap that reading the growing values among some fields takes. */
    public long bytesToBuild(List<FieldPath> fields, int row) {
        long bytes = 0;
        for (FieldPath field : fields) {
            if (grows(field) && !isAbsent(field, row)) {
                bytes += bytesToBuild(field.stored(), row);
            }
        }
        return bytes;
    }

    /** About the most heap that reading a growing value takes: a copy of its bytes, and the objects made of these. */
    private long bytesToBuild(StateField field, int row) {
        long stored = (long) Math.max(0, tails.count(chunk, row, field)) * field.elementBytes();
        return switch (field.kind()) {
            case BYTES -> field.isPacked() ? UNPACKED_BYTES * stored : stored;
            case STRING, DECIMAL -> 2 * stored;
            case EXTERNAL -> 0;
            default -> 3 * stored + (long) FieldAccess.count(tails, chunk, row, field)
                    * (NUMBER_BYTES + field.element().size() * COMPONENT_BYTES);
        };
    }
}
