package io.kay.cluster.transport;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

import io.kay.internal.link.MalformedFrameException;

/** The first eight bytes of a connection: the letters KAY, version, byte order, three zeros. */
final class Preamble {

    static final int BYTES = 8;

    private static final int NAME = 'K' << 16 | 'A' << 8 | 'Y';
    /** Raised with each change of what a link carries, as no machine allows for the ways of another release. */
    private static final byte VERSION = 5;
    private static final byte ORDER = (byte) (ByteOrder.nativeOrder() == ByteOrder.LITTLE_ENDIAN ? 'L' : 'B');

    private Preamble() {}

    static ByteBuffer ours() {
        return ByteBuffer.allocate(BYTES).putInt(NAME << 8 | VERSION).put(ORDER).rewind();
    }

    /**
     * Compares the preamble of another machine.
     *
     * @throws MalformedFrameException if both cannot understand each other
     */
    static void check(ByteBuffer theirs) {
        int first = theirs.getInt();
        if (first >>> 8 != NAME) {
            throw new MalformedFrameException("The other side does not speak the protocol of kay's links");
        }
        if ((byte) first != VERSION) {
            throw new MalformedFrameException("The other machine speaks version " + (first & 0xFF)
                    + " of the protocol, this one version " + VERSION + ": releases of kay cannot share a cluster."
                    + " Stop all machines once, then start them with one release");
        }
        if (theirs.get() != ORDER) {
            throw new MalformedFrameException("The other machine has another byte order than this one ("
                    + ByteOrder.nativeOrder() + "): a cluster needs processors with the same one");
        }
    }
}
