package io.kay.internal.memory;

import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

import io.kay.internal.row.RowAccess;

/** An array of longs outside the heap. It is counted and saved like the rows of instances. One thread at a time. */
public final class Words {

    /** So many words are in one chunk, if the first is at a multiple of it. */
    public static final int GROUP = 64;

    private static final VarHandle IN_BYTES =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.nativeOrder());

    private final Chunks chunks;

    public Words(ChunkStorage storage) {
        chunks = new Chunks(storage, Long.BYTES, GROUP);
    }

    /** The number of words that some bytes take. */
    public static int forBytes(int bytes) {
        return (bytes + Long.BYTES - 1) >>> 3;
    }

    public long get(int index) {
        return chunks.chunk(index).get(RowAccess.LONG, chunks.offset(index));
    }

    public void set(int index, long value) {
        chunks.touch(index);
        chunks.chunk(index).set(RowAccess.LONG, chunks.offset(index), value);
    }

    /** The chunk of a word, for a loop that reads within its {@link #GROUP}. */
    public MemorySegment chunk(int index) {
        return chunks.chunk(index);
    }

    /** The offset of a word in its chunk. */
    public long offset(int index) {
        return chunks.offset(index);
    }

    /** Writes bytes, padded with zeros, and returns the index after them. */
    public int setBytes(int index, byte[] bytes) {
        int words = forBytes(bytes.length);
        byte[] padded = bytes.length % Long.BYTES == 0 ? bytes : Arrays.copyOf(bytes, words * Long.BYTES);
        for (int i = 0; i < words; i++) {
            set(index + i, (long) IN_BYTES.get(padded, i * Long.BYTES));
        }
        return index + words;
    }

    public byte[] getBytes(int index, int length) {
        byte[] padded = new byte[forBytes(length) * Long.BYTES];
        for (int at = 0; at < length; at += Long.BYTES) {
            IN_BYTES.set(padded, at, get(index + at / Long.BYTES));
        }
        return padded.length == length ? padded : Arrays.copyOf(padded, length);
    }

    /** Copies words to a lower index, or to a range that does not overlap. */
    public void copy(int from, int to, int count) {
        for (int i = 0; i < count; i++) {
            set(to + i, get(from + i));
        }
    }

    public void fill(int from, int to, long value) {
        for (int i = from; i < to; i++) {
            set(i, value);
        }
    }

    /**
     * Makes room for a number of words. New ones have unspecified values.
     *
     * @throws OutOfMemoryError if there is none
     */
    public void ensure(long count) {
        if (count > Integer.MAX_VALUE) {
            throw new OutOfMemoryError("No room for " + count * Long.BYTES + " bytes in one table of a partition: the"
                    + " limit is 16 GiB. Use more partitions");
        }
        chunks.ensure((int) count);
    }

    /** Releases the chunks that a number of words do not need. */
    public void trim(int count) {
        chunks.trim(count);
    }

    public long bytes() {
        return chunks.bytes();
    }

    /** The first words at a cut. Later writes do not change what the snapshot gets. */
    public ChunkImage image(String name, int count, ChunkSink sink) {
        return chunks.image(name, count, sink);
    }

    /** Gives the current snapshot one more chunk. Returns whether there was one. */
    public boolean saveNext() {
        return chunks.saveNext();
    }

    /** Takes over the chunks of a snapshot. Only while it has none. */
    public void restore(ChunkImage image, ChunkLoader loader) {
        chunks.restore(image, loader);
    }

    /** Marks all writes from now on, as those of the table with a number. */
    public void track(DirtyWords dirty, int table) {
        chunks.track(dirty, table);
    }

    /** Has room for as many words as a commit had. */
    public void restoreCount(int count) {
        chunks.restoreCount(count);
    }

    /** Applies what {@link DirtyWords#write} wrote, to tables in the order of their numbers. */
    public static void apply(ByteBuffer section, Words... tables) {
        DirtyWords.apply(section, Arrays.stream(tables).map(words -> words.chunks).toArray(Chunks[]::new));
    }
}
