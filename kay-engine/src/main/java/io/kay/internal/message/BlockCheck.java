package io.kay.internal.message;

import io.kay.message.Block;

/**
 * Checks values in a block whose bytes came from another process. For generated code, which calls one method for each
 * value in the order of the bytes. Allocates nothing unless it throws.
 *
 * <p>{@code at} is the offset of a value, {@code end} the offset that no value may reach beyond, and {@code component}
 * what an error calls the value. Every method throws {@link MalformedMessageException}.
 */
public final class BlockCheck {

    /** How deeply records may be nested if their class can contain itself. Each level takes stack of the reader. */
    public static final int MAX_DEPTH = 256;

    private BlockCheck() {}

    /**
     * Checks that there are as many bytes as some values of fixed size take.
     *
     * @return the offset after them
     */
    public static int bytes(int at, int end, int size, String component) {
        if (size > end - at) {
            throw missing(component);
        }
        return at + size;
    }

    static MalformedMessageException missing(String component) {
        return new MalformedMessageException(component, "bytes are missing from here on");
    }

    /**
     * Checks what {@link Block#nextString} would read.
     *
     * @return the offset after it
     */
    public static int text(Block block, int at, int end, String component) {
        int start = bytes(at, end, Integer.BYTES, component);
        long size = block.stringSize(at);
        if (size > end - start) {
            throw new MalformedMessageException(component, "the text is longer than the message");
        }
        return start + (int) size;
    }

    /**
     * Checks the number of elements before a list or an array.
     *
     * @param least the fewest bytes that an element takes, at least one
     * @return the number of elements, for which there are enough bytes if each takes the fewest
     */
    public static int count(Block block, int at, int end, int least, String component) {
        int start = bytes(at, end, Integer.BYTES, component);
        int count = block.getInt(at);
        if (count < 0 || (long) count * least > end - start) {
            throw new MalformedMessageException(component, "the message is too short for the number of elements");
        }
        return count;
    }

    /**
     * Checks a list or an array whose elements have a fixed size and may consist of any bytes.
     *
     * @return the offset after the last element
     */
    public static int elements(Block block, int at, int end, int size, String component) {
        return at + Integer.BYTES + size * count(block, at, end, size, component);
    }

    /** Checks a boolean whose byte is there. */
    public static void bool(Block block, int at, String component) {
        if ((block.getByte(at) & ~1) != 0) {
            throw new MalformedMessageException(component, "a boolean is neither true nor false");
        }
    }

    /** Checks the ordinal of an enum with this number of constants. Its bytes are there. */
    public static void constant(Block block, int at, int constants, String component) {
        if ((block.getShort(at) & 0xFFFF) >= constants) {
            throw new MalformedMessageException(component, "the enum has no such constant");
        }
    }

    /** Checks a number that only makes a value, such as a date, from {@code least} to {@code greatest}. */
    public static void number(long number, long least, long greatest, String component) {
        if (number < least || number > greatest) {
            throw MalformedMessageException.pastLimit(component, "the number is out of range");
        }
    }

    /** Checks a key of a map that has been added to the set of those before it. */
    public static void key(boolean added, String component) {
        if (!added) {
            throw new MalformedMessageException(component, "the map has this key twice");
        }
    }

    /** Checks how deeply a record is nested whose class can contain itself. */
    public static void depth(int depth, String component) {
        if (depth > MAX_DEPTH) {
            throw MalformedMessageException.pastLimit(component,
                    "records are nested more than " + MAX_DEPTH + " levels deep");
        }
    }
}
