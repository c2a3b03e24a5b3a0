package io.kay.internal.row;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.LongFunction;

/**
 * The state of one instance, with its growing values where they lie. Unlike a {@link RowImage} it may be larger than
 * the heap, and is valid only until the instance is written to. For a start, on one thread.
 *
 * @param row a copy of the row
 * @param values in the order of the fields with tails
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record InstanceBytes(StateLayout layout, byte[] row, List<MemorySegment> values) {

    /** The current state. */
    public static InstanceBytes of(StateLayout layout, MemorySegment chunk, long row, Tails tails) {
        return new InstanceBytes(layout, layout.copy(chunk, row),
                layout.withTails().map(field -> value(chunk, row, field, tails)).toList());
    }

    /** All values, as {@link StateReader#read} gives them. */
    public SequencedMap<String, Object> read() {
        MemorySegment bytes = MemorySegment.ofArray(row);
        Map<Integer, MemorySegment> tails = new HashMap<>();
        for (StateField field : layout.fields()) {
            if (field.hasTail()) {
                tails.put(field.offset(), values.get(tails.size()));
            }
        }
        return StateReader.read(layout.fields(), bytes, 0, field -> {
            MemorySegment tail = tails.get(field.offset());
            return tail == null ? ListWords.content(bytes, field) : Elements.flat(field, tail.toArray(RowAccess.BYTE));
        });
    }

    /** The stored bytes of one growing value, which may be {@link Pages}. */
    public static MemorySegment value(MemorySegment chunk, long row, StateField field, Tails tails) {
        long bytes = field.packsDecimals() ? 0 : tails.used(chunk, row, field);
        if (bytes == 0) {
            return MemorySegment.ofArray(tails.content(chunk, row, field));
        }
        int ref = tails.ref(chunk, row, field.offset());
        return tails.chunk(ref).asSlice(tails.offset(ref), bytes);
    }

    /** Gives a growing value that is no decimal a size. Returns its content, all of which the caller must write. */
    public static MemorySegment resize(MemorySegment chunk, long row, StateField field, Tails tails, long bytes) {
        tails.requirePossible(field.offset(), bytes);
        tails.resize(chunk, row, field.offset(), field.elementBytes(), 0, (int) bytes);
        return value(chunk, row, field, tails);
    }

    /**
     * An earlier state, which is given relative to this one.
     *
     * @param memory gives room for the values that differ
     */
    public InstanceBytes earlier(StateBefore.Image before, LongFunction<MemorySegment> memory) {
        List<MemorySegment> earlier = new ArrayList<>(values);
        for (int i = 0; i < earlier.size(); i++) {
            TailUndo.Image undo = before.undo(i);
            if (undo != null) {
                MemorySegment value = memory.apply(undo.used());
                MemorySegment.copy(values.get(i), 0, value, 0, undo.savedFrom());
                undo.copySaved(value, undo.savedFrom(), undo.savedFrom(), undo.savedBytes());
                undo.applyLog(value, 0, undo.used());
                earlier.set(i, value);
            }
        }
        return new InstanceBytes(layout, before.row(), earlier);
    }

    /**
     * Keeps an earlier state of the instance in a row. Only what differs goes to the heap, as when a handler threw.
     *
     * @param earlierRow the bytes that the row had
     * @param earlierValues those that may differ from the current ones
     */
    public static StateBefore keep(byte[] earlierRow, Map<StateField, MemorySegment> earlierValues, MemorySegment chunk,
            long row, Tails tails) {
        StateBefore state = tails.kept().keep(chunk, row);
        System.arraycopy(earlierRow, StateLayout.FIRST_FIELD, state.row(), StateLayout.FIRST_FIELD,
                earlierRow.length - StateLayout.FIRST_FIELD);
        earlierValues.forEach((field, earlier) -> {
            MemorySegment now = value(chunk, row, field, tails);
            long first = earlier.mismatch(now);
            if (first >= 0) {
                // An index learns of changed leaves by the writes to their branches, which a comparison does not see.
                boolean whole = field.packsDecimals() || (tails.reportsWrites() && tails.hasPages(chunk, row, field));
                state.undo(field.offset(), tails)
                        .load(whole ? from(0, earlier, new byte[0]) : undo(earlier, now, (int) first));
            }
        });
        return state;
    }

    /** The smaller of two undos: all from the first difference on, or a log of the ranges that differ. */
    private static TailUndo.Image undo(MemorySegment earlier, MemorySegment now, int first) {
        int common = (int) Math.min(earlier.byteSize(), now.byteSize());
        long logBytes = log(earlier, now, common, new byte[0]);
        if (logBytes >= common - first) {
            return from(first, earlier, new byte[0]);
        }
        byte[] log = new byte[(int) logBytes];
        var _ = log(earlier, now, common, log);
        return from(common, earlier, log);
    }

    private static TailUndo.Image from(int savedFrom, MemorySegment earlier, byte[] log) {
        return new TailUndo.Image((int) earlier.byteSize(), savedFrom,
                earlier.asSlice(savedFrom).toArray(RowAccess.BYTE), log, log.length);
    }

    /** Logs the ranges that differ before an offset, unless the log is empty. Returns the size that it needs. */
    private static long log(MemorySegment earlier, MemorySegment now, int end, byte[] log) {
        MemorySegment entries = MemorySegment.ofArray(log);
        long size = 0;
        for (long from = mismatch(earlier, now, 0, end); from < end;) {
            long to;
            long next = from;
            do { // a gap that is shorter than a header joins two ranges
                to = Math.min(end, next + Long.BYTES);
                next = mismatch(earlier, now, to, end);
            } while (next < end && next - to < TailUndo.ENTRY_HEADER);
            if (log.length > 0) {
                MemorySegment.copy(earlier, from, entries, size, to - from);
                entries.set(RowAccess.INT, size + to - from, (int) from);
                entries.set(RowAccess.INT, size + to - from + Integer.BYTES, (int) (to - from));
            }
            size += to - from + TailUndo.ENTRY_HEADER;
            from = next;
        }
        return size;
    }

    /** The first offset in a range at which two values differ, or its end. */
    private static long mismatch(MemorySegment one, MemorySegment other, long from, long end) {
        long distance = MemorySegment.mismatch(one, from, end, other, from, end);
        return distance < 0 ? end : from + distance;
    }
}
