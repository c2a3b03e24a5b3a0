package io.kay.internal.runs.state;

import java.nio.ByteBuffer;

/**
 * How far the instances of one type in one domain are read.
 *
 * @param deaths those of the partition when its first row was read. Another death would have moved a row
 */
record Cursor(int partition, int row, long deaths) {

    static final int BYTES = 2 * Integer.BYTES + Long.BYTES;
    static final Cursor START = new Cursor(0, 0, 0);
    static final Cursor END = new Cursor(-1, 0, 0);

    byte[] toBytes() {
        return ByteBuffer.allocate(BYTES).putInt(partition).putInt(row).putLong(deaths).array();
    }

    /** The cursor at the start of some bytes. */
    static Cursor of(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        return new Cursor(in.getInt(), in.getInt(), in.getLong());
    }
}
