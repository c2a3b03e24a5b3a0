package io.kay.internal.row;

import static java.lang.foreign.ValueLayout.JAVA_CHAR_UNALIGNED;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.math.BigDecimal;

import io.kay.LimitExceededException;

/** Reads and writes rows for generated accessors. Only the owner of the row may call these methods. */
public final class RowAccess {

    public static final ValueLayout.OfByte BYTE = ValueLayout.JAVA_BYTE;
    public static final ValueLayout.OfShort SHORT = ValueLayout.JAVA_SHORT_UNALIGNED;
    public static final ValueLayout.OfChar CHAR = JAVA_CHAR_UNALIGNED;
    public static final ValueLayout.OfInt INT = ValueLayout.JAVA_INT_UNALIGNED;
    public static final ValueLayout.OfLong LONG = ValueLayout.JAVA_LONG_UNALIGNED;
    public static final ValueLayout.OfFloat FLOAT = ValueLayout.JAVA_FLOAT_UNALIGNED;
    public static final ValueLayout.OfDouble DOUBLE = ValueLayout.JAVA_DOUBLE_UNALIGNED;

    private RowAccess() {}

    public static boolean getBoolean(MemorySegment chunk, long offset) {
        return chunk.get(BYTE, offset) != 0;
    }

    public static void setBoolean(MemorySegment chunk, long offset, boolean value) {
        chunk.set(BYTE, offset, (byte) (value ? 1 : 0));
    }

    public static String getText(MemorySegment chunk, long offset) {
        char[] chars = new char[chunk.get(INT, offset)];
        MemorySegment.copy(chunk, JAVA_CHAR_UNALIGNED, offset + Integer.BYTES, chars, 0, chars.length);
        return new String(chars);
    }

    /**
     * Writes a text into its reserved space, and clears the rest of a longer one that was there.
     *
     * @param field name of the field for errors, such as {@code Car.name}
     * @throws LimitExceededException if the text is longer than declared
     */
    public static void setText(MemorySegment chunk, long offset, String value, int maxLength, String field) {
        requireFit(value, maxLength, field);
        int length = value.length();
        for (int i = chunk.get(INT, offset) - 1; i >= length; i--) {
            chunk.set(CHAR, offset + Integer.BYTES + 2L * i, '\0');
        }
        chunk.set(INT, offset, length);
        for (int i = 0; i < length; i++) {
            chunk.set(CHAR, offset + Integer.BYTES + 2L * i, value.charAt(i));
        }
    }

    /** For generated code: checks a text before any part of its record is written. */
    public static void requireFit(String value, int maxLength, String field) {
        if (value.length() > maxLength) {
            throw new LimitExceededException(field + ": a text of " + value.length()
                    + " chars, but @MaxLength declares " + maxLength + "; raise it or shorten the text");
        }
    }

    /** The number that was stored as this text. A fresh instance has an empty one. */
    public static BigDecimal decimal(String text) {
        return text.isEmpty() ? BigDecimal.ZERO : new BigDecimal(text);
    }
}
