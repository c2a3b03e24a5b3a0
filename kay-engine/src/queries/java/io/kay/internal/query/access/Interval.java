package io.kay.internal.query.access;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.kay.internal.memory.RowsInOrder;
import io.kay.internal.memory.ValueOrder;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.StateField;
import io.kay.query.Condition.Comparison;
import io.kay.query.Operator;

/** Values of an ordered field among which all matches of a condition are. A bound is null where there is none. */
record Interval(@Nullable Bound lower, @Nullable Bound upper) {

    static final Interval ALL = new Interval(null, null);

    private static final Interval PRESENT = new Interval(null, new Bound(null, false));

    /** The value null stands for the absent values, which lie above all others. */
    record Bound(@Nullable Object value, boolean included) {}

    static Interval only(@Nullable Object value) {
        return new Interval(new Bound(value, true), new Bound(value, true));
    }

    /** What the ranges and patterns of a condition leave of a field. */
    static Interval of(StateField field, Conjunction parts) {
        Interval left = field.mayBeAbsent() && parts.present().contains(field.name()) ? PRESENT : ALL;
        for (Comparison<?> comparison : parts.comparisons()) {
            if (comparison.field().equals(field.name())) {
                left = left.within(field, field.mayBeAbsent() ? ofNullable(field, comparison) : of(comparison));
            }
        }
        return left;
    }

    private static Interval ofNullable(StateField field, Comparison<?> comparison) {
        if (comparison.operator() != Operator.NULL) {
            return of(comparison).within(field, PRESENT);
        }
        return field.kind() == FieldKind.ID ? ALL : only(null); // the id of nobody counts as null too
    }

    static Interval of(Comparison<?> comparison) {
        List<Object> values = comparison.values();
        Operator operator = comparison.operator();
        return switch (operator) {
            case LESS, AT_MOST -> new Interval(null, new Bound(values.getFirst(), operator == Operator.AT_MOST));
            case GREATER, AT_LEAST -> new Interval(new Bound(values.getFirst(), operator == Operator.AT_LEAST), null);
            case BETWEEN -> new Interval(new Bound(values.getFirst(), true), new Bound(values.getLast(), true));
            case IN -> values.size() == 1 ? only(values.getFirst()) : ALL;
            case LIKE -> startingWith(fixedStart((String) values.getFirst()));
            default -> ALL;
        };
    }

    private static String fixedStart(String pattern) {
        StringBuilder start = new StringBuilder();
        for (int at = 0; at < pattern.length() && pattern.charAt(at) != '%' && pattern.charAt(at) != '_';) {
            at += pattern.charAt(at) == '\\' ? 2 : 1;
            start.append(pattern.charAt(at - 1));
        }
        return start.toString();
    }

    private static Interval startingWith(String start) {
        int last = start.length() - 1;
        while (last >= 0 && start.charAt(last) == Character.MAX_VALUE) {
            last--;
        }
        return last < 0 ? ALL
                : new Interval(new Bound(start, true),
                        new Bound(start.substring(0, last) + (char) (start.charAt(last) + 1), false));
    }

    boolean isBounded() {
        return lower != null || upper != null;
    }

    Interval within(StateField field, Interval other) {
        return new Interval(tighter(field, lower, other.lower, 1), tighter(field, upper, other.upper, -1));
    }

    private static @Nullable Bound tighter(StateField field, @Nullable Bound one, @Nullable Bound other, int inward) {
        return one == null
                || (other != null && Integer.signum(ValueOrder.compare(field, other.value, one.value)) == inward)
                        ? other
                        : one;
    }

    /** Its first place in one group of an index. */
    int start(RowsInOrder index, int hash) {
        return lower == null ? index.start(hash)
                : index.after(hash, lower.value, lower.included ? RowsInOrder.BEFORE_TIES : RowsInOrder.AFTER_TIES);
    }

    /** The place after it. If it is empty, that may lie before its start. */
    int end(RowsInOrder index, int hash) {
        return upper == null ? index.end(hash)
                : index.after(hash, upper.value, upper.included ? RowsInOrder.AFTER_TIES : RowsInOrder.BEFORE_TIES);
    }
}
