package io.kay.internal.message;

import java.math.BigDecimal;
import java.math.BigInteger;

import io.kay.LimitExceededException;
import io.kay.message.Block;

/**
 * Puts {@code BigDecimal}s into blocks and gets them back: the scale as a short, then the bytes of the unscaled value as
 * {@code BigInteger.toByteArray} returns them. What comes back equals what was put, scale included. For generated code.
 *
 * <p>The format has limits, because a few bytes from a stranger must not make a number that takes seconds to add:
 * 1E-1000000000 is such a number.
 */
public final class Decimals {

    /** The most bytes of an unscaled value, which has up to 616 digits then. */
    static final int MAX_BYTES = 256;

    /** So many digits always fit into a long. */
    private static final int LONG_DIGITS = 18;

    private Decimals() {}

    /** Whether a number can be written without a {@code BigInteger}. A subclass is not trusted to count its digits. */
    private static boolean isSmall(BigDecimal value) {
        return value.getClass() == BigDecimal.class && value.scale() == (short) value.scale()
                && value.precision() <= LONG_DIGITS;
    }

    private static long unscaled(BigDecimal small) {
        return small.scaleByPowerOfTen(small.scale()).longValue();
    }

    /** The fewest bytes that hold a number and its sign. */
    private static int bytes(long unscaled) {
        return (Long.SIZE - Long.numberOfLeadingZeros(unscaled < 0 ? ~unscaled : unscaled)) / Byte.SIZE + 1;
    }

    /**
     * Bytes that a number takes.
     *
     * @param component what an error calls the number
     * @throws LimitExceededException if the number is beyond the limits
     */
    public static int bound(BigDecimal value, String component) {
        int bytes = isSmall(value) ? bytes(unscaled(value)) : value.unscaledValue().bitLength() / Byte.SIZE + 1;
        if (value.scale() != (short) value.scale() || bytes > MAX_BYTES) {
            throw beyondLimits(value, component);
        }
        return Short.BYTES + Integer.BYTES + bytes;
    }

    private static LimitExceededException beyondLimits(BigDecimal value, String component) {
        return new LimitExceededException(component + " has " + value.precision() + " digits and the scale "
                + value.scale() + "; messages carry numbers of up to 616 digits with scales from "
                + Short.MIN_VALUE + " to " + Short.MAX_VALUE + ", so round it");
    }

    /** Puts a number at the cursor of a block. Checks the limits again: {@link #bound} may have seen another number. */
    public static void put(Block block, BigDecimal value) {
        if (isSmall(value)) {
            putSmall(block, unscaled(value), value.scale());
        } else {
            putLarge(block, value);
        }
    }

    private static void putSmall(Block block, long unscaled, int scale) {
        int bytes = bytes(unscaled);
        block.putShort((short) scale);
        block.putInt(bytes);
        for (int shift = (bytes - 1) * Byte.SIZE; shift >= 0; shift -= Byte.SIZE) {
            block.putByte((byte) (unscaled >> shift));
        }
    }

    private static void putLarge(Block block, BigDecimal value) {
        int scale = value.scale();
        byte[] unscaled = value.unscaledValue().toByteArray();
        if (scale != (short) scale || unscaled.length > MAX_BYTES) {
            throw beyondLimits(value, "A decimal of a message");
        }
        block.putShort((short) scale);
        block.putBytes(unscaled);
    }

    /** Gets the number at the cursor of a block. */
    public static BigDecimal next(Block block) {
        int scale = block.nextShort();
        int bytes = block.getInt(block.cursor());
        return bytes >= 1 && bytes <= Long.BYTES ? BigDecimal.valueOf(nextSmall(block, bytes), scale)
                : new BigDecimal(new BigInteger(block.nextBytes()), scale);
    }

    private static long nextSmall(Block block, int bytes) {
        int start = block.cursor() + Integer.BYTES;
        long unscaled = block.getByte(start);
        for (int i = 1; i < bytes; i++) {
            unscaled = (unscaled << Byte.SIZE) | (block.getByte(start + i) & 0xFF);
        }
        block.seek(start + bytes);
        return unscaled;
    }

    /**
     * Checks what {@link #next} would read, like the methods of {@link BlockCheck}.
     *
     * @return the offset after it
     */
    public static int check(Block block, int at, int end, String component) {
        int start = BlockCheck.bytes(at, end, Short.BYTES, component);
        int size = BlockCheck.count(block, start, end, 1, component);
        BlockCheck.number(size, 1, MAX_BYTES, component);
        return start + Integer.BYTES + size;
    }
}
