package io.kay.internal.query.filter;

import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.internal.memory.ValueOrder;
import io.kay.internal.row.FieldKind;
import io.kay.query.Operator;

/** Compares a field that has {@link Ranks}. */
final class RankFilter extends Filter {

    private final Ranks ranks;
    private final LongSet matching;

    RankFilter(Ranks ranks, Operator operator, List<? extends @Nullable Object> values) {
        this.ranks = ranks;
        this.matching = operator == Operator.IN
                && values.stream().allMatch(value -> value instanceof Long || value instanceof Id)
                        ? LongSet.ofMembers(values.stream()
                                .mapToLong(value -> ValueOrder.abbreviation(ranks.field().value(),
                                        Objects.requireNonNull(value)))
                                .toArray())
                        : LongSet.of(operator, values.stream().map(value -> Ranks.of(ranks.field(), value)).toList());
    }

    @Override
    public int select(Batch batch, int[] rows, int count) {
        return matching.select(ranks.load(batch, rows, count), rows, count);
    }

    /** Whether it holds for an element as {@code Tails.element} gives it. */
    boolean matches(long element) {
        boolean real = ranks.field().kind() == FieldKind.DOUBLE;
        return matching.count(real ? Ranks.of(Double.longBitsToDouble(element)) : element) > 0;
    }
}
