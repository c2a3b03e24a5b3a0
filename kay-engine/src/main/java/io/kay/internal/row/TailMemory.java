package io.kay.internal.row;

import java.lang.foreign.MemorySegment;

import org.jspecify.annotations.Nullable;

/**
 * Where the growing values of one partition lie, and how they are read. They are kept outside their rows, so that rows
 * stay small, dense and in place. A row holds eight bytes for each such value: a reference to its tail as an int (0 for
 * none) and the number of elements as an int. One thread at a time.
 *
 * <p>A large list or map has {@link Pages} in its tail. A small decimal has no tail, and lies in those eight bytes: see
 * {@link DecimalWords}. The {@link #content} of both is flat all the same, so evidence and conversions know one form.
 *
 * <p>In the engine, the capacity of a tail grows alternately by a half and by a third. A tail that has shrunk to less
 * than a quarter by the end of a turn moves to a smaller one, and unused memory returns to the operating system.
 */
public abstract class TailMemory {

    /** Brings the size of a tail into the upper half of its word, in either byte order. */
    private static final int ROTATION =
            MemorySegment.ofArray(new byte[] {1, 0}).get(RowAccess.SHORT, 0) == 1 ? 0 : Integer.SIZE;

    /** Set in the word of {@link Pages} with a width, whose size counts bytes. */
    private static final long PAGED = 1L << 62;

    final StateLayout layout;
    private long changes;

    TailMemory(StateLayout layout) {
        this.layout = layout;
    }

    /** The layout of the rows. */
    protected final StateLayout layout() {
        return layout;
    }

    // The memory of tails

    /** The chunk of a tail. */
    protected abstract MemorySegment chunk(int ref);

    /** The offset of the first content byte of a tail in its chunk. Content may be read in whole words from there. */
    protected abstract long offset(int ref);

    /** Announces a write to the content of a tail. */
    protected abstract void touch(int ref);

    /** Announces a write to a range of the content of a tail. Commits lose what is written outside it. */
    protected void touch(int ref, int at, int length) {
        touch(ref);
    }

    /** Sets content that is no longer used to zero, and announces that. Only tails that reach files need it. */
    protected void clear(int ref, int at, int length) {}

    /** Clears the end of a value if it has become shorter. Whoever may undo that must have saved it. */
    final void clearRest(int ref, int used, int usedBefore) {
        if (used < usedBefore) {
            clear(ref, used, usedBefore - used);
        }
    }

    /** Content capacity of a tail, in bytes; 0 for no tail. */
    protected abstract int capacity(int ref);

    /**
     * Replaces a tail by one with more room and frees the old one.
     *
     * @param ref the old tail, 0 for none
     * @param used number of content bytes to keep
     * @param bytes required capacity
     */
    protected abstract int grow(MemorySegment chunk, long row, int offset, int ref, int used, int bytes);

    /** Frees a tail. The caller removes the reference to it. */
    protected abstract void free(int ref);

    /** Reports that a tail has much more room than it needs. If that still holds later, the tail is shrunk. */
    protected abstract void shrinkLater(MemorySegment chunk, long row, int offset, int ref);

    /** Announces that a list changes its size, or that a tail or a chunk of tails moves. Iterators then look again. */
    protected final void changed() {
        changes++;
    }

    final long changes() {
        return changes;
    }

    /** Whether flat values may become {@link Pages}. */
    protected boolean allowsPages() {
        return true;
    }

    /** A value is about to become pages, which earlier releases cannot read. */
    protected void beforePages() {}

    /** Zeroed memory in which a value is put together, until {@link #releaseScratch}. Returns null if there is none. */
    protected @Nullable MemorySegment scratch(int bytes) {
        return MemorySegment.ofArray(new byte[bytes]);
    }

    protected void releaseScratch(MemorySegment scratch) {}

    // The eight bytes in a row

    /** The size above the reference, or a packed decimal. */
    final long word(MemorySegment chunk, long row, int offset) {
        return Long.rotateLeft(chunk.get(RowAccess.LONG, row + layout.distance(offset)), ROTATION);
    }

    final void word(MemorySegment chunk, long row, int offset, long word) {
        chunk.set(RowAccess.LONG, row + layout.distance(offset), Long.rotateLeft(word, ROTATION));
    }

    /** The reference to the tail of a field, or the handle of its companion. */
    protected final int ref(MemorySegment chunk, long row, int offset) {
        return chunk.get(RowAccess.INT, row + layout.distance(offset));
    }

    /** Sets what {@link #ref(MemorySegment, long, int)} returns. */
    protected final void ref(MemorySegment chunk, long row, int offset, int ref) {
        chunk.set(RowAccess.INT, row + layout.distance(offset), ref);
    }

    /** The reference to the tail of a field that may be a packed decimal, which has none. */
    protected final int tailOf(MemorySegment chunk, long row, int offset) {
        long word = word(chunk, row, offset);
        return DecimalWords.isPacked(word) ? 0 : (int) word;
    }

    /** The size in a {@link #word} that is no packed decimal. */
    static int size(long word) {
        return (int) (word >> Integer.SIZE);
    }

    /** The number of elements of a flat value. */
    protected final int size(MemorySegment chunk, long row, int offset) {
        return chunk.get(RowAccess.INT, row + layout.distance(offset) + Integer.BYTES);
    }

    /** Whether a word is that of pages with a width. */
    static boolean isPaged(long word) {
        return (word & PAGED) != 0;
    }

    /** Whether a word is that of pages with a width, or of a value that is large enough for pages. */
    static boolean isLarge(long word, int elementBytes) {
        return (long) size(word) * elementBytes > Pages.LARGE;
    }

    final boolean isPacked(MemorySegment chunk, long row, StateField field) {
        return field.packsDecimals() && DecimalWords.isPacked(word(chunk, row, field.offset()));
    }

    /** The bytes of the value with a word that is no packed decimal. */
    static int used(long word, int elementBytes) {
        return isPaged(word) ? size(word & ~PAGED) : size(word) * elementBytes;
    }

    /** The bytes that a value has in its tail. */
    public final int used(MemorySegment chunk, long row, StateField field) {
        return isPacked(chunk, row, field) ? 0 : used(word(chunk, row, field.offset()), field.elementBytes());
    }

    final void setUsed(MemorySegment chunk, long row, int offset, int elementBytes, int bytes) {
        chunk.set(RowAccess.INT, row + layout.distance(offset) + Integer.BYTES,
                bytes % elementBytes == 0 ? bytes / elementBytes : bytes | size(PAGED));
    }

    // Reading

    /** The number of elements of a list of numbers, ids or records, bounded or not. */
    public final int count(MemorySegment chunk, long row, StateField field) {
        if (field.isBoundedList()) {
            return (int) chunk.get(RowAccess.LONG, row + layout.distance(field.offset()));
        }
        long word = word(chunk, row, field.offset());
        return word > 0 && isPaged(word) ? chunk((int) word).get(RowAccess.INT, offset((int) word) + Pages.COUNT)
                : size(word);
    }

    /** An element below the {@link #count} of a list: a whole number, or the bits of a double or an id. */
    public final long element(MemorySegment chunk, long row, StateField field, int index) {
        boolean ints = field.kind() == FieldKind.INT_LIST;
        if (field.isBoundedList()) {
            long word = chunk.get(RowAccess.LONG, row + layout.distance(ListWords.offset(field, index)));
            return ints ? ListWords.intIn(word, index) : word;
        }
        int ref = ref(chunk, row, field.offset());
        long at = isPaged(word(chunk, row, field.offset())) ? elements(chunk, row, field).locate(index)
                : offset(ref) + (long) index * field.elementBytes();
        return ints ? chunk(ref).get(RowAccess.INT, at) : chunk(ref).get(RowAccess.LONG, at);
    }

    /** Whether a field has {@link Pages} now. */
    public final boolean hasPages(MemorySegment chunk, long row, StateField field) {
        long word = field.hasTail() ? word(chunk, row, field.offset()) : 0;
        return size(word) > 0 && (isPaged(word) || (field.kind().isSlotted()
                && chunk((int) word).get(RowAccess.INT, offset((int) word)) == Pages.MARK));
    }

    /** A reader for a list or map that has a tail. */
    public final Elements elements(MemorySegment chunk, long row, StateField field) {
        return newElements(word(chunk, row, field.offset()), Pages.width(field));
    }

    final Elements newElements(long word, int width) {
        int ref = (int) word;
        return new Elements(ref == 0 ? MemorySegment.ofArray(new byte[0]) : chunk(ref), ref == 0 ? 0 : offset(ref),
                used(word, Math.max(1, width)), width);
    }

    /** The current content of a growing value or a bounded list, in its flat form. */
    public final byte[] content(MemorySegment chunk, long row, StateField field) {
        if (field.isBoundedList()) {
            MemorySegment copy = MemorySegment.ofArray(layout.copy(chunk, row));
            if (StateInvariants.areChecked()) {
                StateInvariants.require(StateInvariants.endsWithZero(copy, field),
                        "a bounded list is zero behind its elements");
            }
            return ListWords.content(copy, field);
        }
        if (isPacked(chunk, row, field)) {
            return DecimalWords.content(word(chunk, row, field.offset()));
        }
        if (hasPages(chunk, row, field)) {
            Elements elements = elements(chunk, row, field);
            return elements.flat(0, elements.count());
        }
        int ref = ref(chunk, row, field.offset());
        byte[] content = new byte[size(chunk, row, field.offset()) * field.elementBytes()];
        if (content.length > 0) {
            MemorySegment.copy(chunk(ref), RowAccess.BYTE, offset(ref), content, 0, content.length);
        }
        return content;
    }
}
