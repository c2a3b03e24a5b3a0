package io.kay.message;

import java.math.BigDecimal;
import java.math.BigInteger;

import io.kay.LimitExceededException;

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

    private Decimals() {}

    /**
     * Bytes that a number takes.
     *
     * @param component what an error calls the number
     * @throws LimitExceededException if the number is beyond the limits
     */
    public static int bound(BigDecimal value, String component) {
        int bytes = value.unscaledValue().bitLength() / Byte.SIZE + 1;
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
        return new BigDecimal(new BigInteger(block.nextBytes()), scale);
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
