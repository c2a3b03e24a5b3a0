package io.kay.internal.memory;

import java.util.Arrays;

/** The ids that one producer may give to instances of one type. One thread at a time. */
public final class SlotRange {

    private static final long[] EMPTY = {};

    private final SlotReservations reservations;
    private final int partition;
    private long[] ids = EMPTY;
    private int next;

    /** A range of any free ids. */
    public SlotRange(SlotReservations reservations) {
        this(reservations, 0);
    }

    /**
     * A range of free ids.
     *
     * @param partition whose ids they are; 0 if the instances can live in any partition
     */
    public SlotRange(SlotReservations reservations, int partition) {
        this.partition = partition;
        this.reservations = reservations;
    }

    /** The remaining ids. */
    public long[] rest() {
        return Arrays.copyOfRange(ids, next, ids.length);
    }

    /**
     * The bits of an id that was never given out before.
     *
     * @throws IllegalStateException if all slots of the type are in use
     */
    public long next() {
        if (next == ids.length) {
            ids = reservations.take(partition);
            next = 0;
        }
        return ids[next++];
    }

    /** Takes back the last id, which was not given out after all. */
    public void giveBack() {
        next--;
    }
}
