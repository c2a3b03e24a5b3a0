package io.kay.internal.row;

import java.lang.foreign.MemorySegment;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;

/**
 * Cuts a growing value into pieces that fit the heap. Each piece is itself a flat value of the field, with some of the
 * elements. So what converts a small value also converts one of any size. One thread.
 */
public final class ValuePieces {

    /** A piece ends with the element that reaches this size. */
    private static final int BYTES = 256 << 10;

    private final StateField field;
    private final MemorySegment value;
    private final Elements elements;
    private int next;

    /** Begins before the first piece. */
    public ValuePieces(StateField field, MemorySegment value) {
        this.field = field;
        this.value = value;
        this.elements = Elements.of(field, value);
    }

    /** Whether a value must be cut. A decimal has no elements, and was on the heap as a whole when it was set. */
    public static boolean isLarge(StateField field, MemorySegment value) {
        return value.byteSize() > BYTES && field.kind() != FieldKind.DECIMAL;
    }

    public boolean hasNext() {
        return next < count();
    }

    public byte[] next() {
        int from = next;
        if (field.kind().isSlotted()) {
            for (long bytes = 0; hasNext() && bytes < BYTES; next++) {
                bytes += elements.elementBytes(elements.place(next));
            }
        } else {
            next = Math.min(count(), from + Math.ceilDiv(BYTES, field.elementBytes()));
        }
        return elements.flat(from, next);
    }

    /** A piece with one element. */
    public byte[] element(int index) {
        return elements.flat(index, index + 1);
    }

    /**
     * Copies some elements into a new flat value.
     *
     * @param indexes at least one, in the order that the elements shall have
     * @param memory gives the memory of the result, once
     */
    public MemorySegment select(int[] indexes, LongFunction<MemorySegment> memory) {
        boolean slotted = field.kind().isSlotted();
        int to = slotted ? SlottedPage.HEADER : 0;
        long bytes = to;
        for (int index : indexes) {
            bytes += elements.elementBytes(elements.place(index)) + (slotted ? SlottedPage.SLOT : 0L);
        }
        MemorySegment whole = memory.apply(bytes);
        for (int i = 0; i < indexes.length; i++) {
            int place = elements.place(indexes[i]);
            MemorySegment.copy(value, place, whole, to, elements.elementBytes(place));
            if (slotted) {
                whole.set(RowAccess.INT, SlottedPage.slot((int) bytes, i), to);
            }
            to += elements.elementBytes(place);
        }
        if (slotted) {
            whole.set(RowAccess.INT, SlottedPage.COUNT, indexes.length);
            whole.set(RowAccess.INT, SlottedPage.END, to);
        }
        return whole;
    }

    /**
     * Converts all pieces, and joins them to one value.
     *
     * @param now the field that gets the value
     * @param conversion keeps the elements of a piece and their order
     * @param memory gives the memory of the result, once
     */
    public MemorySegment convert(StateField now, UnaryOperator<byte[]> conversion, LongFunction<MemorySegment> memory) {
        if (now.form() == null && field.kind() == now.kind()
                && ((field.holdsTexts() && now.holdsTexts()) || keepsPages(now))) {
            return memory.apply(value.byteSize()).copyFrom(value);
        }
        if (now.kind().isSlotted()) {
            return convertPage(conversion, memory);
        }
        MemorySegment whole = memory.apply((long) count() * now.elementBytes());
        for (long to = 0; hasNext();) {
            byte[] piece = conversion.apply(next());
            MemorySegment.copy(piece, 0, whole, RowAccess.BYTE, to, piece.length);
            to += piece.length;
        }
        return whole;
    }

    private boolean keepsPages(StateField now) {
        return elements.isPaged() && field.elementBytes() == now.elementBytes()
                && field.element().equals(now.element());
    }

    public int count() {
        return elements.count();
    }

    /** Each entry may grow or shrink by another amount, so a first pass only measures the page. */
    private MemorySegment convertPage(UnaryOperator<byte[]> conversion, LongFunction<MemorySegment> memory) {
        long bytes = SlottedPage.HEADER;
        for (ValuePieces pieces = new ValuePieces(field, value); pieces.hasNext();) {
            bytes += conversion.apply(pieces.next()).length - SlottedPage.HEADER;
        }
        MemorySegment page = memory.apply(bytes);
        int to = SlottedPage.HEADER;
        for (int index = 0; hasNext();) {
            for (SlottedPage.Entry entry : SlottedPage.read(conversion.apply(next()))) {
                entry.write(page, to);
                page.set(RowAccess.INT, SlottedPage.slot((int) page.byteSize(), index++), to);
                to += (int) entry.bytes();
            }
        }
        page.set(RowAccess.INT, SlottedPage.COUNT, count());
        page.set(RowAccess.INT, SlottedPage.END, to);
        return page;
    }
}
