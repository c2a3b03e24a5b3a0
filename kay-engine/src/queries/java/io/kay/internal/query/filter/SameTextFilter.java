package io.kay.internal.query.filter;

import java.lang.foreign.MemorySegment;

import io.kay.internal.row.FieldAccess;
import io.kay.internal.row.RowAccess;
import io.kay.internal.row.StateField;
import io.kay.internal.row.StateLayout;
import io.kay.internal.row.ValueCodec;

/**
 * The most common comparison of a text, faster than char by char. Equal texts have equal bytes, so it compares the
 * lengths of all rows first, then four of their bytes, and only then all, without a branch that depends on them.
 */
final class SameTextFilter extends Filter {

    /** One in so many. */
    private static final int FEW = 16;

    private final StateField field;
    private final long lengthAt;
    private final int length;
    /** What is compared, and where: from the start of the row if the text has a bound, else from that of its tail. */
    private final int[] expected;
    private final long[] places;
    private final int[] masks;
    /** Which four bytes are compared first. It moves on while they let many other texts pass. */
    private int probe;

    SameTextFilter(StateField field, StateLayout layout, String text) {
        this.field = field;
        MemorySegment bytes = field.hasTail() ? MemorySegment.ofArray(ValueCodec.TEXT.encode(text))
                : MemorySegment.ofArray(text.toCharArray());
        lengthAt = layout.distance(field.offset()) + (field.hasTail() ? Integer.BYTES : 0);
        length = field.hasTail() ? (int) bytes.byteSize() : text.length();
        // Rows and tails have room in multiples of four bytes, so the last int may reach beyond the text.
        expected = new int[Math.ceilDiv((int) bytes.byteSize(), Integer.BYTES)];
        masks = new int[expected.length];
        MemorySegment.ofArray(expected).copyFrom(bytes);
        MemorySegment.ofArray(masks).asSlice(0, bytes.byteSize()).fill((byte) -1);
        places = new long[expected.length];
        for (int i = 0; i < places.length; i++) {
            int at = i * Integer.BYTES;
            places[i] = field.hasTail() ? at : layout.distance(field.offset() + Integer.BYTES + at);
        }
    }

    @Override
    public int select(Batch batch, int[] rows, int count) {
        ints(batch.chunk, rows, count, lengthAt, batch.scratch);
        int candidates = keep(batch.scratch, length, -1, rows, count);
        if (length == 0) {
            return candidates;
        }
        int probed = ofSameProbe(batch, rows, candidates);
        int kept = ofSameBytes(batch, rows, probed);
        if (probed - kept > candidates / FEW) {
            probe = (probe + 1) % expected.length;
        }
        return kept;
    }

    private int ofSameProbe(Batch batch, int[] rows, int count) {
        if (field.hasTail()) {
            FieldAccess.intsOfTails(batch.tails, batch.chunk, rows, count, field, places[probe], batch.scratch);
        } else {
            ints(batch.chunk, rows, count, places[probe], batch.scratch);
        }
        return keep(batch.scratch, expected[probe], masks[probe], rows, count);
    }

    private int ofSameBytes(Batch batch, int[] rows, int candidates) {
        boolean inTail = field.hasTail();
        int kept = 0;
        for (int i = 0; i < candidates; i++) {
            int row = rows[i];
            rows[kept] = row;
            kept += count(inTail ? FieldAccess.tail(batch.tails, batch.chunk, row, field) : batch.chunk,
                    inTail ? FieldAccess.start(batch.tails, batch.chunk, row, field) : row);
        }
        return kept;
    }

    private static void ints(MemorySegment chunk, int[] rows, int count, long place, long[] target) {
        for (int i = 0; i < count; i++) {
            target[i] = chunk.get(RowAccess.INT, rows[i] + place);
        }
    }

    private static int keep(long[] found, int wanted, int mask, int[] rows, int count) {
        int kept = 0;
        for (int i = 0; i < count; i++) {
            rows[kept] = rows[i];
            kept += oneIfZero(((int) found[i] ^ wanted) & mask);
        }
        return kept;
    }

    private int count(MemorySegment memory, long start) {
        int difference = 0;
        for (int i = 0; i < expected.length; i++) {
            difference |= (memory.get(RowAccess.INT, start + places[i]) ^ expected[i]) & masks[i];
        }
        return oneIfZero(difference);
    }

    private static int oneIfZero(int value) {
        return Integer.numberOfLeadingZeros(value) / Integer.SIZE;
    }
}
