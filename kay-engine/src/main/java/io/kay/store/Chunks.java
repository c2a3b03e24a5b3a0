package io.kay.store;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.kay.guard.Invariants;

/**
 * Elements of one size, numbered from 0, in chunks of up to 4 MiB. The first chunk starts small and doubles until it is
 * full-sized, so that a type with few instances takes little memory. One thread at a time.
 *
 * <p>Call {@link #touch} before writing to an element. It first copies a chunk that the current snapshot needs and has
 * not yet saved. Without snapshots the call costs one comparison.
 */
final class Chunks {

    /** Guard of a chunk that may be written. */
    private static final byte OPEN = 0;
    /** Guard of a chunk that must be copied for the current snapshot before it is written. */
    private static final byte PENDING = 1;
    /** Guard of a chunk that has not been written since it was saved. */
    private static final byte CLEAN = 2;
    /** Guard of a chunk that the current snapshot may still read. */
    private static final byte LENT = 3;

    private static final long FIRST_BYTES = 1 << 10;
    private static final long SMALL_BYTES = 64 << 10;

    private final ChunkStorage storage;
    private final int elementBytes;
    /** Number of elements whose bytes are mixed, a power of two. They are allocated and saved together. */
    private final int group;
    /** An element number shifted right by this is its chunk number. */
    private int shift;
    private long fullBytes;

    private MemorySegment[] chunks = new MemorySegment[0];
    private byte[] guards = new byte[0];
    /** By chunk: its part in the last snapshot; null once the chunk has been written. */
    private @Nullable ChunkPart[] parts = new ChunkPart[0];
    private ChunkSink sink = ChunkSink.NONE;
    /** The first chunk that may be pending. */
    private int nextPending;
    private long capacity;
    private long bytes;

    Chunks(ChunkStorage storage, int elementBytes) {
        this(storage, elementBytes, 1);
    }

    Chunks(ChunkStorage storage, int elementBytes, int group) {
        this.storage = storage;
        this.group = group;
        this.elementBytes = elementBytes;
        this.shift =
                Long.numberOfTrailingZeros(Long.highestOneBit(Math.max(group, storage.chunkBytes() / elementBytes)));
        this.fullBytes = (long) elementBytes << shift;
    }

    /** Announces a write to an element. */
    void touch(int element) {
        if (guards[element >>> shift] != OPEN) {
            open(element >>> shift);
        }
    }

    /** Whether {@link #touch} has nothing to do for an element. */
    boolean isOpen(int element) {
        return guards[element >>> shift] == OPEN;
    }

    /** Whether {@link #touch} will copy the chunk of an element. */
    boolean isPending(int element) {
        return guards[element >>> shift] == PENDING;
    }

    private void open(int index) {
        ChunkPart part = parts[index];
        if (part != null) {
            part.outdate();
        }
        if (guards[index] == PENDING) {
            copy(index);
        } else if (guards[index] == LENT) {
            sink.awaitReturn(Objects.requireNonNull(part));
        }
        guards[index] = OPEN;
        parts[index] = null;
    }

    private void copy(int index) {
        ChunkPart part = Objects.requireNonNull(parts[index]);
        if (!sink.isWanted()) {
            return;
        }
        try {
            MemorySegment copy = sink.memory(part.capacity());
            MemorySegment.copy(chunks[index], 0, copy, 0, part.used());
            sink.save(part, copy);
        } catch (OutOfMemoryError e) { // the snapshot fails, not the handler that is about to write
            sink.fail(e);
        }
    }

    /**
     * The parts of a snapshot taken now. From now on, chunks are copied before they are written.
     *
     * @param name prefix of the names of the parts
     * @param count number of elements in use, starting with 0
     */
    ChunkImage image(String name, long count, ChunkSink snapshot) {
        sink = snapshot;
        nextPending = 0;
        List<ChunkPart> image = new ArrayList<>();
        assert count <= capacity : Invariants.broken("a snapshot contains every element");
        long saved = Math.ceilDiv(count, group) * group;
        for (int i = 0; i < chunks.length; i++) {
            long used = Math.min(saved - ((long) i << shift), 1L << shift) * elementBytes;
            ChunkPart before = parts[i];
            if (used <= 0) {
                guards[i] = OPEN;
                parts[i] = null;
                continue;
            }
            ChunkPart part;
            if (guards[i] == CLEAN && before != null && before.saved() != null) {
                assert before.isFull() : Invariants.broken("only a chunk with a file of its own is linked");
                part = before.again();
            } else {
                guards[i] = PENDING;
                part = new ChunkPart(name, i, chunks[i].byteSize(), used, chunks[i].byteSize() == fullBytes);
            }
            parts[i] = part;
            image.add(part);
        }
        return new ChunkImage(shift, image);
    }

    /**
     * Gives the current snapshot a chunk that has not been written since the cut.
     *
     * @return whether there was one
     */
    boolean saveNext() {
        while (nextPending < chunks.length) {
            int index = nextPending++;
            if (guards[index] == PENDING) {
                ChunkPart part = Objects.requireNonNull(parts[index]);
                if (sink.borrow(part, chunks[index])) {
                    guards[index] = LENT;
                } else {
                    copy(index);
                    // A chunk that is still growing shares a file with others, so it cannot be linked.
                    guards[index] = part.isFull() ? CLEAN : OPEN;
                }
                return true;
            }
        }
        return false;
    }

    /** Takes over the chunks of a snapshot. Only while there are no chunks. */
    void restore(ChunkImage image, ChunkLoader loader) {
        if (!image.parts().isEmpty()) {
            shift = image.shift();
            fullBytes = (long) elementBytes << shift;
        }
        for (ChunkPart part : image.parts()) {
            append(loader.load(part));
            if (part.isFull()) {
                guards[chunks.length - 1] = CLEAN;
                parts[chunks.length - 1] = part;
            }
        }
    }

    /** The chunk of an element. */
    MemorySegment chunk(int element) {
        return chunks[element >>> shift];
    }

    /**
     * Whether the first elements in an array have the same chunk. In a loop over one chunk, the JIT checks the segment once
     * instead of for each element, which halves the instructions.
     */
    boolean areInOneChunk(int[] elements, int number) {
        int first = elements[0];
        int differences = 0;
        for (int i = 1; i < number; i++) {
            differences |= elements[i] ^ first;
        }
        return differences >>> shift == 0;
    }

    /** The offset of an element in its chunk. */
    long offset(int element) {
        return (long) (element & ((1 << shift) - 1)) * elementBytes;
    }

    /** Number of elements from this one to the end of its chunk, including it. */
    int restOfChunk(int element) {
        return (1 << shift) - (element & ((1 << shift) - 1));
    }

    /** Number of elements there is room for. */
    long capacity() {
        return capacity;
    }

    /** Memory taken, in bytes. */
    long bytes() {
        return bytes;
    }

    /** Makes room for elements 0 to {@code count - 1}. The contents of new room are unspecified. */
    void ensure(int count) {
        while (capacity < count) {
            if (chunks.length == 1 && chunks[0].byteSize() < fullBytes) {
                growFirst();
            } else {
                long first = Math.max(FIRST_BYTES, (long) group * elementBytes);
                add(chunks.length == 0 ? Math.min(fullBytes, first) : fullBytes);
            }
        }
    }

    private void growFirst() {
        MemorySegment small = chunks[0];
        open(0);
        MemorySegment large = storage.allocateForInstances(Math.min(fullBytes, 2 * small.byteSize()));
        MemorySegment.copy(small, 0, large, 0, small.byteSize());
        chunks[0] = large;
        bytes += large.byteSize() - small.byteSize();
        capacity = elements(large);
        storage.release(small);
    }

    private void add(long chunkBytes) {
        append(storage.allocateForInstances(chunkBytes));
    }

    private void append(MemorySegment chunk) {
        resize(chunks.length + 1);
        chunks[chunks.length - 1] = chunk;
        bytes += chunk.byteSize();
        capacity += elements(chunk);
    }

    private void resize(int length) {
        chunks = Arrays.copyOf(chunks, length);
        guards = Arrays.copyOf(guards, length);
        parts = Arrays.copyOf(parts, length);
    }

    private long elements(MemorySegment chunk) {
        return Math.min(1L << shift, chunk.byteSize() / elementBytes);
    }

    /**
     * Releases chunks that {@code count} elements do not need. Keeps half a chunk of slack, so that births and deaths
     * at a chunk boundary cost nothing. Also keeps a small first chunk.
     */
    void trim(int count) {
        long full = 1L << shift;
        while (chunks.length >= 2 ? count <= (chunks.length - 1) * full - full / 2
                : chunks.length == 1 && count == 0 && bytes > SMALL_BYTES) {
            MemorySegment last = chunks[chunks.length - 1];
            open(chunks.length - 1);
            resize(chunks.length - 1);
            capacity -= elements(last);
            bytes -= last.byteSize();
            storage.release(last);
        }
    }
}
