package io.kay.internal.row;

import static io.kay.internal.row.Pages.BRANCH;
import static io.kay.internal.row.Pages.FAN_OUT;
import static io.kay.internal.row.Pages.HEADER;
import static io.kay.internal.row.Pages.HEIGHT;
import static io.kay.internal.row.Pages.LEAF;
import static io.kay.internal.row.Pages.PARENT;
import static io.kay.internal.row.Pages.ROOT;
import static io.kay.internal.row.Pages.SIZE;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;

/** Reads a list or map by the leaves of its {@link Pages}, each named by its place. Only the owner of the row may. */
public final class Leaves {

    /** The size of a leaf. */
    public static final int BYTES = LEAF;

    private Leaves() {}

    /** All leaves, in order; none if the value is flat. */
    public static List<Integer> of(Tails tails, MemorySegment chunk, long row, StateField field) {
        List<Integer> leaves = new ArrayList<>();
        if (tails.hasPages(chunk, row, field)) {
            Elements pages = tails.elements(chunk, row, field);
            for (int index = 0; index < pages.count(); index += pages.number(pages.leaf + SIZE)) {
                var _ = pages.cell(index);
                leaves.add(pages.leaf);
            }
        }
        return leaves;
    }

    /** The elements of a leaf as a list or map, which is empty if there is no leaf at that place any longer. */
    public static Object elements(Tails tails, MemorySegment chunk, long row, StateField field, int leaf) {
        Elements pages = tails.elements(chunk, row, field);
        int first = pages.isPaged() ? firstIndex(pages, leaf) : -1;
        return StateReader.growing(field,
                first < 0 ? new byte[0] : pages.flat(first, first + pages.number(leaf + SIZE)));
    }

    /** The index at which a search of pages had best begin: that of the leaf which an index has just found, or 0. */
    public static int likelyIndex(Tails tails, MemorySegment chunk, long row, StateField field) {
        int leaf = tails.foundLeaf(chunk, row, field.offset());
        return Math.max(0, firstIndex(tails.elements(chunk, row, field), leaf));
    }

    /** Some elements of a value in either form, as a list or map. */
    public static Object range(Tails tails, MemorySegment chunk, long row, StateField field, int from, int to) {
        return StateReader.growing(field, tails.elements(chunk, row, field).flat(from, to));
    }

    /** The index of a leaf's first element, or -1. Any bytes may lie at the place, so each parent must name its child. */
    static int firstIndex(Elements pages, int leaf) {
        if (leaf < HEADER || leaf > pages.bytes - LEAF || pages.number(leaf + HEIGHT) != 0) {
            return -1;
        }
        int first = 0;
        for (int node = leaf, height = 1; node != pages.number(ROOT); height++) {
            int parent = pages.number(node + PARENT);
            if (parent < HEADER || parent > pages.bytes - BRANCH || pages.number(parent + HEIGHT) != height) {
                return -1;
            }
            int children = Math.min(FAN_OUT, pages.number(parent + SIZE));
            int index = 0;
            while (index < children && pages.number(Pages.child(parent, index)) != node) {
                first += pages.number(Pages.below(parent, index++));
            }
            if (index >= children) {
                return -1;
            }
            node = parent;
        }
        return first;
    }
}
