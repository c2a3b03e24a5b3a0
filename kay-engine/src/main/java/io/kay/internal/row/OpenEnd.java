package io.kay.internal.row;

import static io.kay.internal.row.Pages.COUNT;
import static io.kay.internal.row.Pages.END;
import static io.kay.internal.row.Pages.HEIGHT;
import static io.kay.internal.row.Pages.INLINE;
import static io.kay.internal.row.Pages.LEAF;
import static io.kay.internal.row.Pages.LIVE;
import static io.kay.internal.row.Pages.PARENT;
import static io.kay.internal.row.Pages.ROOT;
import static io.kay.internal.row.Pages.SIZE;

import java.lang.foreign.MemorySegment;

/**
 * The last leaf of {@link Pages} to which a call has just appended. The undo, the commit and the index already know that
 * the leaf and its counts change. So further appends announce only their own bytes, and a long run of them saves little.
 */
final class OpenEnd {

    private final int leaf;
    /** The places of all numbers that count the elements of the leaf. */
    private final int[] counts;
    private int end;

    OpenEnd(Elements pages, int leaf) {
        this.leaf = leaf;
        this.end = pages.number(leaf + END);
        this.counts = new int[2 + pages.number(pages.number(ROOT) + HEIGHT)];
        counts[0] = COUNT;
        counts[1] = leaf + SIZE;
        for (int i = 2, node = leaf; i < counts.length; i++) {
            node = pages.number(node + PARENT);
            counts[i] = Pages.below(node, pages.number(node + SIZE) - 1);
        }
    }

    boolean hasRoom(int bytes) {
        return bytes <= Math.min(INLINE, LEAF - end);
    }

    /** Where the next element goes. */
    int place() {
        return leaf + end;
    }

    void write(MemorySegment tail, long base, byte[] element) {
        if (StateInvariants.areChecked()) {
            StateInvariants.require(tail.get(RowAccess.INT, base + leaf + END) == end,
                    "an open end is that of its leaf");
        }
        MemorySegment.copy(element, 0, tail, RowAccess.BYTE, base + leaf + end, element.length);
        end += element.length;
        tail.set(RowAccess.INT, base + leaf + END, end);
        tail.set(RowAccess.INT, base + LIVE, tail.get(RowAccess.INT, base + LIVE) + element.length);
        for (int at : counts) {
            tail.set(RowAccess.INT, base + at, tail.get(RowAccess.INT, base + at) + 1);
        }
    }
}
