package io.kay.internal.timer;

import io.kay.internal.guard.Invariants;
import io.kay.internal.memory.ChunkStorage;
import io.kay.internal.memory.KeyIndex;

/** Finds the row of a named timer. It is derived from the rows, and in no snapshot. One thread at a time. */
final class NameIndex {

    private final TimerRows rows;
    private final KeyIndex index;

    NameIndex(ChunkStorage storage, TimerRows rows) {
        this.rows = rows;
        this.index = new KeyIndex(storage);
    }

    int find(String name, int hash) {
        for (long entry = index.first(hash); entry != KeyIndex.NONE; entry = index.next(entry, hash)) {
            if (rows.name(index.row(entry)).equals(name)) {
                return index.row(entry);
            }
        }
        return TimerTable.NONE;
    }

    /**
     * Makes room for one more name.
     *
     * @throws OutOfMemoryError if there is none
     */
    void reserve(String name) {
        if (!index.reserve((int) TimerNames.hash(name))) {
            throw new OutOfMemoryError("No room for a named timer, as too many names in its partition have nearly the"
                    + " same hash. They were chosen to do harm; cancel those timers");
        }
    }

    void add(int row) {
        boolean added = index.add(rows.nameHash(row), row);
        assert added : Invariants.broken("a name is added only after its room is reserved");
    }

    /** A timer has moved to another row. */
    void moved(int from, int to) {
        index.moved(rows.nameHash(to), from, to);
    }

    void remove(int row) {
        index.remove(rows.nameHash(row), row);
    }

    /** Gives the memory back if no timer is left. Until then, later names use it again. */
    void trim() {
        if (rows.count() == 0) {
            index.clear();
        }
    }

    long bytes() {
        return index.bytes();
    }
}
