package io.kay.imports;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

import org.jspecify.annotations.Nullable;

/**
 * Finds the keys that occur twice in a file, in linear time and with little heap. It divides their hashes into buckets,
 * which overflow into a temporary file, and then looks at one bucket after the other. For one thread.
 *
 * <pre>
 * | hash: 96 bits | row: int | line: long |
 * </pre>
 */
final class DuplicateKeys implements Closeable {

    private static final int BUCKETS = 256;
    private static final int CHUNK_BYTES = 24 * 512;

    interface Found {

        void duplicate(int row, long line, long firstLine);
    }

    private record Hash(long high, int low) {}

    private record Bucket(ByteBuffer last, List<Long> chunks) {}

    private final MessageDigest sha = Hashes.sha256();
    /** Odd, so that different numbers have different products. Random, so that no file can fill one bucket on purpose. */
    private final long multiplier = ThreadLocalRandom.current().nextLong() | 1;
    private final @Nullable Bucket[] buckets = new Bucket[BUCKETS];
    private @Nullable FileChannel overflow;

    void add(byte[] key, int row, long line) throws IOException {
        Hash hash = hashOf(key);
        int number = (int) (hash.high() >>> (Long.SIZE - Byte.SIZE));
        Bucket bucket = buckets[number];
        if (bucket == null) {
            bucket = new Bucket(ByteBuffer.allocate(CHUNK_BYTES), new ArrayList<>());
            buckets[number] = bucket;
        }
        ByteBuffer last = bucket.last().putLong(hash.high()).putInt(hash.low()).putInt(row).putLong(line);
        if (!last.hasRemaining()) {
            FileChannel file = overflow();
            bucket.chunks().add(file.position());
            last.flip();
            while (last.hasRemaining()) {
                file.write(last);
            }
            last.clear();
        }
    }

    /** A number, the usual key, is its own hash. The lowest bit tells it from the SHA-256 of any other key. */
    private Hash hashOf(byte[] key) {
        if (key.length == Long.BYTES) {
            return new Hash(ByteBuffer.wrap(key).order(ByteOrder.LITTLE_ENDIAN).getLong() * multiplier, 0);
        }
        ByteBuffer digest = ByteBuffer.wrap(sha.digest(key));
        return new Hash(digest.getLong(), digest.getInt() | 1);
    }

    private FileChannel overflow() throws IOException {
        if (overflow == null) {
            overflow = Source.temporaryFile();
        }
        return overflow;
    }

    /** Reports each row whose key an earlier one has, in no order. Call it once. */
    void report(Found found) throws IOException {
        ByteBuffer chunk = ByteBuffer.allocate(CHUNK_BYTES);
        Map<Hash, Long> firstLines = new HashMap<>();
        for (Bucket bucket : buckets) {
            if (bucket != null) {
                for (long position : bucket.chunks()) {
                    chunk.clear();
                    while (chunk.hasRemaining()) {
                        if (overflow().read(chunk, position + chunk.position()) < 0) {
                            throw new EOFException("a temporary file has shrunk");
                        }
                    }
                    scan(chunk.flip(), firstLines, found);
                }
                scan(bucket.last().flip(), firstLines, found);
                firstLines.clear();
            }
        }
    }

    private static void scan(ByteBuffer entries, Map<Hash, Long> firstLines, Found found) {
        while (entries.hasRemaining()) {
            Hash hash = new Hash(entries.getLong(), entries.getInt());
            int row = entries.getInt();
            long line = entries.getLong();
            Long first = firstLines.putIfAbsent(hash, line);
            if (first != null) {
                found.duplicate(row, line, first);
            }
        }
    }

    @Override
    public void close() throws IOException {
        if (overflow != null) {
            overflow.close();
        }
    }
}
