package io.kay.internal.timer;

import static io.kay.internal.timer.SystemTime.NEVER;

import java.lang.foreign.MemorySegment;

import io.kay.internal.memory.ChunkStorage;
import io.kay.internal.row.RowAccess;

/**
 * A tournament tree of times. Node 1 is the root, and node n has the earlier time of nodes 2n and 2n + 1. One thread at
 * a time.
 */
final class DueTree {

    private static final int MIN_LEAVES = 16;

    private final ChunkStorage storage;
    /** In one piece, as a search reads many nodes. No snapshot contains them. */
    private MemorySegment nodes = MemorySegment.NULL;
    /** A power of two, or 0. Also the node of the first leaf. */
    private int leaves;

    DueTree(ChunkStorage storage) {
        this.storage = storage;
    }

    private long time(int node) {
        return nodes.get(RowAccess.LONG, (long) node * Long.BYTES);
    }

    private void time(int node, long time) {
        nodes.set(RowAccess.LONG, (long) node * Long.BYTES, time);
    }

    long earliest() {
        return leaves == 0 ? NEVER : time(1);
    }

    /** The first leaf with the earliest time. */
    int first() {
        long earliest = earliest();
        int node = 1;
        for (int levels = Integer.numberOfTrailingZeros(leaves); levels > 0; levels--) {
            node = 2 * node + (int) ((earliest - time(2 * node)) >>> 63); // a branch would be mispredicted
        }
        return node - leaves;
    }

    /**
     * Finds the leaves up to a time, which is not before the earliest, level by level.
     *
     * @return their number; if that is more than half the length of the arrays, the search was given up
     */
    int leavesUntil(long time, int[] found, int[] spare) {
        int count = 1;
        found[0] = 0;
        for (int level = 2; level <= leaves && 2 * count <= found.length; level *= 2) {
            int children = 2 * count;
            for (int i = 0; i < children; i++) {
                int child = 2 * found[i / 2] + i % 2;
                spare[i] = child | (int) ((time - time(level + child)) >> 63); // -1 if it is later
            }
            count = 0;
            for (int i = 0; i < children; i++) {
                found[count] = spare[i];
                count += ~spare[i] >>> 31;
            }
        }
        return count;
    }

    long get(int leaf) {
        return time(leaves + leaf);
    }

    void set(int leaf, long time) {
        long earliest = time;
        for (int node = leaves + leaf; node > 0 && time(node) != earliest; node >>>= 1) {
            time(node, earliest);
            long gain = time(node ^ 1) - earliest;
            earliest += gain & (gain >> 63); // the minimum, without a branch
        }
    }

    void ensure(int count) {
        if (count > leaves) {
            resize(count);
        }
    }

    /** Releases the leaves from a number on, which must have no times. */
    void trim(int count) {
        try {
            resize(count);
        } catch (OutOfMemoryError _) { // the larger tree serves as well
        }
    }

    private void resize(int count) {
        int size = Math.max(MIN_LEAVES, Integer.highestOneBit(2 * count - 1));
        if (size == leaves) {
            return;
        }
        MemorySegment before = nodes;
        nodes = storage.allocateForInstances(2L * size * Long.BYTES);
        for (int leaf = 0; leaf < size; leaf++) {
            time(size + leaf, leaf < leaves ? before.getAtIndex(RowAccess.LONG, (long) leaves + leaf) : NEVER);
        }
        for (int node = size - 1; node > 0; node--) {
            time(node, Math.min(time(2 * node), time(2 * node + 1)));
        }
        if (leaves > 0) {
            storage.release(before);
        }
        leaves = size;
    }

    long bytes() {
        return nodes.byteSize();
    }
}
