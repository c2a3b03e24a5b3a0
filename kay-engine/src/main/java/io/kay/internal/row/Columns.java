package io.kay.internal.row;

import java.lang.foreign.MemorySegment;

/**
 * Rows that are stored by column. {@value #ROWS} rows form a group. A group holds the first eight bytes of each of its rows,
 * then the second eight bytes, and so on. So a loop over a few fields reads only their memory. This is PAX (Ailamaki et al.,
 * VLDB 2001) with columns of one width, which keeps each value at a constant distance from the start of its row.
 *
 * <p>Offsets are those in the row as if it were in one piece. Only the owner of the row may call these methods.
 */
public final class Columns {

    /** Rows in a group. Shorter columns are read more slowly, as processors prefetch within a page only. */
    public static final int ROWS = 1024;
    /** Bytes of one column of a group. */
    public static final int BYTES = ROWS * Long.BYTES;

    private Columns() {}

    /** The distance in bytes from the start of a row to its byte at an offset. */
    static long distance(int offset) {
        return (long) (offset / Long.BYTES) * BYTES + offset % Long.BYTES;
    }

    /** Copies bytes of a row into an array. */
    public static void read(MemorySegment chunk, long row, int offset, byte[] target, int at, int length) {
        for (int i = 0; i < length; i++) {
            target[at + i] = chunk.get(RowAccess.BYTE, row + distance(offset + i));
        }
    }

    /** Copies bytes of an array into a row. */
    static void write(byte[] source, int at, MemorySegment chunk, long row, int offset, int length) {
        for (int i = 0; i < length; i++) {
            chunk.set(RowAccess.BYTE, row + distance(offset + i), source[at + i]);
        }
    }

    /** As {@link RowAccess#getText}. */
    public static String getText(MemorySegment chunk, long row, int offset) {
        char[] chars = new char[chunk.get(RowAccess.INT, row + distance(offset))];
        for (int i = 0; i < chars.length; i++) {
            chars[i] = chunk.get(RowAccess.CHAR, row + distance(offset + Integer.BYTES + i * Character.BYTES));
        }
        return new String(chars);
    }

    /** As {@link RowAccess#setText}. */
    public static void setText(MemorySegment chunk, long row, int offset, String value, int maxLength, String field) {
        RowAccess.requireFit(value, maxLength, field);
        for (int i = chunk.get(RowAccess.INT, row + distance(offset)) - 1; i >= value.length(); i--) {
            chunk.set(RowAccess.CHAR, row + distance(offset + Integer.BYTES + i * Character.BYTES), '\0');
        }
        chunk.set(RowAccess.INT, row + distance(offset), value.length());
        for (int i = 0; i < value.length(); i++) {
            chunk.set(RowAccess.CHAR, row + distance(offset + Integer.BYTES + i * Character.BYTES), value.charAt(i));
        }
    }
}
