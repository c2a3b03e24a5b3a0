package io.kay.internal.row;

/**
 * The bytes of a large list, set or map: a B+ tree within one tail. A branch counts the elements below each child and
 * has no keys, so one tree serves all kinds, and a removed key leaves no copy. To the undo, to write sets and to
 * commits, it is a value of bytes like any other.
 *
 * <pre>
 * value   | header | blocks in any order | at most one byte more |
 * header  | -1 | elements | their bytes | unhashed changes | root | end of the blocks | table | buckets | stamp (8)
 *         | a slot's bits for the leaf | and for the hash | first free block of each size |
 * branch  | parent | height | children | 0     | 0   | 0 | child, elements below it | … |
 * leaf    | parent | 0      | cells    | start | end | 0 | … free … | cell | cell | … free … |
 * cell    | an element as a flat value has it |   or, for a long one,   | -1 | its block |
 * </pre>
 *
 * <p>Numbers are ints, and places count from the start of the value. Unused bytes are zero, except that a free block
 * begins with the place of the next. {@link PageHashes} describes the table of a set.
 *
 * <p>The <em>width</em> of a collection is the size of each element, or 0 if these are the entries of a
 * {@link SlottedPage}. No content can make a flat value look like pages: with a width, the size of pages is no multiple
 * of it, and without one, their first number is negative. So lists of single bytes are always flat.
 */
final class Pages {

    /** A flat value that outgrows so many bytes becomes pages. */
    static final int LARGE = 4096;
    /** Pages become flat again when their elements take no more than this. */
    static final int SMALL = 2048;

    static final int MARK = -1;
    static final int COUNT = 4;
    static final int LIVE = 8;
    static final int UNHASHED = 12;
    static final int ROOT = 16;
    static final int TOP = 20;
    static final int TABLE = 24;
    static final int BUCKETS = 28;
    static final int STAMP = 32;
    static final int LEAF_BITS = 40;
    static final int TAG_BITS = 44;
    static final int FREE = 48;
    static final int HEADER = 384;

    static final int PARENT = 0;
    static final int HEIGHT = 4;
    static final int SIZE = 8;
    static final int START = 12;
    static final int END = 16;
    static final int BODY = 24;

    /** Each block begins and ends at a multiple of this. */
    static final int UNIT = 64;
    static final int LEAF = 1024;
    static final int ROOM = LEAF - BODY;
    static final int BRANCH = 320;
    static final int CHILD = 8;
    static final int FAN_OUT = (BRANCH - BODY) / CHILD;
    /** The size of the longest element that lies in its leaf. */
    static final int INLINE = 200;
    static final int STUB = 8;

    private Pages() {}

    static int width(StateField field) {
        return field.kind().isSlotted() ? 0 : field.elementBytes();
    }

    /** The size of a value whose blocks end at a place. */
    static int valueBytes(int top, int width) {
        return width > 0 && top % width == 0 ? top + 1 : top;
    }

    /** Blocks have 256, 320, 384, 448, 512, 640 bytes and so on. */
    static int blockBytes(int sizeClass) {
        return ((4 + sizeClass % 4) * UNIT) << (sizeClass / 4);
    }

    static int sizeClass(int bytes) {
        int sizeClass = 0;
        while (blockBytes(sizeClass) < bytes) {
            sizeClass++;
        }
        return sizeClass;
    }

    /** What an element takes outside its leaf. */
    static int bytesApart(int elementBytes) {
        return elementBytes <= INLINE ? 0 : blockBytes(sizeClass(elementBytes));
    }

    /** Where a branch names one of its children. */
    static int child(int branch, int index) {
        return branch + BODY + index * CHILD;
    }

    /** Where a branch counts the elements below one of its children. */
    static int below(int branch, int index) {
        return child(branch, index) + Integer.BYTES;
    }
}
