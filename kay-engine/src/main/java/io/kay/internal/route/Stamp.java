package io.kay.internal.route;

import java.lang.foreign.MemorySegment;

import io.kay.internal.row.RowAccess;

/**
 * Identifies a journaled message by key that its domain may forward. A replay forwards it with the same stamp, by which
 * the next domain drops it as a duplicate. It is part of the {@link KeySuffix}, with its components in this order.
 *
 * @param run of the domain when it gave the stamp, as a journal that has lost its end gives numbers again
 * @param number counts the stamps of the domain
 * @param floor no lower number follows this message, so the next domain can forget those
 * @param to the next domain; if this one did not know the others yet, {@link #UNROUTED} for a message of its own threads
 *     and {@link KeyHomes#NONE} for an arrival
 */
public record Stamp(long run, long number, long floor, int to) {

    /** Instead of a domain: the message has yet to pass the domain that had its key first. */
    public static final int UNROUTED = -2;

    /** The size of a stamp. */
    public static final int BYTES = 28;

    private static final int NUMBER = 8;
    private static final int FLOOR = 16;
    private static final int TO = 24;

    /** The stamp at an offset. */
    public static Stamp read(MemorySegment bytes, long at) {
        return new Stamp(bytes.get(RowAccess.LONG, at), bytes.get(RowAccess.LONG, at + NUMBER),
                bytes.get(RowAccess.LONG, at + FLOOR), bytes.get(RowAccess.INT, at + TO));
    }

    /** Writes it at an offset. */
    public void write(MemorySegment bytes, long at) {
        bytes.set(RowAccess.LONG, at, run);
        bytes.set(RowAccess.LONG, at + NUMBER, number);
        bytes.set(RowAccess.LONG, at + FLOOR, floor);
        bytes.set(RowAccess.INT, at + TO, to);
    }
}
