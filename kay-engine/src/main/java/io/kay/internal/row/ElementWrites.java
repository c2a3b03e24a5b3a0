package io.kay.internal.row;

import java.lang.foreign.MemorySegment;
import java.util.Arrays;
import java.util.Objects;

/**
 * Writes the elements of growing lists and maps for their views, which have checked the call and the thread. The JIT
 * compiles these methods by themselves, so that they take nothing of what it allows for a handler. They do not get the
 * view, which would then become an object.
 *
 * <p>A number is passed as its bits, and has four or eight bytes.
 */
final class ElementWrites {

    private ElementWrites() {}

    static void set(Tails tails, MemorySegment chunk, long row, int offset, int bytes, int index, long bits) {
        if (isLarge(tails, chunk, row, offset, bytes)
                && setInPages(tails, chunk, row, offset, index, toBytes(bytes, bits))) {
            return;
        }
        int ref = change(tails, chunk, row, offset, bytes, index);
        write(tails.chunk(ref), tails.offset(ref) + (long) index * bytes, bytes, bits);
    }

    static void set(Tails tails, MemorySegment chunk, long row, int offset, int index, byte[] element) {
        if (isLarge(tails, chunk, row, offset, element.length)
                && setInPages(tails, chunk, row, offset, index, element)) {
            return;
        }
        int ref = change(tails, chunk, row, offset, element.length, index);
        write(tails.chunk(ref), tails.offset(ref) + (long) index * element.length, element);
    }

    static void add(Tails tails, MemorySegment chunk, long row, int offset, int bytes, long bits) {
        if (isLarge(tails, chunk, row, offset, bytes)
                && addInPages(tails, chunk, row, offset, toBytes(bytes, bits))) {
            return;
        }
        long word = tails.append(chunk, row, offset, bytes);
        int ref = (int) word;
        write(tails.chunk(ref), tails.offset(ref) + (Tails.size(word) - 1L) * bytes, bytes, bits);
    }

    static void add(Tails tails, MemorySegment chunk, long row, int offset, byte[] element) {
        if (isLarge(tails, chunk, row, offset, element.length)
                && addInPages(tails, chunk, row, offset, element)) {
            return;
        }
        long word = tails.append(chunk, row, offset, element.length);
        int ref = (int) word;
        write(tails.chunk(ref), tails.offset(ref) + (Tails.size(word) - 1L) * element.length, element);
    }

    static void insert(Tails tails, MemorySegment chunk, long row, int offset, int bytes, int index, long bits) {
        if (isLarge(tails, chunk, row, offset, bytes)
                && insertInPages(tails, chunk, row, offset, index, toBytes(bytes, bits))) {
            return;
        }
        long at = open(tails, chunk, row, offset, bytes, index);
        write(tails.chunk(tails.ref(chunk, row, offset)), at, bytes, bits);
    }

    static void insert(Tails tails, MemorySegment chunk, long row, int offset, int index, byte[] element) {
        if (isLarge(tails, chunk, row, offset, element.length)
                && insertInPages(tails, chunk, row, offset, index, element)) {
            return;
        }
        long at = open(tails, chunk, row, offset, element.length, index);
        write(tails.chunk(tails.ref(chunk, row, offset)), at, element);
    }

    /** Removes elements that exist. */
    static void remove(Tails tails, MemorySegment chunk, long row, int offset, int bytes, int index, int count) {
        if (isLarge(tails, chunk, row, offset, bytes)) {
            PageTree tree = new PageTree(tails, chunk, row, offset, bytes);
            if (tree.prepare(index + count, 0)) {
                tree.remove(index, index + count);
                return;
            }
        }
        tails.splice(chunk, row, offset, bytes, index, count, 0);
    }

    /** Removes all elements. */
    static void remove(Tails tails, MemorySegment chunk, long row, int offset, int bytes) {
        tails.resize(chunk, row, offset, bytes, 0, 0);
    }

    /** Adds or replaces an entry of a {@link RowMap}. */
    static void put(Tails tails, MemorySegment chunk, long row, int offset, long key, byte[] value) {
        int bytes = Long.BYTES + value.length;
        long word = tails.word(chunk, row, offset);
        int index = RowMap.search(tails, word, bytes, key);
        if (Tails.isLarge(word, bytes)) {
            byte[] entry = Arrays.copyOf(toBytes(Long.BYTES, key), bytes);
            System.arraycopy(value, 0, entry, Long.BYTES, value.length);
            if (index >= 0) {
                set(tails, chunk, row, offset, index, entry);
            } else {
                insert(tails, chunk, row, offset, -index - 1, entry);
            }
        } else if (index >= 0) {
            tails.beforeWrite(chunk, row, offset, word, bytes, index * bytes + Long.BYTES, value.length);
            write(tails.chunk((int) word), tails.offset((int) word) + (long) index * bytes + Long.BYTES, value);
        } else {
            long at = tails.splice(chunk, row, offset, bytes, -index - 1, 0, 1);
            MemorySegment tail = tails.chunk(tails.ref(chunk, row, offset));
            tail.set(RowAccess.LONG, at, key);
            write(tail, at + Long.BYTES, value);
        }
        if (StateInvariants.areChecked()) {
            StateInvariants.require(RowMap.search(tails, tails.word(chunk, row, offset), bytes, key)
                    == (index < 0 ? -index - 1 : index), "a map finds the key that was put");
        }
    }

    /** Adds or replaces an entry of a {@link RowEntryMap}. */
    static <K, V> void put(Tails tails, MemorySegment chunk, long row, int offset, ValueCodec<K> keys, K key,
            ValueCodec<V> values, V object) {
        byte[] value = values.encode(object);
        long word = tails.word(chunk, row, offset);
        int index = RowEntryMap.search(tails, word, key);
        if (index >= 0 && overwrite(tails, chunk, row, offset, word, index, value)) {
            return;
        }
        RowEntries entries = new RowEntries(tails, chunk, row, offset);
        SlottedPage.Entry entry = new SlottedPage.Entry(keys.encode(key), value);
        if (index >= 0) {
            entries.setEntry(index, entry);
            return;
        }
        entries.insertEntry(-index - 1, entry);
        if (StateInvariants.areChecked()) {
            StateInvariants.require(RowEntryMap.search(tails, tails.word(chunk, row, offset), key) == -index - 1,
                    "a map finds the key that was put");
        }
    }

    /** Returns false, and does nothing, unless the entry is in a small flat page, and has a value of the same size. */
    private static boolean overwrite(Tails tails, MemorySegment chunk, long row, int offset, long word, int index,
            byte[] value) {
        MemorySegment tail = tails.chunk((int) word);
        long page = tails.offset((int) word);
        if (value.length == 0 || Tails.isLarge(word, 1)
                || tail.get(RowAccess.INT, page + SlottedPage.COUNT) == Pages.MARK) {
            return false;
        }
        long entry = page + SlottedPage.start(tail, page, Tails.size(word), index);
        if (SlottedPage.valueBytes(tail, entry) != value.length) {
            return false;
        }
        long at = SlottedPage.valueAt(tail, entry);
        tails.beforeWrite(chunk, row, offset, word, 1, (int) (at - page), value.length);
        write(tails.chunk((int) word), at, value);
        return true;
    }

    private static boolean isLarge(Tails tails, MemorySegment chunk, long row, int offset, int bytes) {
        return Tails.isLarge(tails.word(chunk, row, offset), bytes);
    }

    // These three return false if the value is flat, and then leave the change to their caller.

    private static boolean setInPages(Tails tails, MemorySegment chunk, long row, int offset, int index,
            byte[] element) {
        PageTree tree = new PageTree(tails, chunk, row, offset, element.length);
        Objects.checkIndex(index, tree.count());
        boolean paged = tree.prepare(tree.count(), element.length);
        if (paged) {
            tree.replace(index, element);
        }
        return paged;
    }

    private static boolean addInPages(Tails tails, MemorySegment chunk, long row, int offset, byte[] element) {
        return tails.appendToOpenEnd(chunk, row, offset, element.length, element)
                || insertInPages(tails, chunk, row, offset,
                        tails.newElements(tails.word(chunk, row, offset), element.length).count(), element);
    }

    private static boolean insertInPages(Tails tails, MemorySegment chunk, long row, int offset, int index,
            byte[] element) {
        PageTree tree = new PageTree(tails, chunk, row, offset, element.length);
        Objects.checkIndex(index, tree.count() + 1);
        boolean paged = tree.prepare(index, element.length);
        if (paged) {
            tree.insert(index, element);
        }
        return paged;
    }

    private static byte[] toBytes(int bytes, long bits) {
        byte[] element = new byte[bytes];
        write(MemorySegment.ofArray(element), 0, bytes, bits);
        return element;
    }

    /** Announces that an element will be overwritten. Returns the reference to its tail. */
    private static int change(Tails tails, MemorySegment chunk, long row, int offset, int bytes, int index) {
        long word = tails.word(chunk, row, offset);
        Objects.checkIndex(index, Tails.size(word));
        tails.beforeWrite(chunk, row, offset, word, bytes, index * bytes, bytes);
        return (int) word;
    }

    /** The location of a new element, inserted before the one at an index. */
    private static long open(Tails tails, MemorySegment chunk, long row, int offset, int bytes, int index) {
        Objects.checkIndex(index, tails.size(chunk, row, offset) + 1);
        return tails.splice(chunk, row, offset, bytes, index, 0, 1);
    }

    private static void write(MemorySegment tail, long at, int bytes, long bits) {
        if (bytes == Integer.BYTES) {
            tail.set(RowAccess.INT, at, (int) bits);
        } else {
            tail.set(RowAccess.LONG, at, bits);
        }
    }

    private static void write(MemorySegment tail, long at, byte[] element) {
        switch (element.length) { // a plain value is too little for the JDK's copy
            case Integer.BYTES -> tail.set(RowAccess.INT, at, MemorySegment.ofArray(element).get(RowAccess.INT, 0));
            case Long.BYTES -> tail.set(RowAccess.LONG, at, MemorySegment.ofArray(element).get(RowAccess.LONG, 0));
            default -> MemorySegment.copy(element, 0, tail, RowAccess.BYTE, at, element.length);
        }
    }
}
