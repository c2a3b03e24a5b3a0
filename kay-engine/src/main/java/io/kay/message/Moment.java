package io.kay.message;

import io.kay.api.Internal;

/**
 * A reading of the clocks that a journal records. Blocks carry it from the door to the handlers, and on with what these
 * send.
 *
 * @param now the wall clock, in nanoseconds since 1970
 * @param uptime nanoseconds that the system has run, over all its starts
 */
@Internal
public record Moment(long now, long uptime) {

    public static final int BYTES = 2 * Long.BYTES;

    /** Reads what {@link #write} wrote. */
    public static Moment read(Block block, int offset) {
        return new Moment(block.getLong(offset), block.getLong(offset + Long.BYTES));
    }

    /** Writes {@link #BYTES} at an offset. */
    public void write(Block block, int offset) {
        block.putLong(offset, now);
        block.putLong(offset + Long.BYTES, uptime);
    }

    /** The uptime decides first, as the wall clock may go back between two starts. */
    public boolean isAfter(Moment other) {
        return uptime == other.uptime ? now > other.now : uptime > other.uptime;
    }
}
