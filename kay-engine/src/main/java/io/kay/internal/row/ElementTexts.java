package io.kay.internal.row;

import java.lang.foreign.MemorySegment;
import java.util.Arrays;

/**
 * Builds and reads an element of a list or map whose record has texts without a bound. The element begins with its fields, as any other.
 * The field of such a text holds two ints: where its {@link TextBytes} begin within the element, and how many they are. They follow the fields.
 */
public final class ElementTexts {

    private final byte[] fields;
    private byte[] element;

    /** Begins an element. The caller writes all other fields into the given array. */
    public ElementTexts(byte[] fields) {
        this.fields = fields;
        this.element = fields;
    }

    /** Appends the text of the field at an offset. */
    public void add(int offset, byte[] text) {
        MemorySegment place = MemorySegment.ofArray(fields);
        place.set(RowAccess.INT, offset, element.length);
        place.set(RowAccess.INT, offset + Integer.BYTES, text.length);
        element = Arrays.copyOf(element, element.length + text.length);
        System.arraycopy(text, 0, element, element.length - text.length, text.length);
    }

    /** The whole element. */
    public byte[] toBytes() {
        System.arraycopy(fields, 0, element, 0, fields.length);
        return element;
    }

    /** Where the text of the field at an offset begins in the memory. */
    public static long start(MemorySegment memory, long element, int offset) {
        return element + memory.get(RowAccess.INT, element + offset);
    }

    /** How many bytes that text has. */
    public static int size(MemorySegment memory, long element, int offset) {
        return memory.get(RowAccess.INT, element + offset + Integer.BYTES);
    }

    /** A copy of that text's bytes. */
    public static byte[] read(MemorySegment memory, long element, int offset) {
        byte[] text = new byte[size(memory, element, offset)];
        MemorySegment.copy(memory, RowAccess.BYTE, start(memory, element, offset), text, 0, text.length);
        return text;
    }
}
