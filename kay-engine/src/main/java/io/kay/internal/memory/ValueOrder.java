package io.kay.internal.memory;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.internal.row.StateField;

/** The order of the values of a field, as results and checked conditions have them. Filters compare rows in the same order. */
public final class ValueOrder {

    private static final BigDecimal MIN = BigDecimal.valueOf(Long.MIN_VALUE);
    private static final BigDecimal MAX = BigDecimal.valueOf(Long.MAX_VALUE);
    private static final long NANOS_OF_SECOND = 1_000_000_000;
    private static final int HIGHEST_BYTE = 0xFF;

    private ValueOrder() {}

    /** As in PostgreSQL, an absent value is above all others. */
    @SuppressWarnings("unchecked") // both are of one field
    public static int compare(StateField field, @Nullable Object one, @Nullable Object other) {
        if (one == null || other == null) {
            return Boolean.compare(one == null, other == null);
        }
        return switch (field.kind()) {
            case BYTE, SHORT, INT, LONG -> one instanceof BigDecimal || other instanceof BigDecimal
                    ? exact(one).compareTo(exact(other))
                    : Long.compare(((Number) one).longValue(), ((Number) other).longValue());
            case ID -> Long.compare(((Id<?>) one).bits(), ((Id<?>) other).bits());
            case FLOAT, DOUBLE ->
                Double.compare(((Number) one).doubleValue() + 0.0, ((Number) other).doubleValue() + 0.0);
            case ENUM -> field.constants().indexOf(one) - field.constants().indexOf(other);
            default -> ((Comparable<Object>) one).compareTo(other);
        };
    }

    private static BigDecimal exact(Object number) {
        return number instanceof BigDecimal decimal ? decimal : BigDecimal.valueOf(((Number) number).longValue());
    }

    /** A long that never falls as the value grows. Different values may share one. */
    public static long abbreviation(StateField field, @Nullable Object value) {
        if (value == null) {
            return Long.MAX_VALUE;
        }
        return switch (field.kind()) {
            case BYTE, SHORT, INT, LONG ->
                value instanceof BigDecimal any ? any.max(MIN).min(MAX).longValue() : ((Number) value).longValue();
            case FLOAT, DOUBLE, DECIMAL -> flipped(Double.doubleToLongBits(((Number) value).doubleValue() + 0.0));
            case BOOLEAN -> (Boolean) value ? 1 : 0;
            case CHAR -> (long) (Character) value;
            case ENUM -> field.constants().indexOf(value);
            case ID -> ((Id<?>) value).bits();
            case LOCAL_DATE -> ((LocalDate) value).toEpochDay();
            case INSTANT, ALARM -> {
                Instant time = (Instant) value;
                yield nanos(time.getEpochSecond(), time.getNano());
            }
            case DURATION -> nanos(((Duration) value).toSeconds(), ((Duration) value).toNanosPart());
            case UUID -> ((UUID) value).getMostSignificantBits();
            default -> value instanceof String text ? firstChars(text) : 0;
        };
    }

    /** Turns the bits of a double into a long of the same order, and back. */
    public static long flipped(long bits) {
        return bits ^ ((bits >> (Long.SIZE - 1)) >>> 1);
    }

    private static long nanos(long seconds, int nanos) {
        long most = Long.MAX_VALUE / NANOS_OF_SECOND;
        return seconds >= most ? Long.MAX_VALUE : seconds < -most ? Long.MIN_VALUE : seconds * NANOS_OF_SECOND + nanos;
    }

    /** A byte for each char. Those that do not fit look alike, so what follows one must not count. */
    private static long firstChars(String text) {
        long bytes = 0;
        int last = 0;
        for (int i = 0; i < Long.BYTES; i++) {
            last = last == HIGHEST_BYTE ? last : i < text.length() ? Math.min(text.charAt(i), HIGHEST_BYTE) : 0;
            bytes = (bytes << Byte.SIZE) | last;
        }
        return bytes ^ Long.MIN_VALUE;
    }
}
