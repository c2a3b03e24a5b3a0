package io.kay.state;

import static io.kay.state.Pages.BUCKETS;
import static io.kay.state.Pages.SIZE;
import static io.kay.state.Pages.STAMP;
import static io.kay.state.Pages.TABLE;
import static io.kay.state.Pages.UNHASHED;
import static io.kay.state.Pages.UNIT;

import java.lang.foreign.MemorySegment;

/**
 * The hash table in the {@link Pages} of a set. It names the leaf of each element, which stays the same while elements
 * are only appended and removed. A bucket counts the slots that overflowed from it, so a removal leaves no trace.
 *
 * <pre>
 * bucket | slots that passed it | 15 slots |
 * slot   | leaf, in units (22 bits) | lowest bits of the hash (10) |     0 if free
 * </pre>
 *
 * <p>The table holds only with the <em>stamp</em> of the hash function that filled it, and only if it has been told of
 * each change. Code that takes the set for a list does not tell it, and so the table is built again.
 */
public final class PageHashes {

    private static final int TAG_BITS = 10;
    private static final int TAG = (1 << TAG_BITS) - 1;
    /** The average number of slots in use for each bucket: in a new table, and at most. */
    private static final double FIRST_LOAD = 9.3;
    private static final int MOST_LOAD = 13;

    private final Tails tails;
    private final MemorySegment chunk;
    private final long row;
    private final int offset;
    private final int width;
    private final long stamp;

    /** Compares the elements of a set with the one that is looked for. */
    public interface Match {

        boolean isAt(int index);
    }

    /** Gives the hashes of the elements of a set. */
    public interface Hashes {

        /** Returns 0 if the element has no hash that an equal one would share. */
        long at(int index);
    }

    PageHashes(Tails tails, MemorySegment chunk, long row, int offset, int width, long stamp) {
        this.tails = tails;
        this.chunk = chunk;
        this.row = row;
        this.offset = offset;
        this.width = width;
        this.stamp = stamp;
    }

    private Elements pages() {
        return tails.elements(tails.word(chunk, row, offset), width);
    }

    private PageTree tree() {
        return new PageTree(tails, chunk, row, offset, width);
    }

    /** Whether there is a table that knows all elements. */
    public boolean isValid() {
        Elements pages = pages();
        return hasTable(pages) && pages.number(UNHASHED) == 0
                && pages.memory.get(RowAccess.LONG, pages.base + STAMP) == stamp;
    }

    private static boolean hasTable(Elements pages) {
        return pages.isPaged() && pages.number(TABLE) != 0;
    }

    /** Builds a table if a large set has no valid one with room. Without memory for that, the set stays as it is. */
    public void ensure(Hashes hashes) {
        int count = pages().count();
        if (isValid() && count <= pages().number(BUCKETS) * MOST_LOAD) {
            return;
        }
        PageTree tree = tree();
        if (!tree.prepare(0, 0) || hashes.at(0) == 0) {
            return;
        }
        PageBuilder builder = new PageBuilder(tree, 0, 0, 1 + (int) (count / FIRST_LOAD));
        if (!tree.hasRoomFor(builder)) {
            return;
        }
        byte[] bytes = builder.build();
        Elements built = new Elements(MemorySegment.ofArray(bytes), 0, bytes.length, tree.width);
        for (int i = 0; i < count; i++) {
            long hash = hashes.at(i);
            if (hash == 0) {
                return;
            }
            var _ = exchange(built, hash, 0, slot(built, i, hash));
        }
        built.memory.set(RowAccess.LONG, STAMP, stamp);
        tree().replaceByPages(bytes);
    }

    /** The index of an element, or -1. The table must be valid. */
    public int find(long hash, Match match) {
        Elements pages = pages();
        int bucket = home(pages, hash);
        for (int left = pages.number(BUCKETS); left > 0; left--, bucket = next(pages, bucket)) {
            for (int at = bucket + Integer.BYTES; at < bucket + UNIT; at += Integer.BYTES) {
                int slot = pages.number(at);
                // Equal hashes in one leaf would have it searched again and again.
                boolean repeats = at > bucket + Integer.BYTES && slot == pages.number(at - Integer.BYTES);
                if (slot != 0 && (slot & TAG) == (hash & TAG) && !repeats) {
                    int index = findIn(pages, (slot >>> TAG_BITS) * UNIT, match);
                    if (index >= 0) {
                        return index;
                    }
                }
            }
            if (pages.number(bucket) == 0) {
                break;
            }
        }
        return -1;
    }

    private static int findIn(Elements pages, int leaf, Match match) {
        int first = Leaves.firstIndex(pages, leaf);
        for (int i = first, end = first + pages.number(leaf + SIZE); i < end; i++) {
            if (match.isAt(i)) {
                return i;
            }
        }
        return -1;
    }

    /** What stands for an element in a valid table. Ask for it before the element is removed. */
    public int slot(int index, long hash) {
        return slot(pages(), index, hash);
    }

    private static int slot(Elements pages, int index, long hash) {
        var _ = pages.cell(index);
        return ((pages.leaf / UNIT) << TAG_BITS) | (int) (hash & TAG);
    }

    /** Tells a table that was valid before the last change of the element that this has added. */
    public void added(int index, long hash) {
        if (hasTable(pages())) {
            update(hash, 0, slot(index, hash));
        }
    }

    /** Tells a table that was valid before the last change of the element that this has removed. */
    public void removed(int slot, long hash) {
        if (hasTable(pages())) {
            update(hash, slot, 0);
        }
    }

    private void update(long hash, int was, int slot) {
        PageTree tree = tree();
        if (hash != 0 && exchange(tree, hash, was, slot)) {
            tree.set(UNHASHED, 0);
        } else {
            tree.dropTable();
        }
    }

    /** Fills a free slot, or frees one. Returns false if there is none. */
    private static boolean exchange(Elements pages, long hash, int was, int slot) {
        int bucket = home(pages, hash);
        for (int left = pages.number(BUCKETS); left > 0; left--, bucket = next(pages, bucket)) {
            for (int at = bucket + Integer.BYTES; at < bucket + UNIT; at += Integer.BYTES) {
                if (pages.number(at) == was) {
                    write(pages, at, slot);
                    return true;
                }
            }
            if (slot == 0 && pages.number(bucket) == 0) {
                break;
            }
            write(pages, bucket, pages.number(bucket) + (slot == 0 ? -1 : 1));
        }
        return false;
    }

    private static void write(Elements pages, int at, int number) {
        if (pages instanceof PageMemory stored) {
            stored.announce(at, Integer.BYTES);
        }
        pages.memory.set(RowAccess.INT, pages.base + at, number);
    }

    private static int home(Elements pages, long hash) {
        return pages.number(TABLE) + (int) (((hash >>> Integer.SIZE) * pages.number(BUCKETS)) >>> Integer.SIZE) * UNIT;
    }

    private static int next(Elements pages, int bucket) {
        int table = pages.number(TABLE);
        return bucket + UNIT == table + pages.number(BUCKETS) * UNIT ? table : bucket + UNIT;
    }
}
