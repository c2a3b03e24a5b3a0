package io.kay.internal.row;

import static io.kay.internal.row.Pages.BODY;
import static io.kay.internal.row.Pages.BRANCH;
import static io.kay.internal.row.Pages.BUCKETS;
import static io.kay.internal.row.Pages.CHILD;
import static io.kay.internal.row.Pages.COUNT;
import static io.kay.internal.row.Pages.END;
import static io.kay.internal.row.Pages.FAN_OUT;
import static io.kay.internal.row.Pages.HEIGHT;
import static io.kay.internal.row.Pages.INLINE;
import static io.kay.internal.row.Pages.LEAF;
import static io.kay.internal.row.Pages.LIVE;
import static io.kay.internal.row.Pages.MARK;
import static io.kay.internal.row.Pages.PARENT;
import static io.kay.internal.row.Pages.ROOM;
import static io.kay.internal.row.Pages.ROOT;
import static io.kay.internal.row.Pages.SIZE;
import static io.kay.internal.row.Pages.START;
import static io.kay.internal.row.Pages.STUB;
import static io.kay.internal.row.Pages.TABLE;
import static io.kay.internal.row.Pages.UNHASHED;
import static io.kay.internal.row.Pages.UNIT;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Makes one change to a collection in {@link Pages}, and decides between that form and the flat one.
 *
 * <p>A full leaf shares its cells with a neighbour, and two full ones become three, as in a B* tree. At either end of
 * the collection, a new leaf begins instead. A node is freed when it is empty, and never merged. Once half of the value
 * is waste, all of it is packed again, which the removals since have paid for. A large value waits with that for the
 * first change of a call, when the undo need not save it.
 *
 * <p>Each change writes to its leaf and to all branches above, so the undo tells which subtrees are unchanged.
 *
 * <p>A collection is flat up to 4 KB. Beyond that it is a tree with leaves of 1 KB, until its elements take only 2 KB
 * again. A list descends by index, and a map by the first key below each child. A set is a list in the order of
 * insertion, whose hash table names the leaf of each element.
 *
 * <p>The undo saves a whole collection only if a call changes much of it, or if a callee changes it while the instance
 * has a kept run.
 *
 * <p>A flat value from Elm or a migration becomes a tree when it is next changed. Lists of single bytes, flat values
 * above 128 MB, and those of a run that has replayed a journal stay flat. The first tree of a domain turns one
 * commit into a snapshot, whose manifest says that there are pages.
 */
final class PageTree extends PageMemory {

    /** Leaves room for the nodes of one change below {@link Tails#MAX_BYTES}. */
    private static final int MOST_BYTES = Tails.MAX_BYTES - (16 << 10);
    private static final byte[] NO_CELL = {};

    /** Completes new pages before they are stored. */
    interface Finish {
        /** Returns false if the pages are of no use. */
        boolean apply(Elements pages);
    }

    PageTree(Tails tails, MemorySegment chunk, long row, int offset, int width) {
        super(tails, chunk, row, offset, width);
    }

    /**
     * Brings the value into the form for a change. Returns whether that is pages.
     *
     * @param index the first element that the change would shift in a flat value
     * @param added the bytes of the element that it writes
     */
    boolean prepare(int index, long added) {
        if (isPaged()) {
            packIfWasteful();
            if (added == 0 || Math.max(bytes, flatBytes()) + added + added / 4 <= MOST_BYTES) {
                return true;
            }
            makeFlat(); // the limit of a value is that of its flat form
            return false;
        }
        if (!mayConvert(added)) {
            return false;
        }
        boolean shifts = index < count() && flatEnd() - place(index) > Pages.LARGE;
        return (shifts || takeChanceToPack()) && pack(0, 0);
    }

    private int flatEnd() {
        return width > 0 ? bytes : number(SlottedPage.END);
    }

    /** Whether a flat value may become pages before so many bytes are added. */
    boolean mayConvert(long added) {
        return width != 1 && bytes > Pages.LARGE && bytes + added <= Tails.MAX_BYTES / 2 && tails.allowsPages()
                && flatEnd() + (width > 0 ? 0 : count() * SlottedPage.SLOT) > Pages.LARGE;
    }

    private void makeFlat() {
        int size = flatBytes();
        MemorySegment scratch = tails.scratch(size);
        MemorySegment flat = scratch != null ? scratch : MemorySegment.ofArray(new byte[size]);
        try {
            flatten(0, count(), flat, size);
            replaceAll(flat, size, count());
        } finally {
            tails.releaseScratch(flat);
        }
    }

    private boolean pack(int from, int to) {
        return pack(from, to, 0, _ -> true);
    }

    /** Packs all elements but those of a range. Returns false, and changes nothing, if there is no memory for that. */
    boolean pack(int from, int to, int buckets, Finish finish) {
        PageBuilder builder = new PageBuilder(this, from, to, buckets);
        int size = builder.bytes();
        MemorySegment scratch = size <= MOST_BYTES && tryReserve(size) ? tails.scratch(size) : null;
        if (scratch == null) {
            tails.packingPause = count() / 64;
            return false;
        }
        try {
            builder.build(scratch);
            if (!finish.apply(new Elements(scratch, 0, size, width))) {
                return false;
            }
            tails.beforePages();
            replaceAll(scratch, size, count() - (to - from));
            if (StateInvariants.areChecked()) {
                StateInvariants.require(StateInvariants.isSoundPath(this, from),
                        "the nodes above an element count what is below them");
            }
            return true;
        } finally {
            tails.releaseScratch(scratch);
        }
    }

    /** Whether pages are mostly waste, or their waste is about to take them to more than twice a flat value's memory. */
    boolean isWasteful() {
        int flat = flatBytes();
        int table = number(BUCKETS) * UNIT;
        int waste = bytes - table - flat - 2 * LEAF;
        int soon = bytes + bytes / 128 + 2 * LEAF;
        return waste > (table == 0 ? flat : flat / 2)
                || (waste > flat / 8 && soon - LEAF > 2 * flat && soon > capacity() && flat > Pages.LARGE);
    }

    /** Whether to pack now what could also wait. An attempt reads all elements, so a failed one is not repeated at once. */
    boolean takeChanceToPack() {
        if (tails.packingPause > 0) {
            tails.packingPause--;
            return false;
        }
        return isCheapToRewrite();
    }

    /** A set with a table is left to {@link PageHashes}, which fills the new table in the same step. */
    private void packIfWasteful() {
        if (number(TABLE) == 0 && isWasteful() && takeChanceToPack()) {
            var _ = pack(0, 0);
        }
    }

    void insert(int index, byte[] element) {
        int count = count();
        Objects.checkIndex(index, count + 1);
        int at = cell(Math.min(index, count - 1));
        change(index, index == count ? at + cellBytes(at) : at, 0, element);
        if (index == count && number(TABLE) == 0) {
            tails.openEnd(offset, new OpenEnd(this, leaf)); // any other write closes it
        }
        tidy();
    }

    void replace(int index, byte[] element) {
        int at = cell(index);
        change(index, at, cellBytes(at), element);
        tidy();
    }

    /** Removes elements that exist. */
    void remove(int from, int to) {
        if (to - from == count()) {
            replaceAll(MemorySegment.ofArray(NO_CELL), 0, 0);
            return;
        }
        if (to - from == 1 || to - from < count() / 4 || !pack(from, to)) {
            for (int left = to - from; left > 0; left--) {
                int at = cell(from);
                change(from, at, cellBytes(at), NO_CELL);
            }
        }
        tidy();
    }

    private void tidy() {
        int flat = flatBytes();
        if (flat <= Pages.SMALL && flat <= bytes) {
            makeFlat();
        } else {
            packIfWasteful();
        }
    }

    /** Replaces the bytes of one cell or of none, in the leaf that was just found, by an element or by nothing. */
    private void change(int index, int at, int removed, byte[] element) {
        int apart = Pages.bytesApart(element.length);
        boolean fits = filled(leaf) - removed + (apart > 0 ? STUB : element.length) <= ROOM;
        if (apart > 0 || !fits) {
            reserve(fits ? growthFor(apart) : apart + growthForLeaf());
        }
        tails.changed();
        if (number(UNHASHED) != 0) {
            dropTable();
        }
        int gone = removed == 0 ? 0 : elementBytes(element(at));
        if (gone > INLINE) {
            free(element(at), gone);
        }
        byte[] cell = apart > 0 ? storeApart(element) : element;
        int more = (cell.length > 0 ? 1 : 0) - (removed > 0 ? 1 : 0);
        if (fits) {
            splice(leaf, at, removed, cell, more);
        } else if (removed == 0 && (index == 0 || index == count())) {
            int end = addBeside(leaf, index > 0);
            int start = index > 0 ? BODY : LEAF;
            bounds(end, 0, start, start);
            splice(end, end + start, 0, cell, 1);
            leaf = end;
        } else {
            dropTable();
            spread(index - first, removed > 0, cell);
        }
        announce(COUNT, UNHASHED + Integer.BYTES - COUNT);
        put(COUNT, number(COUNT) + more);
        put(LIVE, number(LIVE) + element.length - gone);
        put(UNHASHED, number(TABLE) == 0 ? 0 : 1);
        forgetLeaf();
        if (StateInvariants.areChecked()) {
            StateInvariants.require(StateInvariants.isSoundPath(this, index),
                    "the nodes above an element count what is below them");
        }
    }

    private int filled(int node) {
        return number(node + END) - number(node + START);
    }

    /** A new leaf splits the full branches above it, and may need a new root. */
    private int growthForLeaf() {
        int growth = growthFor(LEAF);
        int node = number(leaf + PARENT);
        for (; node != 0 && number(node + SIZE) == FAN_OUT; node = number(node + PARENT)) {
            growth += BRANCH;
        }
        return node == 0 ? growth + BRANCH : growth;
    }

    private byte[] storeApart(byte[] element) {
        int block = allocate(Pages.bytesApart(element.length));
        write(block, element);
        byte[] stub = new byte[STUB];
        MemorySegment.ofArray(stub).set(RowAccess.INT, 0, MARK);
        MemorySegment.ofArray(stub).set(RowAccess.INT, Integer.BYTES, block);
        return stub;
    }

    /** Changes a leaf that has room. The cells on the shorter side move, as far as they can. */
    private void splice(int node, int at, int removed, byte[] cell, int more) {
        int start = node + number(node + START);
        int end = node + number(node + END);
        int growth = cell.length - removed;
        int left = at - start < end - at - removed ? Math.min(growth, start - node - BODY)
                : Math.max(0, end + growth - node - LEAF);
        int right = growth - left;
        move(start, at, -left);
        move(at + removed, end, right);
        erase(start, start - left);
        erase(end + right, end);
        write(at - left, cell);
        bounds(node, number(node + SIZE) + more, start - left - node, end + right - node);
        recount(node, more);
        if (number(node + SIZE) == 0) {
            unlink(node, LEAF);
        }
    }

    private void bounds(int node, int size, int start, int end) {
        report(node);
        announce(node + SIZE, END + Integer.BYTES - SIZE);
        put(node + SIZE, size);
        put(node + START, start);
        put(node + END, end);
    }

    private void recount(int node, int more) {
        for (int parent = number(node + PARENT); parent != 0; node = parent, parent = number(node + PARENT)) {
            add(Pages.below(parent, position(parent, node)), more);
        }
    }

    /** Spreads the cells of the full leaf and its emptier neighbour evenly, over one more leaf if they need it. */
    private void spread(int index, boolean replaces, byte[] cell) {
        List<Integer> leaves = withNeighbour();
        byte[] all = new byte[2 * ROOM + cell.length];
        int total = 0;
        for (int node : leaves) {
            int from = node + number(node + START);
            if (node == leaf) {
                int at = cell(first + index);
                copy(from, all, total, at - from);
                System.arraycopy(cell, 0, all, total + at - from, cell.length);
                total += at - from + cell.length;
                from = replaces ? at + cellBytes(at) : at;
            }
            copy(from, all, total, node + number(node + END) - from);
            total += node + number(node + END) - from;
        }
        // A leaf ends at most half a cell from its even share, so this margin lets all cells fit.
        if (total > leaves.size() * ROOM - INLINE) {
            leaves.add(1, addBeside(leaves.get(0), true));
        }
        Elements cells = new Elements(MemorySegment.ofArray(all), 0, total, width);
        for (int i = 0, to = 0; i < leaves.size(); i++) {
            int from = to;
            int size = 0;
            for (; to < total && to + cells.cellBytes(to) / 2 < total * (i + 1) / leaves.size(); size++) {
                to += cells.cellBytes(to);
            }
            int node = leaves.get(i);
            write(node + BODY, cells.read(from, to - from));
            erase(node + BODY + to - from, node + number(node + END));
            recount(node, size - number(node + SIZE));
            bounds(node, size, BODY, BODY + to - from);
            if (StateInvariants.areChecked()) {
                StateInvariants.require(StateInvariants.isSoundLeaf(this, node), "the cells of a leaf fill its bounds");
            }
        }
    }

    private List<Integer> withNeighbour() {
        List<Integer> leaves = new ArrayList<>();
        leaves.add(leaf);
        int parent = number(leaf + PARENT);
        if (parent != 0 && number(parent + SIZE) > 1) {
            int index = position(parent, leaf);
            int before = index == 0 ? 0 : number(Pages.child(parent, index - 1));
            int after = index == number(parent + SIZE) - 1 ? 0 : number(Pages.child(parent, index + 1));
            if (after == 0 || (before != 0 && filled(before) < filled(after))) {
                leaves.add(0, before);
            } else {
                leaves.add(after);
            }
        }
        return leaves;
    }

    private int newNode(int parent, int height) {
        int node = allocate(height == 0 ? LEAF : BRANCH);
        write(node, new byte[BODY]);
        put(node + PARENT, parent);
        put(node + HEIGHT, height);
        return node;
    }

    /** Adds an empty node before or after another one, with the same parent. */
    private int addBeside(int node, boolean after) {
        if (number(node + PARENT) == 0) {
            int root = newNode(0, number(node + HEIGHT) + 1);
            link(root, 0, node, count());
            set(ROOT, root);
        } else if (number(number(node + PARENT) + SIZE) == FAN_OUT) {
            split(number(node + PARENT));
        }
        int parent = number(node + PARENT);
        int added = newNode(parent, number(node + HEIGHT));
        link(parent, position(parent, node) + (after ? 1 : 0), added, 0);
        return added;
    }

    private void split(int branch) {
        int second = addBeside(branch, true);
        int kept = FAN_OUT / 2;
        for (int i = kept; i < FAN_OUT; i++) {
            link(second, i - kept, number(Pages.child(branch, i)), number(Pages.below(branch, i)));
        }
        erase(Pages.child(branch, kept), Pages.child(branch, FAN_OUT));
        set(branch + SIZE, kept);
        int moved = sum(second, FAN_OUT - kept);
        recount(branch, -moved);
        recount(second, moved);
    }

    private void link(int parent, int index, int node, int elements) {
        move(Pages.child(parent, index), Pages.child(parent, number(parent + SIZE)), CHILD);
        set(Pages.child(parent, index), node);
        set(Pages.below(parent, index), elements);
        add(parent + SIZE, 1);
        set(node + PARENT, parent);
    }

    /** Frees an empty node. That is never the root, as pages have at least one element. */
    private void unlink(int node, int size) {
        int parent = number(node + PARENT);
        int children = number(parent + SIZE);
        move(Pages.child(parent, position(parent, node) + 1), Pages.child(parent, children), -CHILD);
        erase(Pages.child(parent, children - 1), Pages.child(parent, children));
        set(parent + SIZE, children - 1);
        free(node, size);
        if (children == 1) {
            unlink(parent, BRANCH);
        }
    }
}
