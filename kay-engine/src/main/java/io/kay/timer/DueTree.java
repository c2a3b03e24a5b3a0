package io.kay.timer;

import static io.kay.timer.SystemTime.NEVER;

import io.kay.store.ChunkStorage;
import io.kay.store.Words;

/**
 * A tournament tree of times. Node 1 is the root, and node n has the earlier time of nodes 2n and 2n + 1. One thread at
 * a time.
 */
final class DueTree {

    private final Words nodes;
    /** A power of two, or 0. Also the node of the first leaf. */
    private int leaves;

    DueTree(ChunkStorage storage) {
        nodes = new Words(storage);
    }

    long earliest() {
        return leaves == 0 ? NEVER : nodes.get(1);
    }

    /** The first leaf with the earliest time. */
    int first() {
        long earliest = earliest();
        int node = 1;
        while (node < leaves) {
            node = 2 * node + Long.signum(nodes.get(2 * node) - earliest); // no branch, which would be mispredicted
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
                spare[i] = child | (int) ((time - nodes.get(level + child)) >> 63); // -1 if it is later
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
        return nodes.get(leaves + leaf);
    }

    void set(int leaf, long time) {
        long earliest = time;
        for (int node = leaves + leaf; node > 0 && nodes.get(node) != earliest; node >>>= 1) {
            nodes.set(node, earliest);
            earliest = Math.min(earliest, nodes.get(node ^ 1));
        }
    }

    void ensure(int count) {
        if (count > leaves) {
            resize(count);
        }
    }

    /** Keeps a number of leaves. Shrinking needs no memory. */
    void resize(int count) {
        int size = count == 0 ? 0 : Integer.highestOneBit(2 * count - 1);
        if (size == leaves) {
            return;
        }
        int kept = Math.min(size, leaves);
        nodes.ensure(2L * size);
        nodes.copy(leaves, size, kept);
        nodes.fill(size + kept, 2 * size, NEVER);
        leaves = size;
        for (int node = size - 1; node > 0; node--) {
            nodes.set(node, Math.min(nodes.get(2 * node), nodes.get(2 * node + 1)));
        }
        nodes.trim(2 * size);
    }

    long bytes() {
        return nodes.bytes();
    }
}
