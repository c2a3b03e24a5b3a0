package io.kay.internal.row;

import static io.kay.internal.row.Pages.BUCKETS;
import static io.kay.internal.row.Pages.HEADER;
import static io.kay.internal.row.Pages.LEAF;
import static io.kay.internal.row.Pages.LEAF_BITS;
import static io.kay.internal.row.Pages.SIZE;
import static io.kay.internal.row.Pages.STAMP;
import static io.kay.internal.row.Pages.START;
import static io.kay.internal.row.Pages.TABLE;
import static io.kay.internal.row.Pages.TAG_BITS;
import static io.kay.internal.row.Pages.UNHASHED;
import static io.kay.internal.row.Pages.UNIT;

import java.lang.foreign.MemorySegment;

/**
 * The hash table in the {@link Pages} of a set. It names the leaf of each element, which stays the same while elements
 * are only appended and removed. A bucket counts the slots that overflowed from it, so a removal leaves no trace.
 *
 * <pre>
 * bucket | slots that passed it (8 bits) | as many slots as fit into 64 bytes |     from the lowest bit of each int
 * slot   | 1 + the kilobyte in which the leaf begins | lowest bits of the hash |    0 if free
 * </pre>
 *
 * <p>A slot has only the bits that the size of its set needs, so that even a table for ints is smaller than they are.
 *
 * <p>The table holds only with the <em>stamp</em> of the hash function that filled it, and only if it has been told of
 * each change. Code that takes the set for a list does not tell it, and so the table is built again.
 */
public final class PageHashes {

    /** A count that has reached this stays, as it may have missed some slots. */
    private static final int MANY_PASSED = 255;
    private static final int BUCKET_BITS = UNIT * Byte.SIZE;
    /** The share of slots in use in a new table, and in one for elements of at most four bytes. */
    private static final double FIRST_LOAD = 0.62;
    private static final double NARROW_FIRST_LOAD = 0.75;
    /** From this share on, a table is replaced when that is cheap, and from the next in any case. */
    private static final double HIGH_LOAD = 0.87;
    private static final double MOST_LOAD = 0.95;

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

    /** Returns the index of the wanted element if a leaf has it, and otherwise -1. */
    private interface LeafSearch {
        int in(Elements pages, int leaf, int firstIndex);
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

    /**
     * Packs a large set with a new table if it has no valid one with room, or much waste. Without memory for that, the
     * set stays as it is. Before the first change of a call, this takes no heap.
     */
    public void ensure(Hashes hashes) {
        PageTree tree = tree();
        boolean due = isValid() ? isWorn(tree) : tree.isPaged() || tree.mayConvert(0);
        if (due && hashes.at(0) != 0) {
            build(tree, hashes);
        }
    }

    private static boolean isWorn(PageTree tree) {
        double load = (double) tree.count() / tree.number(BUCKETS) / slotsInBucket(slotBits(tree));
        boolean outgrown = tree.bytes / LEAF > (7 << tree.number(LEAF_BITS)) / 8;
        return load > MOST_LOAD || ((load > HIGH_LOAD || outgrown || tree.isWasteful()) && tree.takeChanceToPack());
    }

    private void build(PageTree tree, Hashes hashes) {
        int count = tree.count();
        int reach = 8 + 3 * ((tree.isPaged() ? tree.flatBytes() : tree.bytes) / LEAF);
        int leafBits = Long.SIZE - Long.numberOfLeadingZeros(reach);
        boolean narrow = width > 0 && width <= Integer.BYTES;
        int tagBits = narrow ? Math.max(4, Math.min(6, 20 - leafBits)) : 10;
        int buckets = 1 + (int) (count / (narrow ? NARROW_FIRST_LOAD : FIRST_LOAD) / slotsInBucket(leafBits + tagBits));
        var _ = tree.pack(0, 0, buckets, pages -> {
            pages.memory.set(RowAccess.LONG, STAMP, stamp);
            write(pages, LEAF_BITS, leafBits);
            write(pages, TAG_BITS, tagBits);
            for (int i = 0; i < count; i++) {
                long hash = hashes.at(i);
                if (hash == 0 || !exchange(pages, hash, 0, slot(pages, i, hash))) {
                    return false;
                }
            }
            return true;
        });
    }

    /** The index of an element, or -1. The table must be valid. */
    public int find(long hash, Match match) {
        return search(hash, (pages, leaf, first) -> {
            for (int i = first, end = first + pages.number(leaf + SIZE); i < end; i++) {
                if (match.isAt(i)) {
                    return i;
                }
            }
            return -1;
        });
    }

    /** The same in a list of ints or longs, whose leaves have too many elements to make an object of each. */
    public int findNumber(long hash, long number) {
        return search(hash, (pages, leaf, first) -> {
            long at = pages.base + leaf + pages.number(leaf + START);
            for (int i = 0, size = pages.number(leaf + SIZE); i < size; i++) {
                if (number == (width == Integer.BYTES ? pages.memory.get(RowAccess.INT, at + (long) i * Integer.BYTES)
                        : pages.memory.get(RowAccess.LONG, at + (long) i * Long.BYTES))) {
                    return first + i;
                }
            }
            return -1;
        });
    }

    private int search(long hash, LeafSearch search) {
        Elements pages = pages();
        int bits = slotBits(pages);
        int tagBits = pages.number(TAG_BITS);
        int bucket = home(pages, hash);
        int searched = 0; // equal hashes in one leaf would have it searched again and again
        for (int left = pages.number(BUCKETS); left > 0; left--, bucket = next(pages, bucket)) {
            for (int bit = Byte.SIZE; bit + bits <= BUCKET_BITS; bit += bits) {
                int slot = read(pages, bucket, bit, bits);
                if (lowest(slot ^ (int) hash, tagBits) == 0 && slot != 0 && slot != searched) {
                    searched = slot;
                    int index = searchLeaf(pages, (slot >>> tagBits) - 1, search);
                    if (index >= 0) {
                        return index;
                    }
                }
            }
            if (read(pages, bucket, 0, Byte.SIZE) == 0) {
                break;
            }
        }
        return -1;
    }

    /** Only one leaf can begin in a kilobyte. The first guess is right for all that were packed. */
    private static int searchLeaf(Elements pages, int kilobyte, LeafSearch search) {
        for (int guess = HEADER; guess < HEADER + LEAF; guess += UNIT) {
            int leaf = kilobyte * LEAF + guess % LEAF;
            int first = Leaves.firstIndex(pages, leaf);
            if (first >= 0) {
                return search.in(pages, leaf, first);
            }
        }
        throw new IllegalStateException("The table of a set names a leaf in kilobyte " + kilobyte + ", which has none");
    }

    /** What stands for an element in a valid table. Ask for it before the element is removed. */
    public int slot(int index, long hash) {
        return slot(pages(), index, hash);
    }

    private static int slot(Elements pages, int index, long hash) {
        var _ = pages.cell(index);
        int tagBits = pages.number(TAG_BITS);
        return ((1 + pages.leaf / LEAF) << tagBits) | lowest((int) hash, tagBits);
    }

    /** Tells a table that was valid before the last change of the element that this has added. */
    public void added(int index, long hash) {
        if (hasTable(pages())) {
            update(hash, 0, slot(index, hash));
            if (StateInvariants.areChecked()) {
                StateInvariants.require(!isValid() || find(hash, other -> other == index) == index,
                        "a valid table finds the element that was added");
            }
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

    /** Fills a free slot, or frees one. Returns false if there is none, or if the leaf lies too far for a slot. */
    private static boolean exchange(Elements pages, long hash, int was, int slot) {
        int bits = slotBits(pages);
        if (slot != lowest(slot, bits)) {
            return false;
        }
        int bucket = home(pages, hash);
        for (int left = pages.number(BUCKETS); left > 0; left--, bucket = next(pages, bucket)) {
            for (int bit = Byte.SIZE; bit + bits <= BUCKET_BITS; bit += bits) {
                if (read(pages, bucket, bit, bits) == was) {
                    flip(pages, bucket, bit, was ^ slot);
                    return true;
                }
            }
            int passed = read(pages, bucket, 0, Byte.SIZE);
            if (slot == 0 && passed == 0) {
                break;
            }
            if (passed < MANY_PASSED) {
                flip(pages, bucket, 0, passed ^ (slot == 0 ? passed - 1 : passed + 1));
            }
        }
        return false;
    }

    private static int slotBits(Elements pages) {
        return pages.number(LEAF_BITS) + pages.number(TAG_BITS);
    }

    private static int slotsInBucket(int slotBits) {
        return (BUCKET_BITS - Byte.SIZE) / slotBits;
    }

    private static int lowest(int number, int bits) {
        return number & ((1 << bits) - 1);
    }

    /** Reads some bits of a bucket, which may lie in two ints. */
    private static int read(Elements pages, int bucket, int bit, int bits) {
        int at = bucket + bit / Integer.SIZE * Integer.BYTES;
        int shift = bit % Integer.SIZE;
        int upper = shift + bits > Integer.SIZE ? pages.number(at + Integer.BYTES) << (Integer.SIZE - shift) : 0;
        return lowest((pages.number(at) >>> shift) | upper, bits);
    }

    private static void flip(Elements pages, int bucket, int bit, int difference) {
        int at = bucket + bit / Integer.SIZE * Integer.BYTES;
        for (long rest = (long) difference << (bit % Integer.SIZE); rest != 0; rest >>>= Integer.SIZE) {
            write(pages, at, pages.number(at) ^ (int) rest);
            at += Integer.BYTES;
        }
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
