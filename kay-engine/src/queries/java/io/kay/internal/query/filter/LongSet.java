package io.kay.internal.query.filter;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.kay.query.Operator;

/** The longs for which a comparison with exact numbers holds: a range, or some members. Immutable. */
final class LongSet {

    private static final BigDecimal MIN = BigDecimal.valueOf(Long.MIN_VALUE);
    private static final BigDecimal MAX = BigDecimal.valueOf(Long.MAX_VALUE);
    private static final LongSet EMPTY = new LongSet(0, 0, new long[0]);

    private final long lowest;
    /** From the lowest to the highest, unsigned. */
    private final long width;
    private final long @Nullable [] members;

    private LongSet(long lowest, long highest, long @Nullable [] members) {
        this.lowest = lowest;
        this.width = highest - lowest;
        this.members = members;
    }

    static LongSet of(Operator operator, List<BigDecimal> values) {
        if (operator == Operator.IN && values.size() != 1) {
            return new LongSet(0, 0, values.stream()
                    .map(value -> of(Operator.IN, List.of(value)))
                    .filter(single -> single.members == null)
                    .mapToLong(single -> single.lowest)
                    .sorted()
                    .toArray());
        }
        BigDecimal floor = whole(values.getLast(), RoundingMode.FLOOR);
        BigDecimal ceiling = whole(values.getFirst(), RoundingMode.CEILING);
        return switch (operator) {
            case LESS -> range(MIN, ceiling.subtract(BigDecimal.ONE));
            case AT_MOST -> range(MIN, floor);
            case GREATER -> range(floor.add(BigDecimal.ONE), MAX);
            case AT_LEAST -> range(ceiling, MAX);
            default -> range(ceiling, floor);
        };
    }

    /** Sorts the array. */
    static LongSet ofMembers(long[] members) {
        Arrays.sort(members);
        return members.length == 1 ? new LongSet(members[0], members[0], null) : new LongSet(0, 0, members);
    }

    private static BigDecimal whole(BigDecimal value, RoundingMode rounding) {
        return value.max(MIN.subtract(BigDecimal.ONE)).min(MAX.add(BigDecimal.ONE)).setScale(0, rounding);
    }

    private static LongSet range(BigDecimal from, BigDecimal to) {
        BigDecimal lowest = from.max(MIN);
        BigDecimal highest = to.min(MAX);
        return lowest.compareTo(highest) > 0 ? EMPTY : new LongSet(lowest.longValue(), highest.longValue(), null);
    }

    /** 1 for a member, else 0. For a range it is the borrow of a subtraction, as a branch would be mispredicted. */
    int count(long value) {
        if (members != null) {
            return ~Arrays.binarySearch(members, value) >>> (Integer.SIZE - 1);
        }
        long above = value - lowest;
        long fits = width >= 0 ? ~(above | (width - above)) : ~(above & (width - above));
        return (int) (fits >>> (Long.SIZE - 1));
    }

    /** As {@link Filter#select}, by one value for each row. */
    int select(long[] values, int[] rows, int count) {
        int kept = 0;
        for (int i = 0; i < count; i++) {
            rows[kept] = rows[i];
            kept += count(values[i]);
        }
        return kept;
    }
}
