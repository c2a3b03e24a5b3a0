package io.kay.state;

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
        return ZERO | (value.scaleByPowerOfTen(scale).longValue() << Byte.SIZE) | (scale & 0xFF);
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

    /** Compares like {@code BigDecimal.compareTo}. */
    public static int compare(long one, long other) {
        int digits = scale(other) - scale(one);
        return Long.compare(shifted(unscaled(one), digits), shifted(unscaled(other), -digits));
    }

    /** Appends zeros, but only until the value is beyond all unscaled ones. */
    private static long shifted(long unscaled, int digits) {
        long value = unscaled;
        for (int i = 0; i < digits && value < LIMIT && value > -LIMIT; i++) {
            value *= 10;
        }
        return value;
    }

    /** What a tail would hold for the number: a zero, which marks a text as Latin-1, and its digits. */
    static byte[] content(long word) {
        return ("\0" + unpack(word)).getBytes(StandardCharsets.ISO_8859_1);
    }

    /** The word for the content of a tail; {@link #NONE} also for the empty one of a field that was never set. */
    static long ofContent(byte[] content) {
        return content.length == 0 || content.length > TEXT_BYTES || content[0] != 0 ? NONE
                : pack(new BigDecimal(new String(content, 1, content.length - 1, StandardCharsets.ISO_8859_1)));
    }
}
