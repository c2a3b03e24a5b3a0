package io.kay.scan;

import java.math.BigDecimal;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.query.FieldPath;

/** Compares the values in results, in the same order as filters compare them in rows. */
final class Values {

    static final int NANOS_DIGITS = 9;

    private Values() {}

    @SuppressWarnings("unchecked") // both are of one field
    static int compare(FieldPath field, @Nullable Object one, @Nullable Object other) {
        if (one == null || other == null) {
            return Boolean.compare(one == null, other == null);
        }
        return switch (field.kind()) {
            case ID -> Long.compare(((Id<?>) one).bits(), ((Id<?>) other).bits());
            case FLOAT, DOUBLE ->
                Double.compare(((Number) one).doubleValue() + 0.0, ((Number) other).doubleValue() + 0.0);
            case ENUM -> field.value().constants().indexOf(one) - field.value().constants().indexOf(other);
            default -> ((Comparable<Object>) one).compareTo(other);
        };
    }

    /** One of all values that compare as equal. */
    static @Nullable Object canonical(@Nullable Object value) {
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

    static BigDecimal seconds(long seconds, int nanos) {
        return BigDecimal.valueOf(seconds).add(BigDecimal.valueOf(nanos, NANOS_DIGITS));
    }
}
