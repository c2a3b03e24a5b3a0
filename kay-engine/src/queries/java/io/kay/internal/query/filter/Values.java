package io.kay.internal.query.filter;

import java.math.BigDecimal;

import org.jspecify.annotations.Nullable;

import io.kay.internal.memory.ValueOrder;
import io.kay.query.FieldPath;

/** Compares the values in results, in the same order as filters compare them in rows. */
public final class Values {

    public static final int NANOS_DIGITS = 9;

    private Values() {}

    /** Takes two stored values, as sort keys are, or two as results show them. */
    @SuppressWarnings("unchecked") // the points in time of java.time are comparable
    public static int compare(FieldPath field, @Nullable Object one, @Nullable Object other) {
        if (field.isShownAsItself() && one != null && other != null && field.type().isInstance(one)) {
            return ((Comparable<Object>) one).compareTo(other);
        }
        return ValueOrder.compare(field.value(), one, other);
    }

    /** One of all values that compare as equal. */
    public static @Nullable Object canonical(@Nullable Object value) {
        return switch (value) {
            case BigDecimal decimal -> {
                BigDecimal stripped = decimal.stripTrailingZeros();
                yield stripped.scale() < 0 && stripped.scale() >= Byte.MIN_VALUE ? stripped.setScale(0) : stripped;
            }
            case Float real -> (Object) (real + 0.0f);
            case Double real -> (Object) (real + 0.0);
            case null, default -> value;
        };
    }

    public static BigDecimal seconds(long seconds, int nanos) {
        return BigDecimal.valueOf(seconds).add(BigDecimal.valueOf(nanos, NANOS_DIGITS));
    }
}
