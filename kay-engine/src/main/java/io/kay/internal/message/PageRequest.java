package io.kay.internal.message;

import io.kay.message.Block;

/**
 * Which instances of a domain answer a question.
 *
 * @param cursor where to begin, as in {@link io.kay.AnswerPage}
 * @param limit the most answers
 */
public record PageRequest(long cursor, int limit) {

    /** Bytes in a block. */
    public static final int BYTES = Long.BYTES + Integer.BYTES;

    /** Writes it at an offset. */
    public void write(Block block, int offset) {
        block.putLong(offset, cursor);
        block.putInt(offset + Long.BYTES, limit);
    }

    /** Reads what {@link #write} wrote. */
    public static PageRequest read(Block block, int offset) {
        return new PageRequest(block.getLong(offset), block.getInt(offset + Long.BYTES));
    }
}
