package io.kay.timer;

import io.kay.store.ChunkStorage;
import io.kay.store.Words;

/**
 * Finds the row of a named timer, by linear probing. A slot has the hash of the name in its upper half and the row plus
 * one in the lower; 0 is empty. One thread at a time.
 */
final class NameIndex {

    private final TimerRows rows;
    private final Words slots;
    /** A power of two, or 0. */
    private int size;
    private int used;

    NameIndex(ChunkStorage storage, TimerRows rows) {
        this.rows = rows;
        this.slots = new Words(storage);
    }

    int find(String name, int hash) {
        for (int slot = hash & (size - 1); used > 0 && slots.get(slot) != 0; slot = next(slot)) {
            int row = (int) slots.get(slot) - 1;
            if (hash(slots.get(slot)) == hash && rows.name(row).equals(name)) {
                return row;
            }
        }
        return TimerTable.NONE;
    }

    /** Makes room for one more name. */
    void reserve() {
        if (used >= size - size / 4) {
            rebuild(Math.max(Words.GROUP, 2 * size));
        }
    }

    void add(int row) {
        int hash = rows.nameHash(row);
        slots.set(slotOf(hash, 0), entry(hash, row));
        used++;
    }

    /** A timer has moved to another row. */
    void moved(int from, int to) {
        int hash = rows.nameHash(to);
        slots.set(slotOf(hash, entry(hash, from)), entry(hash, to));
    }

    void remove(int row) {
        int hash = rows.nameHash(row);
        int hole = slotOf(hash, entry(hash, row));
        for (int slot = next(hole); slots.get(slot) != 0; slot = next(slot)) {
            long entry = slots.get(slot);
            if (((slot - hash(entry)) & (size - 1)) >= ((slot - hole) & (size - 1))) { // its probe passes the hole
                slots.set(hole, entry);
                hole = slot;
            }
        }
        slots.set(hole, 0);
        used--;
    }

    /** Releases what the remaining names do not need. */
    void trim() {
        if (size > Words.GROUP && used < size / 8) {
            rebuild(used == 0 ? 0 : Math.max(Words.GROUP, 4 * Integer.highestOneBit(used)));
        }
    }

    long bytes() {
        return slots.bytes();
    }

    private void rebuild(int newSize) {
        slots.ensure(newSize);
        slots.trim(newSize);
        slots.fill(0, newSize, 0);
        size = newSize;
        used = 0;
        for (int row = 0; row < rows.count(); row++) {
            if (!rows.isFree(row) && !rows.isEnding(row)) {
                add(row);
            }
        }
    }

    private int slotOf(int hash, long entry) {
        int slot = hash & (size - 1);
        while (slots.get(slot) != entry) {
            slot = next(slot);
        }
        return slot;
    }

    private int next(int slot) {
        return (slot + 1) & (size - 1);
    }

    private static long entry(int hash, int row) {
        return (long) hash << Integer.SIZE | (row + 1);
    }

    private static int hash(long entry) {
        return (int) (entry >>> Integer.SIZE);
    }
}
