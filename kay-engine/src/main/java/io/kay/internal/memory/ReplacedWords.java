package io.kay.internal.memory;

import java.lang.foreign.MemorySegment;

import io.kay.internal.guard.Invariants;
import io.kay.internal.row.RowAccess;

/**
 * What writes have replaced in one chunk since the cut of a snapshot. With it, a later copy of the chunk can be turned
 * back into the chunk at the cut. It is a stack that takes memory as it grows, up to a quarter of the chunk. Owner only.
 *
 * <pre>
 * entry: the replaced bytes, in whole words | their offset in the chunk (4) | their number (4)
 * </pre>
 */
final class ReplacedWords {

    /** Beyond this part of a chunk, one copy of the whole costs less. */
    private static final int PART = 4;
    private static final int PAGE = 4 << 10;
    private static final int TRAILER = 2 * Integer.BYTES;

    private final ChunkStorage storage;
    private final MemorySegment stack;
    private long size;
    /** The bytes of the stack that count against the memory limit. */
    private long counted;
    /** The range of the newest entry. */
    private long lastFrom;
    private long lastTo;

    /** @throws OutOfMemoryError if the operating system refuses the addresses */
    ReplacedWords(ChunkStorage storage, long chunkBytes) {
        long room = chunkBytes / PART;
        this.storage = storage;
        // A mapping would take a whole page for a small chunk.
        this.stack = room <= PAGE ? MemorySegment.ofArray(new byte[(int) room]) : storage.reserve(room);
    }

    boolean hasRoomFor(long bytes) {
        return size + bytes + TRAILER <= stack.byteSize();
    }

    /** Keeps the words that overlap a range, before it is written. Returns false if there is no room or no memory. */
    boolean keep(MemorySegment chunk, long offset, long length) {
        long from = offset & -Long.BYTES;
        long to = (offset + length + Long.BYTES - 1) & -Long.BYTES;
        if (from >= lastFrom && to <= lastTo) { // only the oldest value of a word matters
            return true;
        }
        long bytes = to - from;
        if (to > chunk.byteSize() || !hasRoomFor(bytes) || !count(size + bytes + TRAILER)) {
            return false;
        }
        MemorySegment.copy(chunk, from, stack, size, bytes);
        size += bytes + TRAILER;
        stack.set(RowAccess.LONG, size - TRAILER, from << Integer.SIZE | bytes);
        lastFrom = from;
        lastTo = to;
        return true;
    }

    private boolean count(long needed) {
        if (needed > counted && stack.isNative()) {
            long more = Math.ceilDiv(needed - counted, PAGE) * PAGE;
            if (!storage.countReserved(more)) {
                return false;
            }
            counted += more;
        }
        return true;
    }

    /** Turns a copy of the present chunk into the chunk at the cut. The oldest value of a word is written last. */
    void rewind(MemorySegment copy) {
        long at = size;
        while (at > 0) {
            long trailer = stack.get(RowAccess.LONG, at - TRAILER);
            int bytes = (int) trailer;
            at -= TRAILER + bytes;
            MemorySegment.copy(stack, at, copy, trailer >>> Integer.SIZE, bytes);
        }
        assert at == 0 : Invariants.broken("the entries fill the stack without a gap");
    }

    void release() {
        if (stack.isNative()) {
            storage.releaseReserved(stack, counted);
        }
    }
}
