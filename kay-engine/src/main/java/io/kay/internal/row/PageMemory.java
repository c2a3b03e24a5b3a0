package io.kay.internal.row;

import static io.kay.internal.row.Pages.FREE;
import static io.kay.internal.row.Pages.TOP;

import java.lang.foreign.MemorySegment;

/** Writes the bytes of {@link Pages} and keeps their free blocks. It announces each write to the undo and to commits. */
class PageMemory extends Elements {

    private static final int CHEAP_BYTES = 256 << 10;

    final Tails tails;
    private final MemorySegment chunk;
    private final long row;
    final int offset;
    private long word;

    PageMemory(Tails tails, MemorySegment chunk, long row, int offset, int width) {
        super(chunk, 0, 0, width);
        this.tails = tails;
        this.chunk = chunk;
        this.row = row;
        this.offset = offset;
        follow();
    }

    /** The size of an element to {@link Tails}. */
    private int step() {
        return Math.max(1, width);
    }

    private void follow() {
        word = tails.word(chunk, row, offset);
        memory = tails.chunk((int) word);
        base = tails.offset((int) word);
        bytes = Tails.used(word, step());
    }

    /** Gets the memory for more blocks, or throws. It comes before the first write, so no change fails halfway. */
    final void reserve(int more) {
        tails.reserve(chunk, row, offset, step(), number(TOP) + more + 1);
        follow();
    }

    /** Gets the memory for another form of the value, if there is any. */
    final boolean tryReserve(int size) {
        boolean reserved = tails.tryReserve(chunk, row, offset, step(), size);
        follow();
        return reserved;
    }

    /** The size up to which the value can grow without moving. */
    final int capacity() {
        return tails.capacity((int) word);
    }

    /** Whether writing all of the value now takes little heap, or not much more than the call has taken anyway. */
    final boolean isCheapToRewrite() {
        return bytes <= CHEAP_BYTES + 2 * tails.savedBytes(chunk, row, offset)
                || tails.mayRearrange(chunk, row, offset);
    }

    /** Replaces the value by one with so many of its elements. */
    final void replaceAll(MemorySegment value, int size, int elements) {
        if (elements == count()) {
            tails.rearrange(chunk, row, offset, step(), size);
        } else {
            tails.resize(chunk, row, offset, step(), 0, size);
        }
        follow();
        forgetLeaf();
        MemorySegment.copy(value, 0, memory, base, size);
    }

    final void announce(int at, int length) {
        tails.beforeUnreportedWrite(chunk, row, offset, word, step(), at, length);
    }

    /** Tells the index of the field, if it has one, that the elements of a leaf change. */
    final void report(int changedLeaf) {
        tails.report(chunk, row, offset, changedLeaf);
    }

    /** Writes a number whose place has been announced. */
    final void put(int at, int number) {
        memory.set(RowAccess.INT, base + at, number);
    }

    final void set(int at, int number) {
        announce(at, Integer.BYTES);
        put(at, number);
    }

    final void add(int at, int amount) {
        set(at, number(at) + amount);
    }

    final void write(int at, byte[] content) {
        if (content.length > 0) {
            announce(at, content.length);
            MemorySegment.copy(content, 0, memory, RowAccess.BYTE, base + at, content.length);
        }
    }

    final void move(int from, int to, int distance) {
        if (from < to && distance != 0) {
            announce(from + distance, to - from);
            MemorySegment.copy(memory, base + from, memory, base + from + distance, to - from);
        }
    }

    final void erase(int from, int to) {
        if (from < to) {
            announce(from, to - from);
            tails.clear((int) word, from, to - from);
        }
    }

    private static int freeList(int size) {
        return FREE + Pages.sizeClass(size) * Integer.BYTES;
    }

    /** By how much the value grows if one block of a size is allocated. */
    final int growthFor(int blockBytes) {
        return blockBytes == 0 || number(freeList(blockBytes)) != 0 ? 0 : blockBytes;
    }

    final int allocate(int blockBytes) {
        int block = number(freeList(blockBytes));
        if (block != 0) {
            set(freeList(blockBytes), number(block));
            return block;
        }
        block = number(TOP);
        if (StateInvariants.areChecked()) {
            StateInvariants.require(block + blockBytes < capacity(), "pages grow only into reserved memory");
        }
        tails.resize(chunk, row, offset, step(), bytes, Pages.valueBytes(block + blockBytes, width));
        follow();
        set(TOP, block + blockBytes);
        return block;
    }

    final void free(int block, int size) {
        erase(block, block + size);
        set(block, number(freeList(size)));
        set(freeList(size), block);
    }

    /** Gives up the hash table of a set, if it has one. */
    final void dropTable() {
        int table = number(Pages.TABLE);
        if (table != 0) {
            erase(table, table + number(Pages.BUCKETS) * Pages.UNIT);
            write(Pages.TABLE, new byte[FREE - Pages.TABLE]);
        }
    }
}
