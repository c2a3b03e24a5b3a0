package io.kay.internal.memory;

import java.lang.foreign.MemorySegment;

import io.kay.internal.row.RowAccess;

/**
 * Maps the slots of one partition to rows, four bytes per slot. An entry is 0 if the slot was never used, row + 1 if
 * its instance is alive, and minus the last version if it is dead. One thread at a time.
 */
final class SlotMap {

    final Chunks entries;
    private long initialised;

    SlotMap(ChunkStorage storage) {
        entries = new Chunks(storage, Integer.BYTES);
    }

    /** Number of slots that may have a nonzero entry. */
    int size() {
        return (int) initialised;
    }

    int get(int slot) {
        return slot < initialised ? entries.chunk(slot).get(RowAccess.INT, entries.offset(slot)) : 0;
    }

    /** Replaces each of the first slots in an array by its row, or by a negative number if its instance is not alive. */
    void replaceByRows(int[] slots, int number) {
        if (slots[0] < initialised && entries.areInOneChunk(slots, number)) {
            MemorySegment chunk = entries.chunk(slots[0]);
            for (int i = 0; i < number; i++) {
                slots[i] = slots[i] < initialised ? chunk.get(RowAccess.INT, entries.offset(slots[i])) - 1 : -1;
            }
        } else {
            for (int i = 0; i < number; i++) {
                slots[i] = get(slots[i]) - 1;
            }
        }
    }

    void set(int slot, int entry) {
        if (slot >= initialised) {
            entries.ensure(slot + 1);
            initialise();
        }
        entries.touch(slot);
        write(slot, entry);
    }

    private void initialise() {
        while (initialised < entries.capacity()) {
            entries.touchUnmarked((int) initialised); // a commit has the size instead of the zeros
            write((int) initialised++, 0);
        }
    }

    /** Grows to the size that it had at a commit. */
    void restoreSize(int size) {
        if (size > initialised) {
            entries.restoreCount(size);
            initialise();
        }
    }

    private void write(int slot, int entry) {
        entries.chunk(slot).set(RowAccess.INT, entries.offset(slot), entry);
    }

    ChunkImage image(String name, ChunkSink snapshot) {
        return entries.image(name, initialised, snapshot);
    }

    boolean saveNext() {
        return entries.saveNext();
    }

    void restore(ChunkImage image, ChunkLoader loader) {
        entries.restore(image, loader);
        // Less than the capacity if memory ran out while it grew.
        initialised = image.parts().stream().mapToLong(ChunkPart::used).sum() / Integer.BYTES;
    }

    long bytes() {
        return entries.bytes();
    }
}
