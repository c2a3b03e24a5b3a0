package io.kay.internal.memory;

import io.kay.AnswerPage;
import io.kay.Id;

/**
 * A position among the instances of an address.
 *
 * @param partition index in the partitions of the address
 * @param slot slot within that partition
 */
public record SlotCursor(int partition, int slot) {

    private static final int SLOT_BITS = 28;

    public static final SlotCursor START = new SlotCursor(0, 0);
    public static final SlotCursor END = new SlotCursor(-1, -1);

    /**
     * Decodes a value returned by {@link #encoded()}.
     *
     * @throws IllegalArgumentException if the value is not a valid cursor
     */
    public static SlotCursor decode(long encoded, int partitions) {
        if (encoded == AnswerPage.END) {
            return END;
        }
        long partition = encoded >>> SLOT_BITS;
        int slot = (int) encoded & Id.ALL_SLOTS;
        if (partition >= Math.max(1, partitions)) {
            throw new IllegalArgumentException("Not a cursor: " + encoded);
        }
        return new SlotCursor((int) partition, slot);
    }

    public long encoded() {
        return equals(END) ? AnswerPage.END : ((long) partition << SLOT_BITS) | slot;
    }
}
