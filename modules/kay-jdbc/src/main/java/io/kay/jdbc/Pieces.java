package io.kay.jdbc;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import io.kay.internal.storage.file.Disk;

/**
 * Cuts files into pieces and packs them, in buffers that each call overwrites. A row resembles the one before it, so
 * their XOR is full of zero bytes. Leaving those out costs less than hashing and storing them; Deflate costs more, and
 * zstd needs native code. One thread.
 *
 * <pre>
 * length without trailing zero words (3) | lag in words, 0 for none (1) |
 * for each word, XOR the one a lag before it: a bit for each byte that is not zero (1) | those bytes
 * </pre>
 */
final class Pieces {

    static final int BYTES = 1 << 20;

    private static final long LOWEST_BITS = 0x0101_0101_0101_0101L;
    private static final long LOWER_BITS = 0x7f * LOWEST_BITS;

    private static final int LENGTH_BITS = 24;
    private static final int LONGEST_LAG = 64 * Long.BYTES;
    private static final int SAMPLE_BYTES = 2 * LONGEST_LAG;

    private final ByteBuffer plain = buffer(BYTES);
    private final ByteBuffer packed = buffer(Integer.BYTES + BYTES + BYTES / Long.BYTES);

    @FunctionalInterface
    interface Sink {
        void accept(String hash, ByteBuffer packed) throws SQLException, IOException;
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
        int lag = bestLag(length);
        packed.putInt(0, length | (lag / Long.BYTES) << LENGTH_BITS);
        int end = Integer.BYTES;
        for (int at = 0; at < length; at += Long.BYTES) {
            long word = plain.getLong(at) ^ earlier(at, lag);
            long used = usedBytes(word);
            packed.put(end, (byte) Long.compress(used, LOWEST_BITS));
            packed.putLong(end + 1, Long.compress(word, used * 0xff));
            end += 1 + Long.bitCount(used);
        }
        return packed.slice(0, end);
    }

    /** The size of a row, as far as a sample tells. So no layout must be known, and tails and indexes gain too. */
    private int bestLag(int length) {
        int best = 0;
        int fewest = Integer.MAX_VALUE;
        int from = (length / 2) & -Long.BYTES;
        for (int lag = 0; lag <= LONGEST_LAG; lag += Long.BYTES) {
            int bytes = 0;
            for (int at = from; at < Math.min(length, from + SAMPLE_BYTES); at += Long.BYTES) {
                bytes += Long.bitCount(usedBytes(plain.getLong(at) ^ earlier(at, lag)));
            }
            if (bytes < fewest) {
                fewest = bytes;
                best = lag;
            }
        }
        return best;
    }

    private long earlier(int at, int lag) {
        return lag == 0 || at < lag ? 0 : plain.getLong(at - lag);
    }

    /** 1 in each byte that is not zero. */
    private static long usedBytes(long word) {
        return ((((word & LOWER_BITS) + LOWER_BITS) | word) >>> 7) & LOWEST_BITS;
    }

    /** The bytes of a piece, up to its trailing zeros. */
    ByteBuffer unpack(ByteBuffer piece) {
        packed.put(0, piece, piece.position(), piece.remaining());
        int length = packed.getInt(0) & ((1 << LENGTH_BITS) - 1);
        int lag = (packed.getInt(0) >>> LENGTH_BITS) * Long.BYTES;
        int next = Integer.BYTES;
        for (int at = 0; at < length; at += Long.BYTES) {
            int used = Byte.toUnsignedInt(packed.get(next));
            long word = Long.expand(packed.getLong(next + 1), Long.expand(used, LOWEST_BITS) * 0xff);
            plain.putLong(at, word ^ earlier(at, lag));
            next += 1 + Integer.bitCount(used);
        }
        return plain.slice(0, length);
    }
}
