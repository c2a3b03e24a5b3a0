package io.kay.internal.memory;

import java.util.function.IntUnaryOperator;

import io.kay.internal.row.RowAccess;

/**
 * Finds rows by the hash of a key: an extendible hash table (Fagin, Nievergelt, Pippenger and Strong, 1979). A
 * directory names the segment for each prefix of a hash. A full segment is divided in two, so that growing never stops
 * a turn for long. Within a segment entries are probed one after the other. Several keys may have one hash. One thread
 * at a time.
 *
 * <p>With prefixes of equal width all segments would fill at the same time, and half of the memory would be empty after
 * they were divided. Therefore hashes are spread unevenly (as in spiral storage: Martin, 1979): at any time some
 * segments are nearly full and others were divided just now. An instance takes about 13 bytes. Segments are never joined:
 * memory is given back when no instance is left.
 *
 * <p>A segment has 1,024 entries of a long. The first one counts the others that are in use. Those hold the row + 1
 * in the upper half and the hash in the lower one; 0 is free.
 */
public final class KeyIndex {

    /** Instead of a position: there is no other entry with this hash. */
    public static final long NONE = -1;

    private static final int SEGMENT_BITS = 10;
    private static final int PLACES = (1 << SEGMENT_BITS) - 1;
    private static final int FULL = PLACES * 85 / 100;
    /** One place stays free, where a search ends. */
    private static final int MOST = PLACES - 1;
    /** More segments than rows need. Only very many keys with one prefix of their hashes reach it. */
    private static final int MAX_DEPTH = 21;
    /** How fast {@link #prefix} grows at first, and by how much faster on the way, in units of 2^-32. */
    private static final long SPREAD_FROM = (1L << Integer.SIZE) * 2 / 3;
    private static final long SPREAD_BY = (1L << Integer.SIZE) - SPREAD_FROM;

    final Chunks segments;
    final Chunks directory;
    private final long[] moved = new long[PLACES];
    /** The directory has two to the power of it entries. */
    private int depth;
    /** Number of segments. */
    private int count;

    public KeyIndex(ChunkStorage storage) {
        segments = new Chunks(storage, Long.BYTES << SEGMENT_BITS);
        directory = new Chunks(storage, Integer.BYTES);
    }

    // Finding: a position is a segment number and a place in it

    /** The position of the first entry with a hash, or {@link #NONE}. */
    public long first(int hash) {
        if (count == 0) {
            return NONE;
        }
        return same(hash, start(hash));
    }

    /** The position where the search for a hash begins. The index must have a segment. */
    long start(int hash) {
        return head(segmentOf(hash)) | home(hash);
    }

    /** The position of the next entry with a hash, or {@link #NONE}. */
    public long next(long position, int hash) {
        return same(hash, following(position));
    }

    /** The position of the first entry with a hash at or after a position, or {@link #NONE}. */
    long same(int hash, long from) {
        long position = from;
        for (long entry = get(position); entry != 0; entry = get(position)) {
            if ((int) entry == hash) {
                return position;
            }
            position = following(position);
        }
        return NONE;
    }

    /** The row of an entry. */
    public int row(long position) {
        return (int) (get(position) >>> Integer.SIZE) - 1;
    }

    private static long following(long position) {
        return (position & PLACES) == PLACES ? position - PLACES + 1 : position + 1;
    }

    /** The place in its segment where the search for a hash begins, 1 or more. */
    private static int home(int hash) {
        return 1 + (((hash & 0xFFFF) * PLACES) >>> Short.SIZE);
    }

    private int segmentOf(int hash) {
        return segment((int) (prefix(hash) >>> (Integer.SIZE - depth)));
    }

    private int segment(int entry) {
        return directory.chunk(entry).get(RowAccess.INT, directory.offset(entry));
    }

    private void segment(int entry, int number) {
        directory.touch(entry);
        directory.chunk(entry).set(RowAccess.INT, directory.offset(entry), number);
    }

    /** A hash as a number below 2^32 that grows with it, about twice as fast at the end as at the beginning. */
    private static long prefix(int hash) {
        long value = Integer.toUnsignedLong(hash);
        return (value * (SPREAD_FROM + ((value * SPREAD_BY) >>> Integer.SIZE))) >>> Integer.SIZE;
    }

    long get(long position) {
        int segment = (int) (position >>> SEGMENT_BITS);
        return segments.chunk(segment).get(RowAccess.LONG, segments.offset(segment) + (position & PLACES) * Long.BYTES);
    }

    private void set(long position, long entry) {
        int segment = (int) (position >>> SEGMENT_BITS);
        long offset = segments.offset(segment) + (position & PLACES) * Long.BYTES;
        segments.touch(segment, offset, Long.BYTES);
        segments.chunk(segment).set(RowAccess.LONG, offset, entry);
    }

    /** The position of the number of entries of a segment. */
    private static long head(int segment) {
        return (long) segment << SEGMENT_BITS;
    }

    // Changing

    /** Adds an entry. Returns false if too many keys have nearly the same hash, which happens only by intent. */
    public boolean add(int hash, int row) {
        boolean fits = reserve(hash);
        if (fits) {
            put(segmentOf(hash), hash, entry(hash, row));
        }
        return fits;
    }

    /** Makes room, so that the next {@link #add} of this hash takes no memory. Returns what that will return. */
    public boolean reserve(int hash) {
        if (count == 0) {
            directory.ensure(1);
            segment(0, addSegment());
        }
        int segment = segmentOf(hash);
        while (get(head(segment)) >= FULL && divide(segment, hash)) {
            segment = segmentOf(hash);
        }
        return get(head(segment)) < MOST;
    }

    private static long entry(int hash, int row) {
        return (row + 1L) << Integer.SIZE | Integer.toUnsignedLong(hash);
    }

    private void put(int segment, int hash, long entry) {
        long position = head(segment) | home(hash);
        while (get(position) != 0) {
            position = following(position);
        }
        set(position, entry);
        set(head(segment), get(head(segment)) + 1);
    }

    private int addSegment() {
        segments.ensure(count + 1);
        clear(count);
        return count++;
    }

    private void clear(int segment) {
        segments.touch(segment);
        segments.chunk(segment).asSlice(segments.offset(segment), (long) Long.BYTES << SEGMENT_BITS).fill((byte) 0);
    }

    /** Divides the segment of a hash in two. Returns whether that was possible. */
    private boolean divide(int segment, int hash) {
        int entry = (int) (prefix(hash) >>> (Integer.SIZE - depth));
        int first = entry;
        while (first > 0 && segment(first - 1) == segment) {
            first--;
        }
        int end = entry + 1;
        while (end < 1 << depth && segment(end) == segment) {
            end++;
        }
        if (end - first == 1) {
            if (depth == MAX_DEPTH) {
                return false;
            }
            doubleDirectory();
            first *= 2;
            end *= 2;
        }
        int other = addSegment();
        for (int i = (first + end) / 2; i < end; i++) {
            segment(i, other);
        }
        distribute(segment);
        return true;
    }

    private void doubleDirectory() {
        int size = 1 << depth;
        directory.ensure(2 * size);
        for (int i = size - 1; i >= 0; i--) {
            int segment = segment(i);
            segment(2 * i + 1, segment);
            segment(2 * i, segment);
        }
        depth++;
    }

    /** Puts the entries of a segment where the directory says now. */
    private void distribute(int segment) {
        int entries = 0;
        for (int place = 1; place <= PLACES; place++) {
            long entry = get(head(segment) | place);
            if (entry != 0) {
                moved[entries++] = entry;
            }
        }
        clear(segment);
        for (int i = 0; i < entries; i++) {
            put(segmentOf((int) moved[i]), (int) moved[i], moved[i]);
        }
    }

    /** Whether a row has an entry. */
    boolean contains(int hash, int row) {
        return position(hash, row) != NONE;
    }

    private long position(int hash, int row) {
        long position = first(hash);
        while (position != NONE && row(position) != row) {
            position = next(position, hash);
        }
        return position;
    }

    /** The instance in one row has moved to another one. */
    public void moved(int hash, int from, int to) {
        long position = position(hash, from);
        if (position == NONE) { // its birth has failed
            return;
        }
        set(position, entry(hash, to));
    }

    /** Removes the entry of a row. Those behind it move up, so that a search still finds them (Knuth, 6.4 R). */
    public void remove(int hash, int row) {
        long hole = position(hash, row);
        if (hole == NONE) { // its birth has failed
            return;
        }
        int segment = (int) (hole >>> SEGMENT_BITS);
        set(head(segment), get(head(segment)) - 1);
        long position = following(hole);
        for (long entry = get(position); entry != 0; entry = get(position)) {
            if (distance(home((int) entry), position) >= distance((int) (hole & PLACES), position)) {
                set(hole, entry);
                hole = position;
            }
            position = following(position);
        }
        set(hole, 0);
    }

    /** How many places a search goes from one place to a position. */
    private static int distance(int place, long position) {
        return Math.floorMod((int) (position & PLACES) - place, PLACES);
    }

    /** Whether each entry has the hash that a function gives for its row. */
    boolean hasOnly(IntUnaryOperator hashOfRow, int rows) {
        for (int segment = 0; segment < count; segment++) {
            for (int place = 1; place <= PLACES; place++) {
                long position = head(segment) | place;
                long entry = get(position);
                if (entry != 0 && (row(position) >= rows || (int) entry != hashOfRow.applyAsInt(row(position)))) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Removes all entries and gives back the memory. */
    public void clear() {
        segments.trim(0);
        directory.trim(0);
        count = 0;
        depth = 0;
    }

    // Snapshots

    KeyIndexImage image(String name, ChunkSink snapshot) {
        return new KeyIndexImage(depth, count, segments.image("keys-" + name, count, snapshot),
                directory.image("key-directory-" + name, count == 0 ? 0 : 1L << depth, snapshot));
    }

    boolean saveNext() {
        return segments.saveNext() || directory.saveNext();
    }

    /** Takes over the entries of a snapshot. Only while there are none. */
    void restore(KeyIndexImage image, ChunkLoader loader) {
        segments.restore(image.segments(), loader);
        directory.restore(image.directory(), loader);
        depth = image.depth();
        count = image.count();
    }

    public long bytes() {
        return segments.bytes() + directory.bytes();
    }

    // Commits

    int depth() {
        return depth;
    }

    int count() {
        return count;
    }

    void restoreCounts(int storedDepth, int storedCount) {
        depth = storedDepth;
        count = storedCount;
        segments.restoreCount(count);
        directory.restoreCount(count == 0 ? 0 : 1 << depth);
    }
}
