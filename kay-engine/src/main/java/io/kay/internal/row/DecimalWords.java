package io.kay.internal.row;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;

/**
 * A decimal of up to 16 digits as one word, which takes the place of the reference to a tail in a row.
 *
 * <pre>
 * bit 63      1; the size of a tail, which lies in the upper half otherwise, is never negative
 * bits 62-8   the unscaled value, signed
 * bits 7-0    the scale, signed
 * </pre>
 */
public final class DecimalWords {

    /** What {@link #pack} returns for a number that does not fit. */
    public static final long NONE = 0;

    static final int DIGITS = 16;
    static final long ZERO = Long.MIN_VALUE;

    /** No packed number has a longer text. */
    private static final int TEXT_BYTES = 32;
    private static final long LIMIT = 10_000_000_000_000_000L;

    private DecimalWords() {}

    /** The word of a number, or {@link #NONE}. A subclass is not trusted to count its digits. */
    public static long pack(BigDecimal value) {
        int scale = value.scale();
        if (value.getClass() != BigDecimal.class || scale != (byte) scale || value.precision() > DIGITS) {
            return NONE;
        }
        // Unlike unscaledValue(), this makes no BigInteger.
        return word(value.scaleByPowerOfTen(scale).longValue(), scale);
    }

    /** Whether a word is a number, which the other methods require. */
    public static boolean isPacked(long word) {
        return word < 0;
    }

    /** The number, equal to the packed one also in its scale. */
    public static BigDecimal unpack(long word) {
        return BigDecimal.valueOf(unscaled(word), scale(word));
    }

    /** The unscaled value, of up to 16 digits. */
    public static long unscaled(long word) {
        return (word << 1) >> (Byte.SIZE + 1);
    }

    /** The scale, from -128 to 127. */
    public static int scale(long word) {
        return (byte) word;
    }

    // Every page in WebAssembly reaches the methods below. They avoid BigDecimal, which would add a third to its size,
    // and String.getBytes, which would bring the encoders of all standard charsets.

    /** What a tail would hold for the number: a zero, which marks a text as Latin-1, and its {@code toString}. */
    static byte[] content(long word) {
        StringBuilder text = new StringBuilder().append(Math.abs(unscaled(word)));
        int scale = scale(word);
        int exponent = text.length() - 1 - scale;
        if (scale < 0 || exponent < -6) {
            text.insert(1, text.length() > 1 ? "." : "").append(exponent > 0 ? "E+" : "E").append(exponent);
        } else if (scale > 0) {
            text.insert(0, "0".repeat(Math.max(0, -exponent)));
            text.insert(text.length() - scale, '.');
        }
        text.insert(0, unscaled(word) < 0 ? "\0-" : "\0");
        byte[] content = new byte[text.length()];
        for (int i = 0; i < content.length; i++) {
            content[i] = (byte) text.charAt(i);
        }
        return content;
    }

    /** The word for the content of a tail; {@link #NONE} also for the empty one of a field that was never set. */
    static long ofContent(byte[] content) {
        if (content.length < 2 || content.length > TEXT_BYTES || content[0] != 0) {
            return NONE;
        }
        String text = new String(content, 1, content.length - 1, StandardCharsets.ISO_8859_1);
        int end = text.indexOf('E') < 0 ? text.length() : text.indexOf('E');
        int point = text.indexOf('.');
        boolean negative = text.charAt(0) == '-';
        long unscaled = 0;
        for (int i = negative ? 1 : 0; i < end && unscaled < LIMIT; i++) {
            if (i != point) {
                int digit = text.charAt(i) - '0';
                unscaled = digit < 0 || digit > 9 ? LIMIT : 10 * unscaled + digit;
            }
        }
        long exponent = end == text.length() ? 0 : Long.parseLong(text.substring(end + 1));
        long scale = (point < 0 ? 0 : end - point - 1) - exponent;
        return unscaled >= LIMIT || scale != (byte) scale ? NONE : word(negative ? -unscaled : unscaled, (int) scale);
    }

    private static long word(long unscaled, int scale) {
        return ZERO | (unscaled << Byte.SIZE) | (scale & 0xFF);
    }
}
