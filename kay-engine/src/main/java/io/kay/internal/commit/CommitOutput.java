package io.kay.internal.commit;

import java.io.OutputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;

import org.jspecify.annotations.Nullable;

/**
 * The bytes of a commit, on the heap, so that a full {@code kay.memory-limit} does not stop it. Numbers are big-endian,
 * as for {@link java.io.DataOutput}. One thread.
 *
 * <pre>
 * section: kind (1) | key (4) | length (4) | content
 * </pre>
 */
public final class CommitOutput extends OutputStream {

    static final int SECTION_HEADER = 9;

    private static final int FIRST_BYTES = 4096;

    private static final int MOST_OF_BASE_ON_HEAP = 1 << 20;

    private final int limit;
    private final int heapLimit;
    /** Has the bytes if they have outgrown the heap's share. */
    private @Nullable Arena arena;
    private ByteBuffer bytes = ByteBuffer.allocate(FIRST_BYTES);
    /** Where the content of the open section begins, 0 if none is open. */
    private int content;

    /** The commit has outgrown its limit, so a snapshot takes its place. */
    public static final class TooLargeException extends RuntimeException {

        private static final long serialVersionUID = 1L;

        public TooLargeException(int limit) {
            super("A commit has more than " + limit + " bytes");
        }

        /** For a commit that needs a snapshot for another reason than its size. */
        public TooLargeException(String reason) {
            super(reason);
        }
    }

    public CommitOutput(int limit) {
        this(limit, limit);
    }

    private CommitOutput(int limit, int heapLimit) {
        this.limit = limit;
        this.heapLimit = heapLimit;
    }

    /** An output for a snapshot. Nothing can take its place, so it moves off the heap if it is large. Close it. */
    public static CommitOutput ofSnapshot() {
        return new CommitOutput(Integer.MAX_VALUE - 64, MOST_OF_BASE_ON_HEAP);
    }

    /** Begins a section, and ends the one before. A section without content is left out. */
    public CommitOutput section(Section kind, int key) {
        endSection();
        content = room(SECTION_HEADER).put(kind.code()).putInt(key).putInt(0).position();
        return this;
    }

    private void endSection() {
        if (content > 0) {
            int length = bytes.position() - content;
            bytes.putInt(content - Integer.BYTES, length);
            if (length == 0) {
                bytes.position(content - SECTION_HEADER);
            }
            content = 0;
        }
    }

    /** The buffer itself, with room for this many bytes at its position. Any other write may replace it. */
    public ByteBuffer room(long more) {
        if (more > bytes.remaining()) {
            grow(bytes.position() + more);
        }
        return bytes;
    }

    private void grow(long needed) {
        if (needed > limit) {
            throw new TooLargeException(limit);
        }
        int capacity = Math.clamp(2L * bytes.capacity(), (int) needed, limit);
        if (capacity <= heapLimit) {
            bytes = ByteBuffer.allocate(capacity).put(bytes.flip());
        } else {
            moveOffHeap(capacity);
        }
    }

    @SuppressWarnings("MustBeClosedChecker") // closed with this
    private void moveOffHeap(int capacity) {
        try (Arena _ = arena) {
            arena = Arena.ofConfined();
            bytes = arena.allocate(capacity).asByteBuffer().put(bytes.flip());
        }
    }

    @Override
    public void write(int value) {
        room(1).put((byte) value);
    }

    @Override
    public void write(byte[] values) {
        write(values, 0, values.length);
    }

    @Override
    public void write(byte[] values, int from, int length) {
        room(length).put(values, from, length);
    }

    public void write(MemorySegment source, long from, long length) {
        int at = room(length).position();
        if (bytes.hasArray()) {
            MemorySegment.copy(source, ValueLayout.JAVA_BYTE, from, bytes.array(), at, (int) length);
        } else {
            MemorySegment.copy(source, from, MemorySegment.ofBuffer(bytes), 0, length);
        }
        bytes.position(at + (int) length);
    }

    public void writeInt(int value) {
        room(Integer.BYTES).putInt(value);
    }

    public void writeLong(long value) {
        room(Long.BYTES).putLong(value);
    }

    /** Whether no section has content so far. */
    public boolean isEmpty() {
        return bytes.position() <= SECTION_HEADER;
    }

    /** All sections, valid until the next write. */
    public ByteBuffer finish() {
        endSection();
        return bytes.slice(0, bytes.position());
    }

    /** Begins the next commit in the same memory. */
    public void clear() {
        bytes.clear();
        content = 0;
    }

    @Override
    public void close() {
        if (arena != null) {
            arena.close();
            arena = null;
        }
    }
}
