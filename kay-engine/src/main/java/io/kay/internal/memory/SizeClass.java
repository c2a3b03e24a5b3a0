package io.kay.internal.memory;

import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;

import io.kay.internal.commit.CommitOutput;
import io.kay.internal.row.RowAccess;

/**
 * The tails of one size. Each begins with eight bytes: the slot of its instance and the offset of its field. In a hole,
 * these bytes hold the neighbours in the list of holes, so that any hole can be unlinked at once. One thread at a time.
 *
 * <p>Snapshots save all places below the count. So a hole is zero behind its header, as is the unused rest of a tail.
 */
final class SizeClass {

    static final int HEADER = 2 * Integer.BYTES;

    private static final int NONE = -1;
    /** A hole's links are stored as {@code HOLE - link - 1}: negative, which a slot never is. */
    private static final int HOLE = -1;

    private final int bytes;
    final Chunks elements;
    private int count;
    int firstHole = NONE;
    int holes;
    /** Whether the three numbers above may differ from those in the last commit. */
    private boolean recounted;

    SizeClass(ChunkStorage storage, int bytes) {
        this.bytes = bytes;
        this.elements = new Chunks(storage, bytes);
    }

    int bytes() {
        return bytes;
    }

    /** Places in use, holes included. */
    int count() {
        return count;
    }

    /** Memory taken, in bytes. */
    long memory() {
        return elements.bytes();
    }

    MemorySegment chunk(int index) {
        return elements.chunk(index);
    }

    long offset(int index) {
        return elements.offset(index);
    }

    int slot(int index) {
        return chunk(index).get(RowAccess.INT, offset(index));
    }

    int field(int index) {
        return chunk(index).get(RowAccess.INT, offset(index) + Integer.BYTES);
    }

    void field(int index, int value) {
        touchHeader(index);
        chunk(index).set(RowAccess.INT, offset(index) + Integer.BYTES, value);
    }

    /** A place whose content is zero. */
    int allocate(int slot, int field) {
        recounted = true;
        int index;
        if (firstHole != NONE) {
            index = firstHole;
            takeOut(index);
        } else {
            index = count;
            elements.ensure(count + 1); // first, because it may run out of memory
            count++;
            clear(index, 0, bytes - HEADER);
        }
        set(index, slot, field);
        return index;
    }

    void free(int index) {
        recounted = true;
        if (index < count - 1) {
            clear(index, 0, bytes - HEADER);
            set(index, link(firstHole), link(NONE));
            if (firstHole != NONE) {
                field(firstHole, link(index));
            }
            firstHole = index;
            holes++;
            return;
        }
        count--;
        while (count > 0 && isHole(count - 1)) {
            takeOut(count - 1);
            count--;
        }
        elements.trim(count);
    }

    /** Whether enough places are empty to make compaction worthwhile. */
    boolean isWasteful() {
        return holes > count / 4;
    }

    /**
     * Moves the last tail into a hole.
     *
     * @return its new place
     */
    int moveLast() {
        int to = firstHole;
        int last = count - 1; // never a hole, see free
        takeOut(to);
        elements.touch(to);
        MemorySegment.copy(chunk(last), offset(last), chunk(to), offset(to), bytes);
        free(last);
        return to;
    }

    private void takeOut(int hole) {
        int next = link(slot(hole));
        int previous = link(field(hole));
        if (previous == NONE) {
            firstHole = next;
        } else {
            touchHeader(previous);
            chunk(previous).set(RowAccess.INT, offset(previous), link(next));
        }
        if (next != NONE) {
            field(next, link(previous));
        }
        holes--;
    }

    boolean isHole(int index) {
        return slot(index) < 0;
    }

    private void set(int index, int first, int second) {
        touchHeader(index);
        chunk(index).set(RowAccess.INT, offset(index), first);
        field(index, second);
    }

    private void touchHeader(int index) {
        elements.touch(index, offset(index), HEADER);
    }

    /** Announces a write to a range of the content of a tail. */
    void touch(int index, int at, int length) {
        if (!elements.isOpen(index)) {
            elements.touch(index, offset(index) + HEADER + at, length);
        }
    }

    /** Sets a range of the content of a tail to zero. */
    void clear(int index, int at, int length) {
        touch(index, at, length);
        MemorySegment chunk = chunk(index);
        long from = offset(index) + HEADER + at;
        switch (length) { // one number, as a list has removed it, is too little for a slice
            case Integer.BYTES -> chunk.set(RowAccess.INT, from, 0);
            case Long.BYTES -> chunk.set(RowAccess.LONG, from, 0);
            default -> chunk.asSlice(from, length).fill((byte) 0);
        }
    }

    /** As {@link Chunks#erase}, for the content of a tail between two offsets. */
    void erase(int index, int from, int to) {
        elements.erase(index, offset(index) + HEADER + from, to - from);
    }

    void writeCounts(int number, CommitOutput out) {
        if (recounted) {
            recounted = false;
            out.write(number);
            out.writeInt(count);
            out.writeInt(firstHole);
            out.writeInt(holes);
        }
    }

    void restoreCounts(ByteBuffer section) {
        count = section.getInt();
        firstHole = section.getInt();
        holes = section.getInt();
        elements.restoreCount(count);
    }

    TailImage image(int number, String name, ChunkSink snapshot) {
        return new TailImage(number, count, firstHole, holes, elements.image(name, count, snapshot));
    }

    boolean saveNext() {
        return elements.saveNext();
    }

    void restore(TailImage image, ChunkLoader loader) {
        count = image.count();
        firstHole = image.firstHole();
        holes = image.holes();
        elements.restore(image.chunks(), loader);
    }

    /** Converts a link to its stored form, and back. */
    private static int link(int value) {
        return HOLE - value - 1;
    }
}
