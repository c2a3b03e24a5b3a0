package io.kay.internal.query.filter;

import java.lang.foreign.MemorySegment;

import io.kay.internal.row.ElementTexts;
import io.kay.internal.row.FieldAccess;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.RowAccess;
import io.kay.internal.row.StateLayout;
import io.kay.internal.row.ValueCodec;
import io.kay.query.FieldPath;

/** A window on a text field that moves from row to row. One thread at a time. */
public final class TextView {

    private final FieldPath field;
    private final StateLayout layout;
    private final boolean bounded;
    private final boolean component;

    private MemorySegment memory = MemorySegment.NULL;
    private long start;
    private int length;
    private boolean wide;

    public TextView(FieldPath field, StateLayout layout) {
        this.field = field;
        this.layout = layout;
        this.bounded = field.kind() == FieldKind.TEXT;
        this.component = isComponent(field);
    }

    /** Whether the text lies among the {@link ElementTexts} of an element, as opposed to being all of it. */
    private static boolean isComponent(FieldPath field) {
        return field.part() == FieldPath.Part.VALUES && !field.stored().holdsTexts();
    }

    /** Moves to a row, an element, or the entry of a slotted page, and returns the length of the text. */
    int moveTo(Batch batch, int row) {
        MemorySegment chunk = batch.chunk;
        if (bounded) {
            open(chunk, row);
            length = chunk.get(RowAccess.INT, row + layout.distance(field.value().offset()));
        } else if (component) {
            open(chunk, ElementTexts.start(chunk, row, field.value().offset()));
            decode(ElementTexts.size(chunk, row, field.value().offset()));
        } else if (field.isOfElements()) {
            boolean key = field.part() == FieldPath.Part.KEYS;
            open(chunk, FieldAccess.partStart(chunk, row, key));
            decode(FieldAccess.partBytes(chunk, row, key));
        } else {
            int bytes = batch.tails.count(chunk, row, field.stored());
            if (bytes > 0) {
                open(FieldAccess.tail(batch.tails, chunk, row, field.stored()),
                        FieldAccess.start(batch.tails, chunk, row, field.stored()));
            }
            decode(bytes);
        }
        return length;
    }

    /** Moves to a text that is in no row, and returns its length. */
    public int moveTo(String text) {
        byte[] bytes = ValueCodec.TEXT.encode(text);
        open(MemorySegment.ofArray(bytes), 0);
        decode(bytes.length);
        return length;
    }

    @SuppressWarnings({"ReferenceEquality", "MemorySegmentReferenceEquality"}) // spares the collector's write barrier
    private void open(MemorySegment chunk, long at) {
        if (memory != chunk) {
            memory = chunk;
        }
        start = at;
    }

    private void decode(int bytes) {
        wide = bytes > 0 && FieldAccess.isWide(memory.get(RowAccess.BYTE, start));
        length = wide ? bytes / Character.BYTES : Math.max(0, bytes - 1);
    }

    char charAt(int index) {
        if (bounded) {
            return memory.get(RowAccess.CHAR,
                    start + layout.distance(field.value().offset() + Integer.BYTES + index * Character.BYTES));
        }
        return (char) (wide ? (byteAt(2 * index) << Byte.SIZE) | byteAt(2 * index + 1) : byteAt(index));
    }

    /** As {@link String#codePointAt}. */
    int codePointAt(int index) {
        char high = charAt(index);
        return Character.isHighSurrogate(high) && index + 1 < length ? pairOr(high, index) : high;
    }

    /** As {@link String#codePointBefore}. */
    int codePointBefore(int index) {
        char low = charAt(index - 1);
        return Character.isLowSurrogate(low) && index > 1 ? pairOr(low, index - 2) : low;
    }

    private int pairOr(char single, int index) {
        char high = charAt(index);
        char low = charAt(index + 1);
        return Character.isSurrogatePair(high, low) ? Character.toCodePoint(high, low) : single;
    }

    private int byteAt(int index) {
        return Byte.toUnsignedInt(memory.get(RowAccess.BYTE, start + 1 + index));
    }
}
