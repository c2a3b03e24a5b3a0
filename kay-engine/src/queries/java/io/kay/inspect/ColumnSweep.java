package io.kay.inspect;

import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.api.Internal;
import io.kay.internal.inspect.FieldTypes;
import io.kay.internal.query.filter.RowFilter;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.RowAccess;
import io.kay.internal.row.StateField;
import io.kay.internal.row.StateLayout;
import io.kay.internal.row.StateReader;
import io.kay.internal.row.Tails;

/**
 * Collects one byte for each slot of an actor type, 0 where nobody lives. Blocks of slots without an instance are left
 * out, as each crash leaves a hole of a million slots or more. One thread at a time; see {@link RowReader#sweep}.
 */
@SuppressWarnings("doclint:missing")
@Internal
public final class ColumnSweep {

    /** As many as a spawner takes at once. */
    private static final int BLOCK = 256;
    private static final int STEPS = 254;

    private final @Nullable NumericField field;
    private final @Nullable RowFilter filter;
    /** Where the nanoseconds of a time are. */
    private final long nanosDistance;
    /** What an absent value counts as: no number in a range, and else one more constant. */
    private final double absent;
    private final double from;
    private final double scale;
    private byte[][] blocks = new byte[0][];
    private final @Nullable ValueSample sample;
    private long instances;
    private long unset;
    private long nanos;
    private double lowest = Double.POSITIVE_INFINITY;
    private double highest = Double.NEGATIVE_INFINITY;

    ColumnSweep(StateLayout layout, @Nullable StateField shown, @Nullable RowFilter filter, double from, double to) {
        this.filter = filter;
        boolean ranged = shown != null && hasRange(shown);
        this.field = shown == null ? null : new NumericField(layout, shown);
        this.absent = shown == null || ranged ? Double.NaN
                : shown.kind() == FieldKind.BOOLEAN ? 2 : shown.constants().size();
        this.nanosDistance = shown == null ? 0 : layout.distance(shown.offset() + Long.BYTES);
        this.sample = ranged ? new ValueSample() : null;
        this.from = ranged ? from : 0;
        this.scale = !ranged ? 1 : to > from ? STEPS / (to - from) : 0;
    }

    /** Whether a field has statistics. */
    public static boolean isNumeric(StateField field) {
        return NumericField.isNumeric(field);
    }

    /** Whether the bytes of a field divide a range of values. */
    public static boolean hasRange(StateField field) {
        return switch (field.kind()) {
            case INSTANT, DURATION, LOCAL_DATE, ALARM -> FieldTypes.isMeasuredAsStored(field);
            default -> isNumeric(field);
        };
    }

    /** Whether a field has a column. */
    public static boolean supports(StateField field) {
        return hasRange(field) || field.kind() == FieldKind.ENUM || field.kind() == FieldKind.BOOLEAN;
    }

    /** Without a field, the byte tells whether the instance matches the filter. */
    void add(MemorySegment chunk, long row, Tails tails) {
        double value = field != null ? read(field, chunk, row, tails)
                : filter != null && filter.test(chunk, row, tails) ? 1 : 0;
        if ((value < lowest || value > highest) && Double.isFinite(value)) {
            lowest = Math.min(lowest, value);
            highest = Math.max(highest, value);
        }
        if (sample != null && Double.isFinite(value)) {
            sample.add(value);
        } else if (Double.isNaN(value)) {
            unset++;
        }
        int slot = Id.slot(StateReader.id(chunk, row));
        block(slot / BLOCK)[slot % BLOCK] = (byte) (1 + Math.clamp((int) ((value - from) * scale + 0.5), 0, STEPS));
        instances++;
    }

    private double read(NumericField shown, MemorySegment chunk, long row, Tails tails) {
        if (shown.isAbsent(chunk, row)) {
            return absent;
        }
        long at = row + shown.distance();
        return switch (shown.kind()) {
            case BOOLEAN -> RowAccess.getBoolean(chunk, at) ? 1 : 0;
            case ENUM -> Short.toUnsignedInt(chunk.get(RowAccess.SHORT, at));
            case INSTANT, DURATION ->
                chunk.get(RowAccess.LONG, at) + chunk.get(RowAccess.INT, row + nanosDistance) / 1e9;
            case LOCAL_DATE -> chunk.get(RowAccess.LONG, at) * 86_400.0;
            case ALARM -> chunk.get(RowAccess.LONG, at) == 0 ? Double.NaN : chunk.get(RowAccess.LONG, at) / 1e6;
            default -> shown.read(chunk, row, tails);
        };
    }

    private byte[] block(int number) {
        if (number >= blocks.length) {
            blocks = Arrays.copyOf(blocks, 2 * number + 1);
        }
        byte[] block = blocks[number];
        if (block == null) {
            block = new byte[BLOCK];
            blocks[number] = block;
        }
        return block;
    }

    void took(long time) {
        nanos += time;
    }

    /** The time that workers have spent on it. */
    public long nanos() {
        return nanos;
    }

    public long instances() {
        return instances;
    }

    /** The lowest finite value; above {@link #highest} if there is none. */
    public double lowest() {
        return lowest;
    }

    public double highest() {
        return highest;
    }

    /** The instances with NaN, an absent number or time, or an alarm that is not set. */
    public long unset() {
        return unset;
    }

    /** The number of finite values of a field with a range. */
    public long values() {
        return sample == null ? 0 : sample.count();
    }

    /** Up to 1,000 of those values, ascending, each the last of an equal part of all; from a sample beyond 10,000. */
    public List<Double> quantiles() {
        return sample == null ? List.of() : sample.quantiles();
    }

    /** The slots of {@link #bytes}, as pairs of a first slot and a length. */
    public List<List<Integer>> runs() {
        List<List<Integer>> runs = new ArrayList<>();
        int first = 0;
        for (int number = 0; number <= blocks.length; number++) {
            if (number == blocks.length || blocks[number] == null) {
                if (number > first) {
                    runs.add(List.of(first * BLOCK, (number - first) * BLOCK));
                }
                first = number + 1;
            }
        }
        return runs;
    }

    public byte[] bytes() {
        List<byte[]> used = Arrays.stream(blocks).filter(Objects::nonNull).toList();
        ByteBuffer all = ByteBuffer.allocate(used.size() * BLOCK);
        used.forEach(all::put);
        return all.array();
    }
}
