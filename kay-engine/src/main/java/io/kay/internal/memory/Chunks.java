package io.kay.internal.memory;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.zip.CRC32C;

import org.jspecify.annotations.Nullable;

import io.kay.internal.guard.Invariants;
import io.kay.internal.row.RowAccess;

/**
 * Elements of one size, numbered from 0, in chunks of up to 4 MiB. The first chunk starts small and doubles until it is
 * full-sized, so that a type with few instances takes little memory. One thread at a time.
 *
 * <p>Call {@link #touch} before writing to an element. If the current snapshot has not yet saved the chunk, that keeps
 * the bytes for it. With commits it also marks them. Without either, the call costs one comparison.
 */
final class Chunks {

    /** Guard of a chunk that may be written. */
    private static final byte OPEN = 0;
    /** Guard of a chunk that the current snapshot still needs as it was at the cut. */
    private static final byte PENDING = 1;
    /** Guard of a chunk that has not been written since it was saved. */
    private static final byte CLEAN = 2;
    /** Guard of a chunk that the current snapshot may still read. */
    private static final byte LENT = 3;
    /** Takes the place of {@link #OPEN} while changes are tracked. */
    private static final byte TRACKED = 4;

    /** Stored chunks are joined if a full one is now two to this power as large. */
    private static final int OUTGROWN_BITS = 3;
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
    /** By chunk: null unless it is pending and has been written. */
    private @Nullable ReplacedWords[] replaced = new ReplacedWords[0];
    private ChunkSink sink = ChunkSink.NONE;
    /** The first chunk that may be pending. */
    private int nextPending;
    private long capacity;
    private long bytes;
    /** Null unless changes are tracked. */
    private @Nullable DirtyWords dirty;
    /** Its number there. */
    private int table;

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
            announce(element >>> shift, offset(element), elementBytes);
        }
    }

    /** Announces a write to a range of bytes in the chunk of an element. */
    void touch(int element, long offset, long length) {
        if (guards[element >>> shift] != OPEN) {
            announce(element >>> shift, offset, length);
        }
    }

    /**
     * Announces writes anywhere in the chunk of an element. They are {@linkplain #mark marked} afterwards, or commits need
     * not contain them.
     */
    void touchUnmarked(int element) {
        if (guards[element >>> shift] != writable()) {
            open(element >>> shift);
        }
    }

    /** The same for a range of bytes in that chunk. */
    void touchUnmarked(int element, long offset, long length) {
        if (guards[element >>> shift] != writable()) {
            keepOrOpen(element >>> shift, offset, length);
        }
    }

    private void announce(int index, long offset, long length) {
        if (guards[index] != TRACKED) {
            keepOrOpen(index, offset, length);
        }
        if (dirty != null) {
            dirty.markBytes(table, index, offset, length);
        }
    }

    private byte writable() {
        return dirty == null ? OPEN : TRACKED;
    }

    /** Whether {@link #touch} has nothing to do for an element. */
    boolean isOpen(int element) {
        return guards[element >>> shift] == OPEN;
    }

    /** Whether a snapshot still needs the chunk of an element. */
    boolean isPending(int element) {
        return guards[element >>> shift] == PENDING;
    }

    /** Whether so many more replaced bytes would be too many for the chunk of an element, so that it is copied. */
    boolean willCopy(int element, long length) {
        ReplacedWords kept = replaced[element >>> shift];
        return kept != null && !kept.hasRoomFor(length);
    }

    private void keepOrOpen(int index, long offset, long length) {
        if (guards[index] != PENDING || !sink.isWanted() || !keep(index, offset, length)) {
            open(index);
        }
    }

    /** Keeps a range of a pending chunk for the snapshot. Returns false if the whole chunk must be copied instead. */
    private boolean keep(int index, long offset, long length) {
        ChunkPart part = Objects.requireNonNull(parts[index]);
        if (!part.isOutdated()) {
            part.outdate();
        }
        long saved = Math.min(length, part.used() - offset); // what is born behind the last element replaces nothing
        if (saved <= 0) {
            return true;
        }
        ReplacedWords kept = replaced[index];
        if (kept == null) {
            try {
                kept = new ReplacedWords(storage, part.capacity());
            } catch (OutOfMemoryError _) { // a copy can wait for memory
                return false;
            }
            replaced[index] = kept;
        }
        return kept.keep(chunks[index], offset, saved);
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
        guards[index] = writable();
        parts[index] = null;
    }

    private void copy(int index) {
        ChunkPart part = Objects.requireNonNull(parts[index]);
        try {
            if (sink.isWanted()) {
                MemorySegment copy = sink.memory(part.capacity());
                MemorySegment.copy(chunks[index], 0, copy, 0, part.used());
                ReplacedWords kept = replaced[index];
                if (kept != null) {
                    kept.rewind(copy);
                }
                assert checksum(copy, part) == part.checksum
                        : Invariants.broken("a chunk is saved as it was at the cut");
                sink.save(part, copy);
            }
        } catch (OutOfMemoryError e) { // the snapshot fails, not the handler that is about to write
            sink.fail(e);
        } finally {
            forgetReplaced(index);
        }
    }

    private void forgetReplaced(int index) {
        ReplacedWords kept = replaced[index];
        if (kept != null) {
            replaced[index] = null;
            kept.release();
        }
    }

    private static int checksum(MemorySegment bytes, ChunkPart part) {
        CRC32C crc = new CRC32C();
        crc.update(bytes.asSlice(0, part.used()).asByteBuffer());
        return (int) crc.getValue();
    }

    private static boolean noteChecksum(MemorySegment chunk, ChunkPart part) {
        part.checksum = checksum(chunk, part);
        return true;
    }

    /**
     * The parts of a snapshot taken now. From now on, what writes replace is kept until its chunk is saved.
     *
     * @param name prefix of the names of the parts
     * @param count number of elements in use, starting with 0
     */
    ChunkImage image(String name, long count, ChunkSink snapshot) {
        eraseRestOfGroup((int) count);
        sink = snapshot;
        nextPending = 0;
        List<ChunkPart> image = new ArrayList<>();
        assert count <= capacity : Invariants.broken("a snapshot contains every element");
        long saved = Math.ceilDiv(count, group) * group;
        for (int i = 0; i < chunks.length; i++) {
            long used = Math.min(saved - ((long) i << shift), 1L << shift) * elementBytes;
            ChunkPart before = parts[i];
            forgetReplaced(i); // of a snapshot that has failed
            if (used <= 0) {
                guards[i] = writable();
                parts[i] = null;
                continue;
            }
            ChunkPart part;
            // Removing the last elements writes nothing, but the file of the chunk still has them.
            if (guards[i] == CLEAN && before != null && before.saved() != null && before.used() == used) {
                assert before.isFull() : Invariants.broken("only a chunk with a file of its own is linked");
                part = before.again();
            } else {
                guards[i] = PENDING;
                part = new ChunkPart(name, i, chunks[i].byteSize(), used, chunks[i].byteSize() == fullBytes);
                assert noteChecksum(chunks[i], part);
            }
            parts[i] = part;
            image.add(part);
        }
        return new ChunkImage(shift, image);
    }

    /** The last group is saved whole, with elements that were removed and with what its memory held before. */
    private void eraseRestOfGroup(int count) {
        int used = count & (group - 1);
        if (used > 0) {
            for (long column = 0; column < elementWords(); column++) {
                erase(count, offset(count - used) + (column * group + used) * Long.BYTES,
                        (long) (group - used) * Long.BYTES);
            }
        }
    }

    /**
     * Sets unused bytes in the chunk of an element to zero, for a snapshot that is about to be taken. Commits do not get
     * them. If they are zero already, the chunk stays clean.
     */
    void erase(int element, long offset, long length) {
        MemorySegment chunk = chunk(element);
        long end = offset + length;
        long at = offset;
        while (at + Long.BYTES <= end && chunk.get(RowAccess.LONG, at) == 0) {
            at += Long.BYTES;
        }
        while (at < end && chunk.get(RowAccess.BYTE, at) == 0) {
            at++;
        }
        if (at < end) {
            touchUnmarked(element);
            chunk.asSlice(at, end - at).fill((byte) 0);
        }
    }

    /**
     * Gives the current snapshot a chunk that it still needs.
     *
     * @return whether there was one
     */
    boolean saveNext() {
        while (nextPending < chunks.length) {
            int index = nextPending++;
            if (guards[index] == PENDING) {
                ChunkPart part = Objects.requireNonNull(parts[index]);
                if (part.isOutdated()) { // it differs from what is saved, so it can be neither lent nor linked
                    open(index);
                } else if (sink.borrow(part, chunks[index])) {
                    guards[index] = LENT;
                } else {
                    copy(index);
                    // A chunk that is still growing shares a file with others, so it cannot be linked.
                    guards[index] = part.isFull() ? CLEAN : writable();
                }
                return true;
            }
        }
        return false;
    }

    /** Takes over the chunks of a snapshot. Only while there are no chunks. */
    void restore(ChunkImage image, ChunkLoader loader) {
        if (shift - image.shift() >= OUTGROWN_BITS) {
            restoreIntoLarger(image, loader);
            return;
        }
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

    /** The small chunks of a former, lower memory limit would become too many files and mappings as the table grows. */
    private void restoreIntoLarger(ChunkImage image, ChunkLoader loader) {
        int first = 0;
        for (ChunkPart part : image.parts()) {
            int end = first + (int) (part.used() / elementBytes);
            ensure(end, false);
            MemorySegment stored = loader.load(part);
            MemorySegment.copy(stored, 0, chunk(first), offset(first), part.used());
            storage.release(stored);
            first = end;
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
        ensure(count, true);
    }

    private void ensure(int count, boolean sparing) {
        while (capacity < count) {
            if (chunks.length == 1 && chunks[0].byteSize() < fullBytes) {
                growFirst(sparing);
            } else {
                long first = Math.max(FIRST_BYTES, (long) group * elementBytes);
                append(allocate(chunks.length == 0 ? Math.min(fullBytes, first) : fullBytes, sparing));
            }
        }
    }

    private void growFirst(boolean sparing) {
        MemorySegment small = chunks[0];
        open(0);
        MemorySegment large = allocate(Math.min(fullBytes, 2 * small.byteSize()), sparing);
        MemorySegment.copy(small, 0, large, 0, small.byteSize());
        chunks[0] = large;
        bytes += large.byteSize() - small.byteSize();
        capacity = elements(large);
        storage.release(small);
    }

    private MemorySegment allocate(long chunkBytes, boolean sparing) {
        return sparing ? storage.allocateForInstances(chunkBytes) : storage.allocate(chunkBytes);
    }

    private void append(MemorySegment chunk) {
        resize(chunks.length + 1);
        chunks[chunks.length - 1] = chunk;
        guards[chunks.length - 1] = writable();
        bytes += chunk.byteSize();
        capacity += elements(chunk);
    }

    private void resize(int length) {
        chunks = Arrays.copyOf(chunks, length);
        guards = Arrays.copyOf(guards, length);
        parts = Arrays.copyOf(parts, length);
        replaced = Arrays.copyOf(replaced, length);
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

    // Commits

    /** Marks all writes from now on, as those of the table with a number. */
    void track(DirtyWords words, int number) {
        words.add(number, this);
        dirty = words;
        table = number;
        for (int i = 0; i < guards.length; i++) {
            if (guards[i] == OPEN) {
                guards[i] = TRACKED;
            }
        }
    }

    /** Marks words of a page in the chunk of an element. */
    void mark(int element, int firstWord, boolean strided, long mask, long bits) {
        Objects.requireNonNull(dirty).mark(DirtyWords.key(table, element >>> shift, firstWord, strided), mask, bits);
    }

    MemorySegment numbered(int index) {
        return chunks[index];
    }

    int elementWords() {
        return elementBytes / Long.BYTES;
    }

    /** The words of a full chunk. */
    long chunkWords() {
        return fullBytes / Long.BYTES;
    }

    /** The words of the chunk with a number; 0 if there is none. */
    long wordsIn(int index) {
        return index < chunks.length ? chunks[index].byteSize() / Long.BYTES : 0;
    }

    /** Has room for as many elements as a commit had. Like a snapshot, they may take all of the memory limit. */
    void restoreCount(int count) {
        ensure(count, false);
        trim(count);
    }

    /** A chunk in which a commit is about to set words. */
    MemorySegment restoring(int index) {
        touchUnmarked(index << shift); // else the next snapshot would link the stale file
        return chunks[index];
    }

    /** Sets bits of a word, unless there is no room for it: then its element had been removed by the cut. */
    void restoreWord(long word, long value, long bits) {
        int index = (int) (word / chunkWords());
        long inChunk = word - index * chunkWords();
        if (inChunk < wordsIn(index)) {
            MemorySegment chunk = restoring(index);
            long offset = inChunk * Long.BYTES;
            chunk.set(RowAccess.LONG, offset, (chunk.get(RowAccess.LONG, offset) & ~bits) | value);
        }
    }
}
