package io.kay.internal.query.filter;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

import io.kay.internal.row.FieldKind;
import io.kay.internal.row.RowAccess;
import io.kay.query.Operator;

/** Compares a field of two numbers: an instant, a duration or a UUID. */
final class PairFilter extends ValueFilter<UUID> {

    private final long high;
    private final long low;
    private final boolean nanos;

    PairFilter(FieldKind kind, long high, long low, Operator operator, List<? extends @Nullable Object> values) {
        super(operator, values.stream().map(value -> pair(Objects.requireNonNull(value))));
        this.high = high;
        this.low = low;
        this.nanos = kind != FieldKind.UUID;
    }

    /** A UUID is two longs that compare with their signs. */
    private static UUID pair(Object value) {
        return switch (value) {
            case Instant instant -> new UUID(instant.getEpochSecond(), instant.getNano());
            case Duration duration -> new UUID(duration.toSeconds(), duration.toNanosPart());
            default -> (UUID) value;
        };
    }

    @Override
    int compare(Batch batch, int row, UUID constant) {
        long first = batch.chunk.get(RowAccess.LONG, row + high);
        if (first != constant.getMostSignificantBits()) {
            return first < constant.getMostSignificantBits() ? -1 : 1;
        }
        long second = nanos ? batch.chunk.get(RowAccess.INT, row + low) : batch.chunk.get(RowAccess.LONG, row + low);
        return Long.compare(second, constant.getLeastSignificantBits());
    }
}
