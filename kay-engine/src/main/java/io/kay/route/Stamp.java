package io.kay.route;

import java.lang.foreign.MemorySegment;

import io.kay.state.RowAccess;

/**
 * Identifies a journaled message by key that its domain may forward. A replay forwards it with the same stamp, by which
 * the next domain drops it as a duplicate. It is part of the {@link KeySuffix}, with its components in this order.
 *
 * @param run of the domain when it gave the stamp, as a journal that has lost its end gives numbers again
 * @param number counts the stamps of the domain
 * @param floor no lower number follows this message, so the next domain can forget those
 * @param to the next domain; {@link KeyHomes#NONE} if the domain did not know the others yet
 */
public record Stamp(long run, long number, long floor, int to) {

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
