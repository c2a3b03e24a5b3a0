package io.kay.state;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;

/**
 * Cuts a growing value into pieces that fit the heap. Each piece is itself a value of the field, with some of the
 * elements. So what converts a small value also converts one of any size. One thread.
 */
public final class ValuePieces {

    /** A piece ends with the element that reaches this size. */
    private static final int BYTES = 256 << 10;

    private final StateField field;
    private final MemorySegment value;
    private final long end;
    private long at;

    /** Begins before the first piece. */
    public ValuePieces(StateField field, MemorySegment value) {
        boolean page = field.kind().isSlotted() && value.byteSize() > 0;
        this.field = field;
        this.value = value;
        this.at = page ? SlottedPage.HEADER : 0;
        this.end = page ? value.get(RowAccess.INT, SlottedPage.END) : value.byteSize();
    }

    /** Whether a value must be cut. A decimal has no elements, and was on the heap as a whole when it was set. */
    public static boolean isLarge(StateField field, MemorySegment value) {
        return value.byteSize() > BYTES && field.kind() != FieldKind.DECIMAL;
    }

    public boolean hasNext() {
        return at < end;
    }

    public byte[] next() {
        long from = at;
        if (!field.kind().isSlotted()) {
            at = Math.min(end, from + (long) Math.ceilDiv(BYTES, field.elementBytes()) * field.elementBytes());
            return value.asSlice(from, at - from).toArray(RowAccess.BYTE);
        }
        List<SlottedPage.Entry> entries = new ArrayList<>();
        for (; at < end && at - from < BYTES; at += SlottedPage.entryBytes(value, at)) {
            entries.add(new SlottedPage.Entry(SlottedPage.key(value, at), SlottedPage.value(value, at)));
        }
        return SlottedPage.write(entries);
    }

    /**
     * Converts all pieces, and joins them to one value.
     *
     * @param now the field that gets the value
     * @param conversion keeps the elements of a piece and their order
     * @param memory gives the memory of the result, once
     */
    public MemorySegment convert(StateField now, UnaryOperator<byte[]> conversion, LongFunction<MemorySegment> memory) {
        if (field.holdsTexts() && now.holdsTexts() && now.form() == null) {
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

    private int count() {
        return field.kind().isSlotted() ? value.get(RowAccess.INT, SlottedPage.COUNT)
                : (int) (value.byteSize() / field.elementBytes());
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
