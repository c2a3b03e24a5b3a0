package io.kay.internal.commit;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.MemorySegment;
import java.util.Objects;
import java.util.function.LongFunction;

/** A ring of longs that leaves the heap when it grows large, as a log may have any number of commits. One thread. */
final class LongDeque {

    private static final int MOST_ON_HEAP = 512;

    private final LongFunction<MemorySegment> offHeap;
    private MemorySegment ring = MemorySegment.ofArray(new long[2]);
    /** A power of two. */
    private long capacity = 2;
    private long head;
    private long size;

    /** An empty ring that gets a number of bytes outside the heap from a function. */
    LongDeque(LongFunction<MemorySegment> offHeap) {
        this.offHeap = offHeap;
    }

    long size() {
        return size;
    }

    long get(long index) {
        return ring.getAtIndex(JAVA_LONG, (head + Objects.checkIndex(index, size)) & (capacity - 1));
    }

    void addFirst(long value) {
        makeRoom();
        head = (head - 1) & (capacity - 1);
        ring.setAtIndex(JAVA_LONG, head, value);
        size++;
    }

    void addLast(long value) {
        makeRoom();
        ring.setAtIndex(JAVA_LONG, (head + size) & (capacity - 1), value);
        size++;
    }

    long removeFirst() {
        long first = get(0);
        head = (head + 1) & (capacity - 1);
        size--;
        return first;
    }

    private void makeRoom() {
        if (size < capacity) {
            return;
        }
        MemorySegment larger = 2 * capacity <= MOST_ON_HEAP ? MemorySegment.ofArray(new long[2 * (int) capacity])
                : offHeap.apply(2 * ring.byteSize());
        long split = head * Long.BYTES;
        MemorySegment.copy(ring, split, larger, 0, ring.byteSize() - split);
        MemorySegment.copy(ring, 0, larger, ring.byteSize() - split, split);
        ring = larger;
        capacity *= 2;
        head = 0;
    }
}
