package io.kay.internal.memory;

import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;

/**
 * What {@link RowsByElement} knows of one list with pages: the first posting of each leaf, and which leaves have
 * changed. A leaf is named by its offset in the list. Leaves do not overlap, so that offset divided by their size gives
 * each a <em>slot</em> of its own. Owner only.
 */
final class IndexedLeaves {

    final int row;
    final SequencedSet<Integer> marked = new LinkedHashSet<>();

    /** Whether any leaf may have changed, also one that is not marked. */
    boolean allMarked = true;

    /** The leaf in which a lookup has last found its hash, or 0. */
    int found;

    /** By slot: the leaf whose elements have postings, or 0, and the first of those. */
    private int[] leaves = {};
    private int[] firstPostings = {};

    IndexedLeaves(int row) {
        this.row = row;
    }

    static int slotOf(int leaf) {
        return leaf / io.kay.internal.row.Leaves.BYTES;
    }

    int slots() {
        return leaves.length;
    }

    int leaf(int slot) {
        return slot < leaves.length ? leaves[slot] : 0;
    }

    void leaf(int slot, int leaf) {
        int slots = leaves.length;
        if (slot >= slots) {
            leaves = Arrays.copyOf(leaves, 1 + slot + slot / 2);
            firstPostings = Arrays.copyOf(firstPostings, leaves.length);
            Arrays.fill(firstPostings, slots, leaves.length, RowsByElement.NONE);
        }
        leaves[slot] = leaf;
    }

    int firstPosting(int slot) {
        return firstPostings[slot];
    }

    void firstPosting(int slot, int posting) {
        firstPostings[slot] = posting;
    }

    /** Marks the leaves that the list has now, and those that it had. */
    void markAll(List<Integer> present) {
        marked.addAll(present);
        Arrays.stream(leaves).filter(leaf -> leaf != 0).forEach(marked::add);
        allMarked = false;
    }
}
