package io.kay.browser;

import java.lang.foreign.MemorySegment;
import java.util.ArrayDeque;
import java.util.Arrays;

import io.kay.Id;
import io.kay.internal.row.RowAccess;
import io.kay.internal.row.Rows;
import io.kay.internal.row.StateLayout;
import io.kay.internal.row.StateReader;

/**
 * The instances of one actor type in a page, in rows without gaps. When one dies, the last row takes its place. The ids
 * contain the incarnation of the page, as {@link Id#incarnation} describes.
 */
final class PageInstances implements Rows {

    /** Returned instead of a row when an id is not alive. */
    static final int NONE = -1;

    /** One more would be the address of all instances. */
    private static final int SLOTS = (1 << 16) - 1;
    private static final int VERSIONS = (1 << 8) - 1;

    private static final int DEAD = 0;
    private static final int UNBORN = -1;

    private final StateLayout layout;
    private final PageTails tails;
    /** The first id without its slot and version. */
    private final long first;

    private MemorySegment rows;
    private int count;
    /** By slot: the row plus one, {@link #DEAD} or {@link #UNBORN}. */
    private int[] places = new int[64];
    /** By slot, the version that was given out last. */
    private byte[] versions = new byte[64];
    private int slots;
    private final ArrayDeque<Integer> free = new ArrayDeque<>();

    PageInstances(StateLayout layout, PageTails tails, long first) {
        this.layout = layout;
        this.tails = tails;
        this.first = first;
        this.rows = Memory.of(layout.stride());
    }

    @Override
    public MemorySegment chunk(int row) {
        return rows;
    }

    @Override
    public long offset(int row) {
        return (long) row * layout.stride();
    }

    /** Number of living instances. */
    int count() {
        return count;
    }

    /** The id of the instance in a row. */
    long id(int row) {
        return StateReader.id(rows, offset(row));
    }

    private static int slot(long id) {
        return Id.slot(id) & SLOTS;
    }

    /** The id in a slot that was given out last. */
    private long newest(int slot) {
        return first + Id.bits(0, 0, slot, versions[slot] & VERSIONS);
    }

    /** Gives out an id. Its instance is unborn. */
    long reserve() {
        Integer used = free.poll();
        int slot = used == null ? slots++ : used;
        if (slot == SLOTS) {
            slots--;
            throw new IllegalStateException(
                    "A page has room for " + SLOTS + " instances of one actor type; let some die,"
                            + " or keep small things in lists");
        }
        if (slot == places.length) {
            places = Arrays.copyOf(places, 2 * slot);
            versions = Arrays.copyOf(versions, 2 * slot);
        }
        versions[slot]++;
        places[slot] = UNBORN;
        return newest(slot);
    }

    /** Takes an id back whose instance will not be born. */
    void release(long id) {
        places[slot(id)] = DEAD;
        reuse(slot(id));
    }

    private void reuse(int slot) {
        if ((versions[slot] & VERSIONS) < VERSIONS) {
            free.add(slot);
        }
    }

    /** The row of an instance, or {@link #NONE} if it is not alive. */
    int find(long id) {
        int slot = slot(id);
        return slot < slots && places[slot] > 0 && newest(slot) == id ? places[slot] - 1 : NONE;
    }

    /** Whether the id was given out, but the instance is not born yet. */
    boolean isUnborn(long id) {
        int slot = slot(id);
        return slot < slots && places[slot] == UNBORN && newest(slot) == id;
    }

    /** Creates the row of an unborn instance, with all state zero. */
    int add(long id) {
        int stride = layout.stride();
        if ((long) (count + 1) * stride > rows.byteSize()) {
            rows = Memory.larger(rows, count * stride, 2 * count * stride);
        }
        long row = offset(count);
        for (int at = 0; at < stride; at += Long.BYTES) {
            rows.set(RowAccess.LONG, row + at, 0L);
        }
        rows.set(RowAccess.LONG, row + StateLayout.ID_OFFSET, id);
        places[slot(id)] = ++count;
        return count - 1;
    }

    /** Removes the instance in a row. If that is not the last row, the last row takes its place. */
    void remove(int row) {
        int slot = slot(id(row));
        tails.remove(rows, offset(row));
        int last = --count;
        if (row != last) {
            MemorySegment.copy(rows, offset(last), rows, offset(row), layout.stride());
            places[slot(id(row))] = row + 1;
        }
        places[slot] = DEAD;
        reuse(slot);
    }
}
