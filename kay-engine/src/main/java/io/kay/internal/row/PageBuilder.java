package io.kay.internal.row;

import static io.kay.internal.row.Pages.BODY;
import static io.kay.internal.row.Pages.BRANCH;
import static io.kay.internal.row.Pages.BUCKETS;
import static io.kay.internal.row.Pages.COUNT;
import static io.kay.internal.row.Pages.END;
import static io.kay.internal.row.Pages.FAN_OUT;
import static io.kay.internal.row.Pages.HEADER;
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
import static io.kay.internal.row.Pages.TOP;
import static io.kay.internal.row.Pages.UNIT;

import java.lang.foreign.MemorySegment;

/** Packs elements into new {@link Pages}: first the leaves, then the branches, long elements and table. */
final class PageBuilder {

    private final Elements source;
    private final int gapStart;
    private final int gap;
    private final int count;
    private final int leaves;
    private final int endOfNodes;
    private final long top;
    private final int buckets;

    /** Measures the pages for all elements but those of a range. At least one must remain. */
    PageBuilder(Elements source, int from, int to, int buckets) {
        this.source = source;
        this.gapStart = from;
        this.gap = to - from;
        this.count = source.count() - gap;
        this.buckets = buckets;
        int nodes = 1;
        long apart = 0;
        for (int i = 0, filled = 0; i < count; i++) {
            int length = source.width > 0 ? source.width : source.elementBytes(place(i));
            int cell = length > INLINE ? STUB : length;
            if (filled + cell > ROOM) {
                nodes++;
                filled = 0;
            }
            filled += cell;
            apart += Pages.bytesApart(length);
        }
        leaves = nodes;
        int end = HEADER + leaves * LEAF;
        for (; nodes > 1; nodes = parents(nodes)) {
            end += parents(nodes) * BRANCH;
        }
        endOfNodes = end;
        top = end + apart + (long) buckets * UNIT;
    }

    private static int parents(int nodes) {
        return (nodes + FAN_OUT - 1) / FAN_OUT;
    }

    private int place(int index) {
        return source.place(index < gapStart ? index : index + gap);
    }

    int bytes() {
        return Pages.valueBytes(Math.toIntExact(top), source.width);
    }

    /** Writes the pages into zeroed memory, with an empty table. */
    void build(MemorySegment pages) {
        addBranches(pages, addLeaves(pages));
        set(pages, 0, MARK);
        set(pages, COUNT, count);
        set(pages, TOP, (int) top);
        set(pages, TABLE, buckets == 0 ? 0 : (int) top - buckets * UNIT);
        set(pages, BUCKETS, buckets);
    }

    /** Returns the number of elements in each leaf. */
    private int[] addLeaves(MemorySegment pages) {
        int[] counts = new int[leaves];
        int apart = endOfNodes;
        int live = 0;
        for (int number = 0, index = 0; number < leaves; number++) {
            int leaf = HEADER + number * LEAF;
            int end = BODY;
            for (; index < count; index++, counts[number]++) {
                int place = place(index);
                int length = source.elementBytes(place);
                int cell = length > INLINE ? STUB : length;
                if (end + cell > LEAF) {
                    break;
                }
                source.copy(place, pages, length > INLINE ? apart : leaf + end, length);
                if (length > INLINE) {
                    set(pages, leaf + end, MARK);
                    set(pages, leaf + end + Integer.BYTES, apart);
                    apart += Pages.bytesApart(length);
                }
                end += cell;
                live += length;
            }
            set(pages, leaf + SIZE, counts[number]);
            set(pages, leaf + START, BODY);
            set(pages, leaf + END, end);
        }
        set(pages, LIVE, live);
        return counts;
    }

    private static void addBranches(MemorySegment pages, int[] counts) {
        int level = HEADER;
        for (int height = 1; counts.length > 1; height++) {
            int step = height == 1 ? LEAF : BRANCH;
            int above = level + counts.length * step;
            int[] sums = new int[parents(counts.length)];
            for (int i = 0; i < counts.length; i++) {
                int branch = above + i / FAN_OUT * BRANCH;
                set(pages, level + i * step + PARENT, branch);
                set(pages, branch + HEIGHT, height);
                set(pages, branch + SIZE, i % FAN_OUT + 1);
                set(pages, Pages.child(branch, i % FAN_OUT), level + i * step);
                set(pages, Pages.below(branch, i % FAN_OUT), counts[i]);
                sums[i / FAN_OUT] += counts[i];
            }
            level = above;
            counts = sums;
        }
        set(pages, ROOT, level);
    }

    private static void set(MemorySegment pages, int at, int number) {
        pages.set(RowAccess.INT, at, number);
    }
}
