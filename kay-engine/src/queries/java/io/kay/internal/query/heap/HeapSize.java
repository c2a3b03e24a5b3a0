package io.kay.internal.query.heap;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.TemporalAccessor;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

import io.kay.Excerpt;
import io.kay.Id;

/** Estimates the heap that the values of fields take, for a JVM with compressed references. */
public final class HeapSize {

    /** A boxed number, an id or a time, and the reference to it. */
    public static final int SMALL = 28;
    private static final int ARRAY = 24;
    private static final int MAP_ENTRY = 48;
    private static final int LONG_DIGITS = 18;
    /** In a small heap, G1 gives whole regions of this size to an array of half that size or more. */
    private static final int REGION = 1 << 20;
    private static final int SHORT_TEXT = 64;
    private static final Class<?> NARROW_CHARS = classOfChars("a");
    private static final Class<?> WIDE_CHARS = classOfChars("€");

    private HeapSize() {}

    /**
     * {@return the bytes of a value with all that it contains}
     *
     * @param value of a field, or a list or map of those
     */
    public static long of(@Nullable Object value) {
        return switch (value) {
            case null -> Integer.BYTES;
            case String text -> SMALL + array((long) text.length() * (isLatin1(text) ? 1 : Character.BYTES));
            case BigDecimal number -> 2 * SMALL + (number.precision() <= LONG_DIGITS ? 0
                    : 2 * SMALL + array(number.precision() / 2));
            case Number _,Id<?> _,Instant _,LocalDate _ -> SMALL;
            case UUID _ -> SMALL + Long.BYTES;
            case byte[] bytes -> array(bytes.length);
            case Excerpt excerpt -> SMALL + of(excerpt.first());
            case List<?> list -> {
                long bytes = SMALL + ARRAY;
                for (int i = 0; i < list.size(); i++) {
                    bytes += of(list.get(i));
                }
                yield bytes;
            }
            case Map<?, ?> map -> {
                long bytes = 3 * MAP_ENTRY;
                for (Map.Entry<?, ?> entry : map.entrySet()) {
                    bytes += MAP_ENTRY + of(entry.getKey()) + of(entry.getValue());
                }
                yield bytes;
            }
            case TemporalAccessor _ -> 4 * SMALL; // it may consist of a date, a time and a zone
            default -> SMALL;
        };
    }

    public static long array(long bytes) {
        long whole = ARRAY + bytes;
        return whole < REGION / 2 ? whole : Math.ceilDiv(whole, REGION) * REGION;
    }

    public static long ints(int count) {
        return array((long) count * Integer.BYTES);
    }

    public static long longs(int count) {
        return array((long) count * Long.BYTES);
    }

    private static Class<?> classOfChars(String text) {
        return text.chars().spliterator().getClass();
    }

    /**
     * A look at each char of a long text costs more than reading it from its row. The JDK has one spliterator for each of its two
     * encodings, which tells the same at once. The loop remains for a JDK that has not.
     */
    private static boolean isLatin1(String text) {
        if (text.length() > SHORT_TEXT && NARROW_CHARS != WIDE_CHARS) {
            return classOfChars(text) == NARROW_CHARS;
        }
        int bits = 0;
        for (int i = 0; i < text.length(); i++) {
            bits |= text.charAt(i);
        }
        return bits <= 0xFF;
    }
}
