package io.kay.internal.query.filter;

import java.util.List;
import java.util.stream.Stream;

import io.kay.query.Operator;

/** Compares a field with constants row by row. */
abstract class ValueFilter<V extends Comparable<? super V>> extends Filter {

    final Operator operator;
    /** Ascending. */
    final List<V> constants;
    /** Bits 0 to 2: whether it holds below, at and above a single constant. */
    private final int signs;

    ValueFilter(Operator operator, Stream<V> constants) {
        this.operator = operator;
        this.constants = constants.sorted().toList();
        this.signs = switch (operator) {
            case LESS -> 0b001;
            case AT_MOST -> 0b011;
            case AT_LEAST -> 0b110;
            case GREATER -> 0b100;
            default -> 0b010;
        };
    }

    abstract int compare(Batch batch, int row, V constant);

    @Override
    public int select(Batch batch, int[] rows, int count) {
        int kept = 0;
        for (int i = 0; i < count; i++) {
            rows[kept] = rows[i];
            kept += count(batch, rows[i]);
        }
        return kept;
    }

    /** 1 if a row matches, else 0. */
    final int count(Batch batch, int row) {
        if (constants.size() == 1) {
            return (signs >> (Integer.signum(compare(batch, row, constants.getFirst())) + 1)) & 1;
        }
        int low = 0;
        int high = constants.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            int sign = compare(batch, row, constants.get(middle));
            if (sign == 0) {
                return 1;
            } else if (sign < 0) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return 0;
    }
}
