package io.kay.internal.row;

import java.lang.foreign.MemorySegment;

import org.jspecify.annotations.Nullable;

/** Reads single fields where they lie, for queries. Changes nothing. Only the owner of the row may call it. */
public final class FieldAccess {

    private FieldAccess() {}

    /** The chunk with the tail of a field that is not empty. */
    public static MemorySegment tail(Tails tails, MemorySegment chunk, long row, StateField field) {
        return tails.chunk(tails.ref(chunk, row, field.offset()));
    }

    /** Where the content begins in {@link #tail}. */
    public static long start(Tails tails, MemorySegment chunk, long row, StateField field) {
        return tails.offset(tails.ref(chunk, row, field.offset()));
    }

    /** Reads an int at one place in the tails of some rows. The loop is short, so that many of them are fetched at once. */
    public static void intsOfTails(Tails tails, MemorySegment chunk, int[] rows, int count, StateField field,
            long place, long[] target) {
        int offset = field.offset();
        for (int i = 0; i < count; i++) {
            int ref = tails.ref(chunk, rows[i], offset);
            target[i] = tails.chunk(ref).get(RowAccess.INT, tails.offset(ref) + place);
        }
    }

    /** The number of elements of a list or map, or of bytes of a text. */
    public static int count(Tails tails, MemorySegment chunk, long row, StateField field) {
        int size = tails.count(chunk, row, field);
        if (size == 0 || !field.kind().isSlotted()) {
            return size;
        }
        MemorySegment tail = tail(tails, chunk, row, field);
        long start = start(tails, chunk, row, field);
        int count = tail.get(RowAccess.INT, start + SlottedPage.COUNT);
        return count == Pages.MARK ? tail.get(RowAccess.INT, start + Pages.COUNT) : count;
    }

    public static long firstEntry(long page) {
        return page + SlottedPage.HEADER;
    }

    public static int entryBytes(MemorySegment tail, long entry) {
        return SlottedPage.entryBytes(tail, entry);
    }

    /** Where the key or the value of an entry begins. */
    public static long partStart(MemorySegment tail, long entry, boolean key) {
        return entry + SlottedPage.ENTRY_HEADER + (key ? 0 : partBytes(tail, entry, true));
    }

    public static int partBytes(MemorySegment tail, long entry, boolean key) {
        return tail.get(RowAccess.INT, entry + (key ? SlottedPage.KEY_BYTES : SlottedPage.VALUE_BYTES));
    }

    /** Whether a text in a tail that begins with this byte has two bytes for each char, the upper one first. */
    public static boolean isWide(byte first) {
        return TextBytes.charBytes(first) > 1;
    }

    public static boolean isAbsent(Tails tails, MemorySegment chunk, long row, StateField field) {
        return field.mayBeAbsent() && !RowAccess.getBoolean(chunk, row + tails.layout().distance(field.presentAt()));
    }

    /**
     * The stored value of a field, whatever its flag and its form say; null for an alarm that is not set. The elements
     * of a list or map are as {@link StateReader#read} gives them.
     */
    public static @Nullable Object value(Tails tails, MemorySegment chunk, long row, StateField field) {
        StateLayout layout = tails.layout();
        int offset = field.offset();
        long at = row + layout.distance(offset);
        return switch (field.kind()) {
            case TEXT -> layout.columnar() ? Columns.getText(chunk, row, offset) : RowAccess.getText(chunk, at);
            case STRING -> tails.getString(chunk, row, offset);
            case DECIMAL -> tails.getDecimal(chunk, row, offset);
            case BYTES -> tails.content(chunk, row, field);
            case EXTERNAL -> tails.companions.get(chunk, row, offset) != null;
            case ALARM -> chunk.get(RowAccess.LONG, at) == RowAlarm.UNSET ? null
                    : RowAlarm.instant(chunk.get(RowAccess.LONG, at));
            default -> field.kind().hasTail() ? StateReader.growing(field, tails.content(chunk, row, field))
                    : StateReader.value(field, chunk, at, row + layout.distance(offset + Long.BYTES));
        };
    }
}
