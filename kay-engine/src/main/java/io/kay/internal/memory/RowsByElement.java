package io.kay.internal.memory;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.function.IntConsumer;

import org.jspecify.annotations.Nullable;

import io.kay.internal.row.Tails;

/**
 * The index of a list. Each element has a <em>posting</em>: a number that an {@link IndexTable} finds by the element's
 * hash. The postings of a row are linked, as its list has changed by the time they have to be found again.
 *
 * <p>A list with pages has such a chain for each of its leaves instead, so a change costs only the leaves that it
 * writes. Before the first posting of a chain comes a negative <em>anchor</em>, which tells where the chain begins.
 */
final class RowsByElement implements IndexedRows, HashedRows {

    /** The end of a chain, and the anchor of a flat list. The anchors of leaves follow below it. */
    static final int NONE = -1;

    /** So many elements of a leaf count as one row. A lookup then needs few turns for the leaves that wait for it. */
    private static final int ELEMENTS_PER_ROW = 16;

    // An entry has three ints for the posting with its number, and one for the row with its number.
    private static final int ROW = 0;
    private static final int NEXT = 4;
    private static final int PREVIOUS = 8;
    private static final int FIRST_POSTING = 12;

    private final IndexedField list;
    private final IndexTable postings;
    private final IndexPages links;
    private int size;

    /** The lists with pages by their rows, those whose update is begun, and the marked leaves of all. */
    private final Map<Integer, IndexedLeaves> paged = new HashMap<>();
    private final SequencedSet<IndexedLeaves> begun = new LinkedHashSet<>();
    private int markedLeaves;

    RowsByElement(IndexedField list, ChunkStorage storage) {
        this.list = list;
        this.postings = new IndexTable(storage);
        this.links = new IndexPages(storage);
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public long bytes() {
        return postings.bytes() + links.bytes();
    }

    @Override
    public int count(int hash) {
        return postings.count(hash);
    }

    @Override
    public void rows(int hash, IntConsumer found) {
        postings.rows(hash, posting -> {
            int row = links.get(posting, ROW);
            IndexedLeaves leaves = leavesOf(row);
            if (leaves != null) {
                leaves.found = leaves.leaf(slotOf(anchorBefore(posting)));
            }
            found.accept(row);
        });
    }

    /** The leaf in which {@link #rows} has last found a row, or 0. The test of that candidate begins there. */
    int foundLeaf(int row) {
        IndexedLeaves leaves = leavesOf(row);
        return leaves == null ? 0 : leaves.found;
    }

    /** Learns which part of a list changes. Its row must be {@linkplain #update updated} afterwards. */
    void markLeaf(int row, int leaf) {
        IndexedLeaves leaves = leavesOf(row);
        if (leaves == null || leaves.allMarked) {
            return;
        }
        leaves.allMarked = leaf == Tails.WHOLE;
        markedLeaves -= leaves.marked.size();
        try {
            if (!leaves.allMarked) {
                leaves.marked.add(leaf);
            }
        } catch (OutOfMemoryError _) { // the change may be a rollback, which must not fail for an index
            leaves.allMarked = true;
        }
        markedLeaves += leaves.marked.size();
    }

    @Override
    public int append() {
        links.ensure(size);
        links.set(size, FIRST_POSTING, NONE);
        return update(size++);
    }

    @Override
    public int update(int row) {
        if (list.hasPages(row)) {
            return beginUpdate(row);
        }
        removeLeaves(row);
        List<?> elements = (List<?>) Objects.requireNonNull(list.value(row));
        replaceChain(row, NONE, elements);
        return list.work(row) + elements.size() / 2;
    }

    private int beginUpdate(int row) {
        removeAfter(row, NONE);
        IndexedLeaves leaves = paged.computeIfAbsent(row, IndexedLeaves::new);
        int markedBefore = leaves.marked.size();
        if (leaves.allMarked) {
            leaves.markAll(list.leaves(row));
        }
        if (!leaves.marked.isEmpty()) {
            begun.add(leaves);
        }
        int added = leaves.marked.size() - markedBefore;
        markedLeaves += added;
        return 1 + added;
    }

    @Override
    public int unfinished() {
        return markedLeaves;
    }

    @Override
    public int finishOne() {
        IndexedLeaves leaves = begun.getFirst();
        int leaf = leaves.marked.removeFirst();
        markedLeaves--;
        if (leaves.marked.isEmpty()) {
            begun.remove(leaves);
        }
        List<?> elements = list.elements(leaves.row, leaf);
        int slot = IndexedLeaves.slotOf(leaf);
        if (!elements.isEmpty() || leaves.leaf(slot) == leaf) { // another leaf may have the slot of one that is gone
            leaves.leaf(slot, elements.isEmpty() ? 0 : leaf);
            replaceChain(leaves.row, anchorOf(slot), elements);
        }
        return 1 + elements.size() / ELEMENTS_PER_ROW;
    }

    private void replaceChain(int row, int anchor, List<?> elements) {
        int previous = anchor;
        for (Object element : elements) {
            int hash = ValueHash.of(list.field(), element);
            int posting = after(row, previous);
            if (posting == NONE) {
                posting = postings.size();
                links.ensure(posting);
                postings.append(hash);
                insert(row, previous, posting, NONE);
            } else {
                postings.set(posting, hash);
            }
            previous = posting;
        }
        removeAfter(row, previous);
    }

    @Override
    public int shed(int row, int rows, int most) {
        IndexedLeaves leaves = leavesOf(row);
        if (leaves == null || (row < rows && list.hasPages(row))) {
            return 0;
        }
        leaves.allMarked = true; // the row may get pages again before all is shed
        int work = 0;
        for (int slot = 0; slot < leaves.slots() && work < most; slot++) {
            if (leaves.firstPosting(slot) != NONE) {
                int before = postings.size();
                removeAfter(row, anchorOf(slot));
                work += 1 + (before - postings.size()) / ELEMENTS_PER_ROW;
            }
        }
        return work;
    }

    /** A few rows may have most of the postings. */
    @Override
    public boolean isFasterAnew(int rows) {
        return IndexedRows.super.isFasterAnew(rows) && paged.keySet().stream().noneMatch(row -> row < rows);
    }

    @Override
    public void removeLast() {
        removeLeaves(size - 1);
        removeAfter(--size, NONE);
    }

    private void removeLeaves(int row) {
        IndexedLeaves leaves = leavesOf(row);
        if (leaves != null) {
            for (int slot = 0; slot < leaves.slots(); slot++) {
                removeAfter(row, anchorOf(slot));
            }
            markedLeaves -= leaves.marked.size();
            begun.remove(leaves);
            paged.remove(row);
        }
    }

    @Override
    public void clear() {
        size = 0;
        markedLeaves = 0;
        paged.clear();
        begun.clear();
        postings.clear();
        links.trim(0);
    }

    private @Nullable IndexedLeaves leavesOf(int row) {
        return paged.isEmpty() ? null : paged.get(row);
    }

    private static int anchorOf(int slot) {
        return NONE - 1 - slot;
    }

    private static int slotOf(int anchor) {
        return NONE - 1 - anchor;
    }

    private int anchorBefore(int posting) {
        int previous = posting;
        while (previous >= 0) {
            previous = links.get(previous, PREVIOUS);
        }
        return previous;
    }

    private int after(int row, int posting) {
        if (posting < NONE) {
            return Objects.requireNonNull(leavesOf(row)).firstPosting(slotOf(posting));
        }
        return posting == NONE ? links.get(row, FIRST_POSTING) : links.get(posting, NEXT);
    }

    private void insert(int row, int previous, int posting, int next) {
        links.set(posting, ROW, row);
        link(row, previous, posting);
        link(row, posting, next);
    }

    private void link(int row, int previous, int next) {
        if (previous < NONE) {
            Objects.requireNonNull(leavesOf(row)).firstPosting(slotOf(previous), next);
        } else {
            links.set(previous == NONE ? row : previous, previous == NONE ? FIRST_POSTING : NEXT, next);
        }
        if (next != NONE) {
            links.set(next, PREVIOUS, previous);
        }
    }

    /** The highest posting takes the number of each one that goes, so that the table has no gaps. */
    private void removeAfter(int row, int lastKept) {
        int kept = lastKept;
        for (int gone = after(row, kept); gone != NONE; gone = after(row, kept)) {
            link(row, kept, links.get(gone, NEXT));
            int highest = postings.size() - 1;
            if (highest != gone) {
                postings.set(gone, postings.hash(highest));
                insert(links.get(highest, ROW), links.get(highest, PREVIOUS), gone, links.get(highest, NEXT));
                kept = kept == highest ? gone : kept;
            }
            postings.removeLast();
        }
        links.trim(Math.max(size, postings.size()));
    }
}
