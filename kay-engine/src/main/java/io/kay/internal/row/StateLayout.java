package io.kay.internal.row;

import java.lang.foreign.MemorySegment;
import java.util.List;
import java.util.stream.Stream;

/**
 * The layout of an actor type's rows: the id in the first eight bytes, then the fields without overlap.
 *
 * @param fields in the order of declaration
 * @param stride bytes of a row, a multiple of eight
 * @param columnar whether chunks hold the rows as {@link Columns}. A copy of a row is in one piece in any case
 */
public record StateLayout(List<StateField> fields, int stride, boolean columnar) {

    /** Offset of the instance's id in its row. */
    public static final int ID_OFFSET = 0;
    /** Offset of the first field in a row. */
    public static final int FIRST_FIELD = 8;

    public StateLayout {
        fields = StateField.linked(fields);
        int end = FIRST_FIELD;
        for (StateField field : fields.stream().sorted((one, other) -> one.offset() - other.offset()).toList()) {
            if (field.offset() < end) {
                throw new IllegalArgumentException("Field " + field.name() + " at " + field.offset()
                        + " overlaps what ends at " + end);
            }
            end = field.offset() + field.size();
            if (columnar && isTorn(field)) {
                throw new IllegalArgumentException("Field " + field.name() + " at " + field.offset()
                        + " has a number in two columns");
            }
        }
        if (stride % Long.BYTES != 0 || stride < end) {
            throw new IllegalArgumentException("Stride " + stride + " does not fit fields that end at " + end);
        }
    }

    /** Rows that are stored in one piece each. */
    public StateLayout(List<StateField> fields, int stride) {
        this(fields, stride, false);
    }

    private static boolean isTorn(StateField field) {
        int first = field.kind() == FieldKind.TEXT ? Integer.BYTES : Math.min(field.size(), Long.BYTES);
        return field.offset() % first != 0;
    }

    /** Bytes in a chunk from the start of a row to that of the next one in its group. */
    public int step() {
        return columnar ? Long.BYTES : stride;
    }

    /** Bytes in a chunk from the start of a row to its byte at an offset. */
    public long distance(int offset) {
        return columnar ? Columns.distance(offset) : offset;
    }

    /** A copy of a row in a chunk. */
    public byte[] copy(MemorySegment chunk, long row) {
        return copy(chunk, row, new byte[stride]);
    }

    /** Copies a row into an array of its size, and returns that. */
    public byte[] copy(MemorySegment chunk, long row, byte[] bytes) {
        if (columnar) {
            Columns.read(chunk, row, 0, bytes, 0, stride);
        } else {
            MemorySegment.copy(chunk, RowAccess.BYTE, row, bytes, 0, stride);
        }
        return bytes;
    }

    /** Writes a field of a row in a chunk, from the bytes at an index of an array. */
    public void write(byte[] source, int at, MemorySegment chunk, long row, StateField field) {
        if (columnar) {
            Columns.write(source, at, chunk, row, field.offset(), field.size());
        } else {
            MemorySegment.copy(source, at, chunk, RowAccess.BYTE, row + field.offset(), field.size());
        }
    }

    /** The field at an offset in the row. */
    public StateField at(int offset) {
        for (StateField field : fields) {
            if (field.offset() == offset) {
                return field;
            }
        }
        throw new IllegalArgumentException("No field at " + offset);
    }

    /** The fields whose values lie outside the row: those with a tail, and companions on the heap. */
    public List<StateField> growing() {
        return fields.stream().filter(field -> field.hasTail() || field.kind() == FieldKind.EXTERNAL).toList();
    }

    Stream<StateField> withTails() {
        return fields.stream().filter(StateField::hasTail);
    }
}
