package io.kay.jdbc;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import io.kay.file.Disk;

/**
 * Cuts files into pieces and packs them, in buffers that each call overwrites. Rows are full of zero bytes, and leaving
 * those out costs less than hashing and storing them; Deflate costs more, and zstd needs native code. One thread.
 *
 * <pre>
 * length without trailing zero words (4) | for each word: a bit for each byte that is not zero (1) | those bytes
 * </pre>
 */
final class Pieces {

    static final int BYTES = 1 << 20;

    private static final long LOWEST_BITS = 0x0101_0101_0101_0101L;
    private static final long LOWER_BITS = 0x7f * LOWEST_BITS;

    private final ByteBuffer plain = buffer(BYTES);
    private final ByteBuffer packed = buffer(Integer.BYTES + BYTES + BYTES / Long.BYTES);

    @FunctionalInterface
    interface Sink {
        void accept(String hash, ByteBuffer packed) throws SQLException;
    }

    /** With a spare word, as whole words are read and written at the end too. */
    private static ByteBuffer buffer(int bytes) {
        return ByteBuffer.allocate(bytes + Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Returns the hashes of the packed pieces. */
    List<String> cut(Path file, Sink sink) throws IOException, SQLException {
        List<String> hashes = new ArrayList<>();
        try (FileChannel channel = FileChannel.open(file)) {
            long size = channel.size();
            for (long at = 0; at < size; at += BYTES) {
                int length = (int) Math.min(BYTES, size - at);
                Disk.read(channel, plain.slice(0, length), at);
                while (length >= Long.BYTES && plain.getLong(length - Long.BYTES) == 0) {
                    length -= Long.BYTES; // most of a chunk with few instances
                }
                ByteBuffer piece = pack(length);
                hashes.add(FileList.hash(piece.duplicate()));
                sink.accept(hashes.getLast(), piece);
            }
        }
        return hashes;
    }

    private ByteBuffer pack(int length) {
        plain.putLong(length, 0);
        packed.putInt(0, length);
        int end = Integer.BYTES;
        for (int at = 0; at < length; at += Long.BYTES) {
            long word = plain.getLong(at);
            long used = ((((word & LOWER_BITS) + LOWER_BITS) | word) >>> 7) & LOWEST_BITS; // 1 in each such byte
            packed.put(end, (byte) Long.compress(used, LOWEST_BITS));
            packed.putLong(end + 1, Long.compress(word, used * 0xff));
            end += 1 + Long.bitCount(used);
        }
        return packed.slice(0, end);
    }

    /** The bytes of a piece, up to its trailing zeros. */
    ByteBuffer unpack(ByteBuffer piece) {
        packed.put(0, piece, piece.position(), piece.remaining());
        int length = packed.getInt(0);
        int next = Integer.BYTES;
        for (int at = 0; at < length; at += Long.BYTES) {
            int used = Byte.toUnsignedInt(packed.get(next));
            plain.putLong(at, Long.expand(packed.getLong(next + 1), Long.expand(used, LOWEST_BITS) * 0xff));
            next += 1 + Integer.bitCount(used);
        }
        return plain.slice(0, length);
    }
}
