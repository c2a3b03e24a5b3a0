package io.kay.state;

import static io.kay.state.Pages.BRANCH;
import static io.kay.state.Pages.FAN_OUT;
import static io.kay.state.Pages.HEADER;
import static io.kay.state.Pages.HEIGHT;
import static io.kay.state.Pages.LEAF;
import static io.kay.state.Pages.PARENT;
import static io.kay.state.Pages.ROOT;
import static io.kay.state.Pages.SIZE;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;

/** Reads a list or map by the leaves of its {@link Pages}, each named by its place. Only the owner of the row may. */
public final class Leaves {

    /** The size of a leaf. */
    public static final int BYTES = LEAF;

    private Leaves() {}

    /** A leaf that was written, or a whole subtree that was not. */
    record Part(int node, int elements, boolean written) {}

    /** All leaves, in order; none if the value is flat. */
    public static List<Integer> of(Tails tails, MemorySegment chunk, long row, StateField field) {
        List<Integer> leaves = new ArrayList<>();
        if (tails.hasPages(chunk, row, field)) {
            Elements pages = Elements.of(tails, chunk, row, field);
            for (int index = 0; index < pages.count(); index += pages.number(pages.leaf + SIZE)) {
                var _ = pages.cell(index);
                leaves.add(pages.leaf);
            }
        }
        return leaves;
    }

    /** The elements of a leaf as a list or map, which is empty if there is no leaf at that place any longer. */
    public static Object elements(Tails tails, MemorySegment chunk, long row, StateField field, int leaf) {
        Elements pages = Elements.of(tails, chunk, row, field);
        int first = pages.isPaged() ? firstIndex(pages, leaf) : -1;
        return StateReader.growing(field,
                first < 0 ? new byte[0] : pages.flat(first, first + pages.number(leaf + SIZE)));
    }

    /** The index at which a search of pages had best begin: that of the leaf which an index has just found, or 0. */
    public static int likelyIndex(Tails tails, MemorySegment chunk, long row, StateField field) {
        int leaf = tails.foundLeaf(chunk, row, field.offset());
        return Math.max(0, firstIndex(Elements.of(tails, chunk, row, field), leaf));
    }

    /** Some elements of a value in either form, as a list or map. */
    public static Object range(Tails tails, MemorySegment chunk, long row, StateField field, int from, int to) {
        return StateReader.growing(field, Elements.of(tails, chunk, row, field).flat(from, to));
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

    /** The leaves that an undo changes, brings back or removes, or only {@link Tails#WHOLE}. */
    static List<Integer> restoredBy(TailUndo.Image undo, Elements now) {
        EarlierElements earlier = undo.savedFrom() > 0 && now.isPaged() ? new EarlierElements(now, undo) : null;
        if (earlier == null || !earlier.isPaged()) {
            return List.of(Tails.WHOLE);
        }
        List<Integer> leaves = new ArrayList<>();
        for (Elements pages : List.of(now, earlier)) {
            for (Part part : parts(pages, earlier)) {
                if (part.written()) {
                    leaves.add(part.node());
                }
            }
        }
        return leaves;
    }

    /** All of the earlier or the later pages, in order. */
    static List<Part> parts(Elements pages, EarlierElements writes) {
        List<Part> parts = new ArrayList<>();
        addParts(pages, writes, pages.number(ROOT), pages.number(pages.number(ROOT) + HEIGHT), pages.count(), parts);
        return parts;
    }

    private static void addParts(Elements pages, EarlierElements writes, int node, int height, int elements,
            List<Part> parts) {
        boolean written = writes.isWritten(node, node + (height == 0 ? LEAF : BRANCH));
        if (height == 0 || !written) {
            parts.add(new Part(node, elements, written));
            return;
        }
        for (int i = 0, children = pages.number(node + SIZE); i < children; i++) {
            addParts(pages, writes, pages.number(Pages.child(node, i)), height - 1, pages.number(Pages.below(node, i)),
                    parts);
        }
    }
}
