package io.kay.internal.query.filter;

import java.lang.foreign.MemorySegment;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.internal.memory.ValueOrder;
import io.kay.internal.row.FieldAccess;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.RowAccess;
import io.kay.internal.row.RowAlarm;
import io.kay.query.FieldPath;

/**
 * Reads a field of up to eight bytes as a rank: a long in the order of the values. As in PostgreSQL, NaN is above all
 * numbers and both zeros are equal. An alarm that is not set is above all times.
 *
 * @param distance bytes from the start of a row, or of an element, to the field
 */
public record Ranks(FieldPath field, long distance) {

    private static final int MICROS_DIGITS = 6;

    public static boolean existFor(FieldPath field) {
        return switch (field.kind()) {
            case BOOLEAN, BYTE, SHORT, CHAR, INT, LONG, FLOAT, DOUBLE, ENUM, ID, LOCAL_DATE, ALARM -> true;
            default -> false;
        };
    }

    /** Whether the stored bits alone tell each value of a field, as a result has it. */
    public static boolean tellValuesOf(FieldPath field) {
        return existFor(field) && field.isSingle() && field.kind() != FieldKind.ALARM && !field.mayBeAbsent()
                && !field.stored().mayBeAbsent() && field.stored().form() == null;
    }

    static long of(double value) {
        return ValueOrder.flipped(Double.doubleToLongBits(value + 0.0));
    }

    public static double toDouble(long rank) {
        return Double.longBitsToDouble(ValueOrder.flipped(rank));
    }

    /** The place of a value among the ranks, which may lie between two or beyond all. */
    static BigDecimal of(FieldPath field, @Nullable Object value) {
        return switch (value) {
            case null -> BigDecimal.valueOf(RowAlarm.NEVER);
            case BigDecimal exact -> exact;
            case Float _,Double _ -> BigDecimal.valueOf(of(((Number) value).doubleValue()));
            case Number whole -> BigDecimal.valueOf(whole.longValue());
            case Boolean flag -> flag ? BigDecimal.ONE : BigDecimal.ZERO;
            case Character letter -> BigDecimal.valueOf((long) letter);
            case Id<?> id -> BigDecimal.valueOf(id.bits());
            case LocalDate date -> BigDecimal.valueOf(date.toEpochDay());
            case Instant due -> Values.seconds(due.getEpochSecond(), due.getNano()).movePointRight(MICROS_DIGITS);
            default -> BigDecimal.valueOf(field.value().constants().indexOf(value));
        };
    }

    /** The value with some stored bits. The field is one whose bits {@linkplain #tellValuesOf tell its values}. */
    public Object valueOf(long bits) {
        return switch (field.kind()) {
            case BOOLEAN -> (Object) (bits != 0);
            case BYTE -> (Object) (byte) bits;
            case SHORT -> (Object) (short) bits;
            case CHAR -> (Object) (char) bits;
            case INT -> (Object) (int) bits;
            case LONG -> (Object) bits;
            case FLOAT -> (Object) Float.intBitsToFloat((int) bits);
            case DOUBLE -> (Object) Double.longBitsToDouble(bits);
            case ENUM -> field.value().constants().get((int) bits);
            case LOCAL_DATE -> LocalDate.ofEpochDay(bits);
            default -> new Id<>(bits);
        };
    }

    /** The inverse of {@link #valueOf}. */
    public long bitsOf(Object value) {
        return switch (field.kind()) {
            case FLOAT -> Float.floatToRawIntBits((Float) value);
            case DOUBLE -> Double.doubleToRawLongBits((Double) value);
            default -> ValueOrder.abbreviation(field.value(), value);
        };
    }

    /** The rank of the same bits. */
    public long rankOf(long bits) {
        FieldKind kind = field.kind();
        return kind == FieldKind.DOUBLE ? of(Double.longBitsToDouble(bits))
                : kind == FieldKind.FLOAT ? of(Float.intBitsToFloat((int) bits)) : bits;
    }

    /** The ranks of some rows, in the batch's scratch. */
    public long[] load(Batch batch, int[] rows, int count) {
        long[] ranks = loadBits(batch, rows, count);
        rank(ranks, count);
        return ranks;
    }

    /** The stored bits of some rows, in the batch's scratch. Each loop is a method, so that the JIT inlines its reads. */
    public long[] loadBits(Batch batch, int[] rows, int count) {
        long[] ranks = batch.scratch;
        if (field.part() == FieldPath.Part.SIZE) {
            for (int i = 0; i < count; i++) {
                ranks[i] = FieldAccess.count(batch.tails, batch.chunk, rows[i], field.stored());
            }
            return ranks;
        }
        switch (field.kind()) {
            case BOOLEAN, BYTE -> bytes(batch.chunk, rows, count, ranks);
            case SHORT -> shorts(batch.chunk, rows, count, ranks, -1);
            case CHAR, ENUM -> shorts(batch.chunk, rows, count, ranks, Character.MAX_VALUE);
            case INT, FLOAT -> ints(batch.chunk, rows, count, ranks);
            default -> longs(batch.chunk, rows, count, ranks);
        }
        return ranks;
    }

    /** Turns stored bits into ranks. */
    void rank(long[] bits, int count) {
        switch (field.kind()) {
            case FLOAT -> {
                for (int i = 0; i < count; i++) {
                    bits[i] = of(Float.intBitsToFloat((int) bits[i]));
                }
            }
            case DOUBLE -> {
                for (int i = 0; i < count; i++) {
                    bits[i] = of(Double.longBitsToDouble(bits[i]));
                }
            }
            case ALARM -> {
                for (int i = 0; i < count; i++) {
                    bits[i] = bits[i] == RowAlarm.UNSET ? RowAlarm.NEVER : bits[i];
                }
            }
            default -> {}
        }
    }

    private void bytes(MemorySegment chunk, int[] rows, int count, long[] ranks) {
        for (int i = 0; i < count; i++) {
            ranks[i] = chunk.get(RowAccess.BYTE, rows[i] + distance);
        }
    }

    private void shorts(MemorySegment chunk, int[] rows, int count, long[] ranks, int mask) {
        for (int i = 0; i < count; i++) {
            ranks[i] = chunk.get(RowAccess.SHORT, rows[i] + distance) & mask;
        }
    }

    private void ints(MemorySegment chunk, int[] rows, int count, long[] ranks) {
        for (int i = 0; i < count; i++) {
            ranks[i] = chunk.get(RowAccess.INT, rows[i] + distance);
        }
    }

    private void longs(MemorySegment chunk, int[] rows, int count, long[] ranks) {
        for (int i = 0; i < count; i++) {
            ranks[i] = chunk.get(RowAccess.LONG, rows[i] + distance);
        }
    }
}
