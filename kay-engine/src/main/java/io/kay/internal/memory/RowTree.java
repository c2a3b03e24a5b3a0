package io.kay.internal.memory;

import java.util.Arrays;

import io.kay.internal.guard.Invariants;

/**
 * Rows in the order of their keys: a B+ tree of two levels, whose root grows on the heap. The caller orders rows with
 * equal keys. A row leaves without any comparison, so it may have changed by then. One thread at a time.
 *
 * <p>A <em>place</em> names one row, or the end. Places grow with the order, and hold until the next change.
 */
public final class RowTree {

    private static final int INDEX_BITS = 7;
    private static final int INDEX_MASK = (1 << INDEX_BITS) - 1;
    /** Leaves are evened out or merged only if so much room remains. Else the next change could undo that. */
    private static final int SLACK = 8;

    private final Leaves leaves;
    /** The numbers of the leaves by their positions. None is empty. */
    private int[] root = {};
    /** By position, from 1: no key of that leaf is lower, and none of the leaf before it higher. */
    private long[] separators = {};
    private int leafCount;
    private int rows;

    /** Says where something lies among the rows with its key. */
    interface Ties {

        boolean liesAfter(int row);
    }

    RowTree(ChunkStorage storage) {
        leaves = new Leaves(storage);
    }

    long bytes() {
        return leaves.bytes();
    }

    // Reading

    public int end() {
        return leafCount << INDEX_BITS;
    }

    public int row(int place) {
        return leaves.row(root[place >> INDEX_BITS], place & INDEX_MASK);
    }

    long key(int place) {
        return leaves.key(root[place >> INDEX_BITS], place & INDEX_MASK);
    }

    public int next(int place) {
        return place(place >> INDEX_BITS, (place & INDEX_MASK) + 1);
    }

    public int previous(int place) {
        int before = (place >> INDEX_BITS) - 1;
        return (place & INDEX_MASK) > 0 ? place - 1 : place(before, sizeAt(before) - 1);
    }

    private int place(int position, int index) {
        return index < sizeAt(position) ? (position << INDEX_BITS) + index : (position + 1) << INDEX_BITS;
    }

    private int sizeAt(int position) {
        return leaves.size(root[position]);
    }

    /** The number of rows from one place up to another. Beyond {@code most}, it may return any higher number. */
    public int distance(int from, int to, int most) {
        int count = (to & INDEX_MASK) - (from & INDEX_MASK);
        for (int position = from >> INDEX_BITS; position < to >> INDEX_BITS && count <= most; position++) {
            count += sizeAt(position);
        }
        return from < to ? count : 0;
    }

    /** The place of the first row that follows something. */
    int seek(long key, Ties ties) {
        if (leafCount == 0) {
            return end();
        }
        int position = positionFor(key, ties);
        return place(position, indexFor(root[position], key, ties));
    }

    private int positionFor(long key, Ties ties) {
        int low = 1;
        int high = leafCount;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (key == separators[middle] ? liesAfter(root[middle], 0, key, ties) : key > separators[middle]) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low - 1;
    }

    private int indexFor(int leaf, long key, Ties ties) {
        int low = 0;
        int high = leaves.size(leaf);
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (liesAfter(leaf, middle, key, ties)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private boolean liesAfter(int leaf, int index, long key, Ties ties) {
        long other = leaves.key(leaf, index);
        return key == other ? ties.liesAfter(leaves.row(leaf, index)) : key > other;
    }

    // Changing

    /** The rows below this number can be inserted. */
    int rowLimit() {
        return rows;
    }

    void raiseRowLimit() {
        leaves.addRow(rows);
        rows++;
    }

    void lowerRowLimit() {
        remove(rows - 1);
        leaves.trim(leafCount, --rows);
    }

    void insert(int row, long key, Ties ties) {
        assert row < rows && leaves.leafOf(row) == Leaves.NONE : Invariants.broken("a tree has each row once");
        if (leafCount == 0) {
            addLeaf(0);
        }
        int position = positionFor(key, ties);
        if (sizeAt(position) == Leaves.CAPACITY) {
            makeRoom(position);
            position = positionFor(key, ties);
        }
        leaves.insert(root[position], indexFor(root[position], key, ties), key, row);
        assert isSound(position) : Invariants.broken("an insertion keeps the order of the leaves");
    }

    /** Whether the leaf at a position, if there is one, has rows, and their keys lie between its separators. */
    private boolean isSound(int position) {
        return position < 0 || position >= leafCount || (sizeAt(position) > 0
                && (position == 0 || separators[position] <= leaves.key(root[position], 0))
                && (position == leafCount - 1
                        || leaves.key(root[position], sizeAt(position) - 1) <= separators[position + 1]));
    }

    /** A neighbour helps if it can. Splits alone would leave the leaves half empty where keys ascend. */
    private void makeRoom(int position) {
        if (room(position - 1) > 0) {
            evenOut(position - 1);
            return;
        }
        if (room(position + 1) == 0) {
            addLeaf(position + 1);
        }
        evenOut(position);
    }

    private int room(int position) {
        return position >= 0 && position < leafCount ? Math.max(0, Leaves.CAPACITY - SLACK - sizeAt(position)) : 0;
    }

    private void evenOut(int left) {
        int surplus = (sizeAt(left) - sizeAt(left + 1)) / 2;
        if (surplus > 0) {
            leaves.move(root[left], sizeAt(left) - surplus, root[left + 1], 0, surplus);
        } else {
            leaves.move(root[left + 1], 0, root[left], sizeAt(left), -surplus);
        }
        separators[left + 1] = leaves.key(root[left + 1], 0);
        assert isSound(left) && isSound(left + 1) : Invariants.broken("a split keeps the order of the leaves");
    }

    private void addLeaf(int position) {
        leaves.addLeaf(leafCount);
        if (leafCount == root.length) {
            separators = Arrays.copyOf(separators, leafCount + leafCount / 2 + 1);
            root = Arrays.copyOf(root, separators.length);
        }
        shiftRoot(position, 1);
        root[position] = leafCount - 1;
    }

    private void shiftRoot(int position, int distance) {
        System.arraycopy(root, position, root, position + distance, leafCount - position);
        System.arraycopy(separators, position, separators, position + distance, leafCount - position);
        leafCount += distance;
    }

    /** Does nothing if the row is not there. */
    void remove(int row) {
        int leaf = leaves.leafOf(row);
        if (leaf != Leaves.NONE) {
            long key = leaves.remove(leaf, row);
            if (leaves.size(leaf) % SLACK == 0) {
                mergeIfSparse(positionOf(leaf, key));
            }
        }
    }

    /** Finds a leaf by a key that it has or just had. */
    private int positionOf(int leaf, long key) {
        int above = key == Long.MAX_VALUE ? leafCount : Arrays.binarySearch(separators, 1, leafCount, key + 1);
        int position = (above < 0 ? ~above : above) - 1;
        while (root[position] != leaf) {
            position--;
        }
        return position;
    }

    /** A leaf goes if its two neighbours have room for its rows. */
    private void mergeIfSparse(int position) {
        int toLeft = Math.min(sizeAt(position), room(position - 1));
        int toRight = sizeAt(position) - toLeft;
        if (toRight > room(position + 1)) {
            return;
        }
        if (toLeft > 0) {
            leaves.move(root[position], 0, root[position - 1], sizeAt(position - 1), toLeft);
        }
        if (toRight > 0) {
            leaves.move(root[position], 0, root[position + 1], 0, toRight);
            separators[position + 1] = leaves.key(root[position + 1], 0);
        }
        removeLeaf(position);
        assert isSound(position - 1) && isSound(position) : Invariants.broken("a merge keeps the order of the leaves");
    }

    /** The leaf with the highest number takes that of the empty one, so that memory can be given back. */
    private void removeLeaf(int position) {
        int empty = root[position];
        shiftRoot(position + 1, -1);
        int highest = leafCount;
        if (highest != empty) {
            root[positionOf(highest, leaves.key(highest, 0))] = empty;
            leaves.move(highest, 0, empty, 0, leaves.size(highest));
        }
        leaves.trim(leafCount, rows);
    }

    void clear() {
        leafCount = 0;
        rows = 0;
        leaves.trim(0, 0);
    }
}
