package io.kay.internal.row;

import java.lang.foreign.MemorySegment;
import java.nio.charset.StandardCharsets;

/** The stored form of a text in tails and keys: a byte for its encoding, then its chars. The empty text has no bytes. */
public final class TextBytes {

    private static final byte LATIN1 = 0;
    private static final byte UTF16 = 1;

    private TextBytes() {}

    /** Whether each char of a text fits into a byte. */
    public static boolean isNarrow(String value) {
        for (int i = 0; i < value.length(); i++) {
            if (value.charAt(i) > 0xFF) {
                return false;
            }
        }
        return true;
    }

    /** The bytes of a text. */
    public static byte[] encode(String value) {
        return encode(value, isNarrow(value));
    }

    static String decode(byte[] bytes) {
        return bytes.length == 0 ? "" : decode(bytes, bytes.length);
    }

    /** The non-empty text at the start of a buffer. */
    static String decode(byte[] bytes, int size) {
        return bytes[0] == LATIN1 ? new String(bytes, 1, size - 1, StandardCharsets.ISO_8859_1) : wide(bytes, size);
    }

    /** Compares a stored text of so many bytes with another text, in the order of {@link String#compareTo}. */
    static int compare(MemorySegment memory, long at, int bytes, String other) {
        boolean narrow = bytes == 0 || memory.get(RowAccess.BYTE, at) == LATIN1;
        int length = narrow ? Math.max(0, bytes - 1) : bytes / Character.BYTES;
        int common = Math.min(length, other.length());
        for (int i = 0; i < common; i++) {
            int own = narrow ? unsigned(memory, at + 1 + i)
                    : unsigned(memory, at + 1 + 2L * i) << Byte.SIZE | unsigned(memory, at + 2 + 2L * i);
            if (own != other.charAt(i)) {
                return own - other.charAt(i);
            }
        }
        return length - other.length();
    }

    private static int unsigned(MemorySegment memory, long at) {
        return memory.get(RowAccess.BYTE, at) & 0xFF;
    }

    /** Bytes per char of a non-empty text. */
    static int charBytes(byte[] bytes) {
        return charBytes(bytes[0]);
    }

    /** Bytes per char of a text that begins with this byte. */
    static int charBytes(byte first) {
        return first == LATIN1 ? 1 : Character.BYTES;
    }

    private static String wide(byte[] bytes, int size) {
        char[] chars = new char[size / Character.BYTES];
        for (int i = 0; i < chars.length; i++) {
            chars[i] = (char) (((bytes[2 * i + 1] & 0xFF) << 8) | (bytes[2 * i + 2] & 0xFF));
        }
        return new String(chars);
    }

    static byte[] encode(String value, boolean narrow) {
        if (value.isEmpty()) {
            return new byte[0];
        }
        if (narrow) {
            byte[] bytes = new byte[1 + value.length()];
            System.arraycopy(value.getBytes(StandardCharsets.ISO_8859_1), 0, bytes, 1, value.length());
            return bytes;
        }
        byte[] bytes = new byte[1 + Character.BYTES * value.length()];
        bytes[0] = UTF16;
        for (int i = 0; i < value.length(); i++) { // by hand, because charsets replace lone surrogates
            bytes[2 * i + 1] = (byte) (value.charAt(i) >>> 8);
            bytes[2 * i + 2] = (byte) value.charAt(i);
        }
        return bytes;
    }

    /** Whether a text is narrow, not empty and fits into a buffer. If so, its bytes are now there. */
    static boolean encodeShort(String value, byte[] buffer) {
        if (value.isEmpty() || value.length() >= buffer.length) {
            return false;
        }
        int all = 0;
        buffer[0] = LATIN1;
        for (int i = 0; i < value.length(); i++) {
            char next = value.charAt(i);
            all |= next;
            buffer[1 + i] = (byte) next;
        }
        return all <= 0xFF;
    }
}
