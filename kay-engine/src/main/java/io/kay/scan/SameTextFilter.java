package io.kay.scan;

import java.lang.foreign.MemorySegment;
import java.util.stream.IntStream;

import io.kay.state.FieldAccess;
import io.kay.state.RowAccess;
import io.kay.state.StateField;
import io.kay.state.StateLayout;
import io.kay.state.ValueCodec;

/**
 * The most common comparison of a text, faster than char by char. Equal texts have equal bytes, so it compares the
 * lengths of all rows first, and then four bytes at a time, without a branch that depends on them.
 */
final class SameTextFilter extends Filter {

    private final StateField field;
    private final long lengthAt;
    private final int length;
    /** What is compared, and where: from the start of the row if the text has a bound, else from that of its tail. */
    private final int[] expected;
    private final long[] places;
    private final int[] masks;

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
        places = IntStream.range(0, expected.length)
                .map(i -> i * Integer.BYTES)
                .mapToLong(at -> field.hasTail() ? at : layout.distance(field.offset() + Integer.BYTES + at))
                .toArray();
    }

    @Override
    int select(Batch batch, int[] rows, int count) {
        int candidates = ofSameLength(batch.chunk, rows, count);
        if (length == 0) {
            return candidates;
        }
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

    private int ofSameLength(MemorySegment chunk, int[] rows, int count) {
        int kept = 0;
        for (int i = 0; i < count; i++) {
            int row = rows[i];
            rows[kept] = row;
            kept += oneIfZero(chunk.get(RowAccess.INT, row + lengthAt) ^ length);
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
