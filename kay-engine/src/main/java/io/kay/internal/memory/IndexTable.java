package io.kay.internal.memory;

import java.util.function.IntConsumer;

/**
 * Has a hash for each of the rows from 0 up, and finds the rows of a hash. No change takes longer because there are many
 * rows, or many with one hash. One thread at a time.
 *
 * <p>It has as many buckets as rows, and splits or joins one with each row that comes or goes (linear hashing: Litwin,
 * 1980). A bucket is a chain of <em>leaders</em>, one row for each of its hashes. The other rows with that hash are its
 * <em>followers</em>, in a doubly linked list behind it. So a rare value never waits behind a common one.
 */
final class IndexTable {

    private static final int NONE = -1;

    // An entry has three ints for the row with its number, and one for the bucket with its number.
    private static final int HASH = 0;
    /** Of a leader, the next one in its bucket. Of its first follower, how many follow. Else the previous follower. */
    private static final int LINK = 4;
    /** The next follower. */
    private static final int NEXT = 8;
    /** The first leader of the bucket. */
    private static final int BUCKET = 12;

    private final IndexPages entries;
    private int size;

    IndexTable(ChunkStorage storage) {
        entries = new IndexPages(storage);
    }

    /** The number of rows. */
    int size() {
        return size;
    }

    long bytes() {
        return entries.bytes();
    }

    int hash(int row) {
        return entries.get(row, HASH);
    }

    /** The number of rows with a hash. */
    int count(int hash) {
        int leader = leader(hash);
        return leader == NONE ? 0 : 1 + followers(leader);
    }

    /** Gives the rows with a hash, in no order. */
    void rows(int hash, IntConsumer found) {
        for (int row = leader(hash); row != NONE; row = entries.get(row, NEXT)) {
            found.accept(row);
        }
    }

    /**
     * Adds the next row.
     *
     * @throws OutOfMemoryError if there is no room; nothing has changed then
     */
    void append(int hash) {
        int row = size;
        entries.ensure(row);
        entries.set(row, BUCKET, NONE);
        size++;
        if (row > 0) {
            redistribute(row - Integer.highestOneBit(row));
        }
        link(row, hash);
    }

    /** Gives a row a hash, which may be the one that it has. */
    void set(int row, int hash) {
        if (entries.get(row, HASH) != hash) {
            unlink(row);
            link(row, hash);
        }
    }

    void removeLast() {
        unlink(size - 1);
        size--;
        redistribute(size);
        entries.trim(size);
    }

    void clear() {
        size = 0;
        entries.trim(0);
    }

    private int bucket(int hash) {
        int half = Integer.highestOneBit(size);
        int bucket = hash & (2 * half - 1);
        return bucket < size ? bucket : bucket - half;
    }

    private int leader(int hash) {
        int row = size == 0 ? NONE : entries.get(bucket(hash), BUCKET);
        while (row != NONE && entries.get(row, HASH) != hash) {
            row = entries.get(row, LINK);
        }
        return row;
    }

    private int followers(int leader) {
        int first = entries.get(leader, NEXT);
        return first == NONE ? 0 : entries.get(first, LINK);
    }

    /** Moves the leaders of a bucket to where they belong at this size. */
    private void redistribute(int bucket) {
        int leader = entries.get(bucket, BUCKET);
        entries.set(bucket, BUCKET, NONE);
        while (leader != NONE) {
            int next = entries.get(leader, LINK);
            lead(leader);
            leader = next;
        }
    }

    private void lead(int row) {
        int bucket = bucket(entries.get(row, HASH));
        entries.set(row, LINK, entries.get(bucket, BUCKET));
        entries.set(bucket, BUCKET, row);
    }

    private void link(int row, int hash) {
        int leader = leader(hash);
        entries.set(row, HASH, hash);
        if (leader == NONE) {
            entries.set(row, NEXT, NONE);
            lead(row);
            return;
        }
        int first = entries.get(leader, NEXT);
        entries.set(row, LINK, followers(leader) + 1);
        entries.set(row, NEXT, first);
        if (first != NONE) {
            entries.set(first, LINK, row);
        }
        entries.set(leader, NEXT, row);
    }

    private void unlink(int row) {
        int leader = leader(entries.get(row, HASH));
        if (row != leader) {
            unfollow(leader, row);
            return;
        }
        int heir = entries.get(row, NEXT);
        if (heir != NONE) {
            unfollow(row, heir);
            entries.set(heir, NEXT, entries.get(row, NEXT));
            lead(heir);
        }
        int before = bucket(entries.get(row, HASH));
        int part = BUCKET;
        while (entries.get(before, part) != row) {
            before = entries.get(before, part);
            part = LINK;
        }
        entries.set(before, part, entries.get(row, LINK));
    }

    private void unfollow(int leader, int row) {
        int left = followers(leader) - 1;
        int previous = entries.get(leader, NEXT) == row ? leader : entries.get(row, LINK);
        int next = entries.get(row, NEXT);
        entries.set(previous, NEXT, next);
        if (next != NONE) {
            entries.set(next, LINK, previous);
        }
        if (left > 0) {
            entries.set(entries.get(leader, NEXT), LINK, left);
        }
    }
}
