package io.kay.cluster.transport;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

import io.kay.internal.link.Channel;
import io.kay.internal.link.MalformedFrameException;
import io.kay.internal.link.StreamId;

/**
 * The 52 bytes before the payload of a frame, in native byte order.
 *
 * <pre>
 *  0 int   bytes of the payload
 *  4 byte  kind of the frame
 *  5 byte  1 for the essential channel, 0 for the one of users
 *  6 short domain that sends
 *  8 short domain that receives
 * 10 short 0
 * 12 int   opening
 * 16 int   epoch
 * 20 long  run
 * 28 long  number
 * 36 long  position
 * 44 int   count
 * 48 int   CRC-32C of the 48 bytes before, and without TLS of the payload
 * </pre>
 *
 * @param length bytes of the payload
 * @param kind tells which frame it is, and what the following mean
 */
record FrameHeader(int length, byte kind, StreamId stream, int opening, int epoch, long run, long number,
        long position, int count) {

    static final int BYTES = 52;

    /** All domains are below it: the ids have 14 bits for them. */
    private static final int DOMAINS = 1 << 14;
    private static final int CHECKSUM = 48;
    private static final byte ESSENTIAL = 1;

    /** The part of a payload that the checksum covers on a wire. */
    static ByteBuffer covered(ByteBuffer payload, Wire wire) {
        return wire.detectsDamage() ? payload.slice(0, 0) : payload;
    }

    /**
     * Writes the header at the position of a buffer, with its checksum.
     *
     * @param payload as far as it is {@linkplain #covered covered}
     */
    void write(ByteBuffer target, ByteBuffer payload) {
        int start = target.position();
        target.putInt(length)
                .put(kind)
                .put(stream.channel() == Channel.ESSENTIAL ? ESSENTIAL : 0)
                .putShort((short) stream.from())
                .putShort((short) stream.to())
                .putShort((short) 0)
                .putInt(opening)
                .putInt(epoch)
                .putLong(run)
                .putLong(number)
                .putLong(position)
                .putInt(count)
                .putInt(checksum(target.duplicate().position(start), payload.duplicate()));
    }

    /**
     * Reads the header at the position of a buffer.
     *
     * @throws MalformedFrameException if a field has no meaning
     */
    static FrameHeader read(ByteBuffer source) {
        int length = source.getInt();
        byte kind = source.get();
        int channel = source.get();
        int from = source.getShort();
        int to = source.getShort();
        if (source.getShort() != 0 || length < 0 || (channel & ~ESSENTIAL) != 0 || from < 0 || from >= DOMAINS || to < 0
                || to >= DOMAINS) {
            throw new MalformedFrameException("These bytes are no frame");
        }
        FrameHeader header = new FrameHeader(length, kind,
                new StreamId(from, to, channel == ESSENTIAL ? Channel.ESSENTIAL : Channel.USER), source.getInt(),
                source.getInt(), source.getLong(), source.getLong(), source.getLong(), source.getInt());
        if (header.number < 0 || header.position < 0) {
            throw new MalformedFrameException("A frame has a negative number");
        }
        return header;
    }

    /**
     * Compares the checksum of a frame.
     *
     * @param header begins with the header
     * @param payload as far as it is {@linkplain #covered covered}
     * @throws MalformedFrameException if a byte changed on its way
     */
    static void verify(ByteBuffer header, ByteBuffer payload) {
        if (header.getInt(header.position() + CHECKSUM) != checksum(header, payload)) {
            throw new MalformedFrameException("The checksum of a frame is wrong");
        }
    }

    private static int checksum(ByteBuffer header, ByteBuffer payload) {
        CRC32C sum = new CRC32C();
        sum.update(header.limit(header.position() + CHECKSUM));
        sum.update(payload);
        return (int) sum.getValue();
    }
}
