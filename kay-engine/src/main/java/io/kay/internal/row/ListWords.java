package io.kay.internal.row;

import java.lang.foreign.MemorySegment;

/**
 * A bounded list as words of its row. What is not in use is zero.
 *
 * <pre>
 * ints     [ size, element 0 ] [ element 1, element 2 ] …     the lower half of a word first
 * others   [ size ] [ element 0 ] [ element 1 ] …             a record is padded to whole words
 * </pre>
 */
public final class ListWords {

    private ListWords() {}

    /** Bytes of a list in its row. */
    static int bytes(FieldKind kind, int elementBytes, int maxLength) {
        return Long.BYTES * (1 + (kind == FieldKind.INT_LIST ? maxLength / 2 : maxLength * words(elementBytes)));
    }

    static int words(int bytes) {
        return (bytes + Long.BYTES - 1) / Long.BYTES;
    }

    /** The word that holds the int at an index. */
    static int wordOfInt(int index) {
        return (index + 1) >> 1;
    }

    static int intIn(long word, int index) {
        return (int) (word >> shift(index));
    }

    static long withInt(long word, int index, int value) {
        return (word & ~(0xFFFF_FFFFL << shift(index))) | ((value & 0xFFFF_FFFFL) << shift(index));
    }

    static long withSize(long word, int size) {
        return withInt(word, -1, size);
    }

    private static int shift(int index) {
        return (~index & 1) * Integer.SIZE;
    }

    /** The elements in a copy of a row, as a tail would hold them. */
    public static byte[] content(MemorySegment row, StateField field) {
        int size = (int) row.get(RowAccess.LONG, field.offset());
        int each = field.elementBytes();
        byte[] content = new byte[size * each];
        for (int i = 0; i < size; i++) {
            if (field.kind() == FieldKind.INT_LIST) {
                MemorySegment.ofArray(content)
                        .set(RowAccess.INT, (long) i * each, intIn(row.get(RowAccess.LONG, offset(field, i)), i));
            } else {
                MemorySegment.copy(row, RowAccess.BYTE, offset(field, i), content, i * each, each);
            }
        }
        return content;
    }

    /** Fills an empty list in a copy of a row with elements that fit. */
    public static void fill(MemorySegment row, StateField field, byte[] content) {
        int each = field.elementBytes();
        int size = content.length / each;
        row.set(RowAccess.LONG, field.offset(), size);
        for (int i = 0; i < size; i++) {
            int at = offset(field, i);
            if (field.kind() == FieldKind.INT_LIST) {
                int value = MemorySegment.ofArray(content).get(RowAccess.INT, (long) i * each);
                row.set(RowAccess.LONG, at, withInt(row.get(RowAccess.LONG, at), i, value));
            } else {
                MemorySegment.copy(content, i * each, row, RowAccess.BYTE, at, each);
            }
        }
    }

    /** The offset in the row of the word in which an element begins. */
    static int offset(StateField field, int index) {
        int word = field.kind() == FieldKind.INT_LIST ? wordOfInt(index) : 1 + index * words(field.elementBytes());
        return field.offset() + word * Long.BYTES;
    }
}
