package io.kay.internal.storage.file;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.HexFormat;
import java.util.zip.CRC32C;

/** CRC32C of bytes on the heap, off the heap and in files. */
public final class Checksum {

    private Checksum() {}

    public static int of(ByteBuffer... parts) {
        CRC32C crc = new CRC32C();
        for (ByteBuffer part : parts) {
            crc.update(part);
        }
        return (int) crc.getValue();
    }

    public static int of(byte[] bytes, int length) {
        return of(ByteBuffer.wrap(bytes, 0, length));
    }

    /** The checksum of a range of bytes in a file. */
    public static int of(FileChannel file, long offset, long length) throws IOException {
        CRC32C crc = new CRC32C();
        // On the heap: a direct buffer for each file would be new memory, and be kept until a garbage collection.
        update(crc, file, offset, length, ByteBuffer.allocate((int) Math.min(Disk.PIECE, Math.max(1, length))));
        return (int) crc.getValue();
    }

    /** Adds a range of bytes in a file to a checksum, through a buffer. */
    static void update(CRC32C crc, FileChannel file, long offset, long length, ByteBuffer buffer) throws IOException {
        long at = offset;
        long end = offset + length;
        while (at < end) {
            buffer.clear().limit((int) Math.min(buffer.capacity(), end - at));
            int read = file.read(buffer, at);
            if (read < 0) {
                throw new EOFException("it ends at " + at + ", not at " + end);
            }
            crc.update(buffer.flip());
            at += read;
        }
    }

    public static String show(int crc) {
        return HexFormat.of().toHexDigits(crc);
    }
}
