package io.kay.internal.row;

import static io.kay.internal.row.Pages.COUNT;
import static io.kay.internal.row.Pages.HEIGHT;
import static io.kay.internal.row.Pages.INLINE;
import static io.kay.internal.row.Pages.LIVE;
import static io.kay.internal.row.Pages.MARK;
import static io.kay.internal.row.Pages.ROOT;
import static io.kay.internal.row.Pages.SIZE;
import static io.kay.internal.row.Pages.START;
import static io.kay.internal.row.Pages.STUB;

import java.lang.foreign.MemorySegment;
import java.util.Arrays;
import java.util.Objects;

import io.kay.Excerpt;

/**
 * Finds the elements of a list or map, whether it is flat or has {@link Pages}. It remembers the last leaf, so a loop
 * descends the tree once for each page. Valid until the value changes or moves. One thread.
 */
public class Elements {

    final int width;
    MemorySegment memory;
    long base;
    int bytes;
    /** The leaf that was found last, and the index of its first element. */
    int leaf;
    int first;
    private int cells;
    private int lastIndex;
    private int lastCell;

    Elements(MemorySegment memory, long base, int bytes, int width) {
        this.memory = memory;
        this.base = base;
        this.bytes = bytes;
        this.width = width;
    }

    /** The elements in the stored bytes of a field. */
    public static Elements of(StateField field, MemorySegment value) {
        return new Elements(value, 0, (int) value.byteSize(), Pages.width(field));
    }

    /** The stored bytes of any growing value in their flat form, which may be the given array. */
    static byte[] flat(StateField field, byte[] stored) {
        Elements elements = of(field, MemorySegment.ofArray(stored));
        return elements.isPaged() ? elements.flat(0, elements.count()) : stored;
    }

    /** A flat value with some of the elements. */
    final byte[] flat(int from, int to) {
        if (from == to) {
            return new byte[0];
        }
        int size = width > 0 ? (to - from) * width : SlottedPage.HEADER;
        for (int i = from; width == 0 && i < to; i++) {
            size += elementBytes(place(i)) + SlottedPage.SLOT;
        }
        byte[] flat = new byte[size];
        flatten(from, to, MemorySegment.ofArray(flat), size);
        return flat;
    }

    /** Writes a flat value of a known size. */
    final void flatten(int from, int to, MemorySegment page, int size) {
        int at = width > 0 ? 0 : SlottedPage.HEADER;
        for (int i = from; i < to;) {
            int place = place(i);
            int run = Math.min(to - i, run(i));
            int length = run * elementBytes(place);
            copy(place, page, at, length);
            if (width == 0) {
                page.set(RowAccess.INT, SlottedPage.slot(size, i - from), at);
            }
            at += length;
            i += run;
        }
        if (width == 0) {
            page.set(RowAccess.INT, SlottedPage.COUNT, to - from);
            page.set(RowAccess.INT, SlottedPage.END, at);
        }
    }

    /** How many elements of one size lie side by side, from the one that was just found. */
    final int run(int index) {
        return width == 0 || width > INLINE ? 1 : (isPaged() ? first + cells : count()) - index;
    }

    int number(int at) {
        return memory.get(RowAccess.INT, base + at);
    }

    void copy(int at, MemorySegment target, int to, int length) {
        MemorySegment.copy(memory, base + at, target, to, length);
    }

    final void copy(int at, byte[] target, int to, int length) {
        copy(at, MemorySegment.ofArray(target), to, length);
    }

    final byte[] read(int at, int length) {
        byte[] read = new byte[length];
        copy(at, read, 0, length);
        return read;
    }

    public final boolean isPaged() {
        return width > 0 ? bytes % width != 0 : bytes > 0 && number(0) == MARK;
    }

    public final int count() {
        if (isPaged()) {
            return number(COUNT);
        }
        return width > 0 ? bytes / width : bytes == 0 ? 0 : number(SlottedPage.COUNT);
    }

    /** The size that pages would have as a flat value. */
    final int flatBytes() {
        return number(LIVE) + (width > 0 ? 0 : SlottedPage.HEADER + number(COUNT) * SlottedPage.SLOT);
    }

    /** Where an element begins in the memory of its tail. */
    public final long locate(int index) {
        return base + place(index);
    }

    /** An element of a list of numbers or ids, as {@link Tails#element} gives it. */
    public final long bits(int index) {
        return width == Integer.BYTES ? number(place(index)) : memory.get(RowAccess.LONG, locate(index));
    }

    /** Where an element begins in the value. */
    final int place(int index) {
        if (cells > 0 || isPaged()) {
            return element(cell(index));
        }
        return width > 0 ? index * width : number(SlottedPage.slot(bytes, index));
    }

    final int elementBytes(int place) {
        return width > 0 ? width
                : SlottedPage.ENTRY_HEADER + number(place + SlottedPage.KEY_BYTES)
                        + number(place + SlottedPage.VALUE_BYTES);
    }

    final boolean isStub(int cell) {
        return width > 0 ? width > INLINE : number(cell) == MARK;
    }

    final int element(int cell) {
        return isStub(cell) ? number(cell + Integer.BYTES) : cell;
    }

    final int cellBytes(int cell) {
        return isStub(cell) ? STUB : elementBytes(cell);
    }

    /** Finds the cell of an element, and its {@link #leaf}. */
    final int cell(int index) {
        if (index < first || index - first >= cells) {
            descend(index);
        }
        if (width > 0) {
            return lastCell + (index - lastIndex) * cellBytes(lastCell);
        }
        if (index < lastIndex) {
            enter(leaf, first);
        }
        for (; lastIndex < index; lastIndex++) {
            lastCell += cellBytes(lastCell);
        }
        return lastCell;
    }

    private void descend(int index) {
        int from = 0;
        int to = number(COUNT);
        Objects.checkIndex(index, to);
        int node = number(ROOT);
        for (int height = number(node + HEIGHT); height > 0; height--) {
            int child = 0;
            if (index - from < to - index) { // from the nearer end
                for (to = from + number(Pages.below(node, 0)); to <= index; to += number(Pages.below(node, ++child))) {
                    from = to;
                }
            } else {
                child = number(node + SIZE);
                for (from = to; from > index; from -= number(Pages.below(node, --child))) {
                    to = from;
                }
            }
            node = number(Pages.child(node, child));
        }
        enter(node, from);
    }

    private void enter(int found, int firstIndex) {
        leaf = found;
        first = firstIndex;
        cells = number(found + SIZE);
        lastIndex = firstIndex;
        lastCell = found + number(found + START);
    }

    final void forgetLeaf() {
        cells = 0;
    }

    /** The index of a node among the children of its parent. */
    final int position(int parent, int node) {
        int index = number(Pages.child(parent, 0)) == node ? 0 : number(parent + SIZE) - 1;
        while (number(Pages.child(parent, index)) != node) {
            index--;
        }
        return index;
    }

    /** The number of elements below the first children of a branch. */
    final int sum(int branch, int children) {
        int sum = 0;
        for (int i = 0; i < children; i++) {
            sum += number(Pages.below(branch, i));
        }
        return sum;
    }

    /** Compares the keys of a map with the one that is looked for. */
    interface Probe {

        /** Negative if the key of the entry at a location is the smaller one. */
        int compare(MemorySegment memory, long entry);
    }

    /** The index of a key in pages; if it is absent, {@code -index - 1} of the place where it belongs. */
    final int search(Probe probe) {
        int node = number(ROOT);
        int from = 0;
        for (int height = number(node + HEIGHT); height > 0; height--) {
            int low = 0;
            for (int high = number(node + SIZE) - 1; low < high;) {
                int middle = (low + high + 1) >>> 1;
                if (probe.compare(memory, base + firstBelow(number(Pages.child(node, middle)), height - 1)) <= 0) {
                    low = middle;
                } else {
                    high = middle - 1;
                }
            }
            from += sum(node, low);
            node = number(Pages.child(node, low));
        }
        enter(node, from);
        for (int high = from + cells - 1; from <= high;) {
            int middle = (from + high) >>> 1;
            int order = probe.compare(memory, locate(middle));
            if (order == 0) {
                return middle;
            }
            if (order < 0) {
                from = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return -from - 1;
    }

    private int firstBelow(int node, int height) {
        for (; height > 0; height--) {
            node = number(Pages.child(node, 0));
        }
        return element(node + number(node + START));
    }

    /** The first bytes that pages would have as a flat value, up to the last element that fits. */
    final byte[] beginning(int mostBytes) {
        int shown = 0;
        int end = width > 0 ? 0 : SlottedPage.HEADER;
        while (shown < Math.min(count(), Excerpt.MAX_ELEMENTS) && end + elementBytes(place(shown)) <= mostBytes) {
            end += elementBytes(place(shown++));
        }
        byte[] beginning = Arrays.copyOf(flat(0, shown), end);
        if (width == 0) {
            MemorySegment.ofArray(beginning).set(RowAccess.INT, SlottedPage.COUNT, count());
        }
        return beginning;
    }
}
