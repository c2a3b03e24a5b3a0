package io.kay.internal.query.filter;

import java.util.Collections;
import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.StateLayout;
import io.kay.internal.transaction.rule.UniqueRule;
import io.kay.query.Condition;
import io.kay.query.Condition.AllOf;
import io.kay.query.Condition.AnyOf;
import io.kay.query.Condition.Comparison;
import io.kay.query.Condition.Not;
import io.kay.query.FieldPath;
import io.kay.query.Operator;
import io.kay.query.QuerySchema;

/** Compiles checked conditions for the rows of one actor type. */
public record Filters(QuerySchema schema, StateLayout layout, List<UniqueRule> rules) {

    /** Elements of lists are in one piece, also if the rows lie in columns. */
    private static final StateLayout IN_ONE_PIECE = new StateLayout(List.of(), StateLayout.FIRST_FIELD);

    public Filters(QuerySchema schema, ActorTypeDefinition<?> type) {
        this(schema, type.layout(), UniqueRule.withoutZeros(type));
    }

    /** Null unless the field is a text that is unique by itself. */
    public @Nullable
            UniqueRule ruleOf(FieldPath field) {
        return rules.isEmpty() ? null
                : rules.stream().filter(rule -> rule.spells(field.name())).findFirst().orElse(null);
    }

    public Filter of(Condition<?> condition) {
        return of(condition, false);
    }

    /**
     * As in SQL, a comparison of an absent value is neither true nor false, and only a true condition matches. So such
     * a comparison fails, except under an odd number of negations: there it holds, so that its negation fails.
     */
    private Filter of(Condition<?> condition, boolean negated) {
        return switch (condition) {
            case AllOf<?> all -> Filter.allOf(all.parts().stream().map(part -> of(part, negated)).toList());
            case AnyOf<?> any -> Filter.anyOf(any.parts().stream().map(part -> of(part, negated)).toList());
            case Not<?> not -> of(not.part(), !negated).not();
            case Comparison<?> comparison -> {
                FieldPath field = schema.path(comparison.field());
                // Not even an unknown value is in an empty list.
                Filter filter = comparison.operator() == Operator.NULL ? isNull(field)
                        : orIfAbsent(field, ofPresent(field, comparison), negated && !comparison.values().isEmpty());
                yield field.isOfElements() ? new ElementFilter(field, filter, hasKey(field)) : filter;
            }
        };
    }

    private Filter ofPresent(FieldPath field, Comparison<?> comparison) {
        UniqueRule rule = ruleOf(field);
        if (rule != null && comparison.operator() == Operator.IN) {
            return new UniqueValueFilter(new TextView(field, layout), rule.spelling(), comparison.values());
        }
        Filter filter = compare(field, comparison.operator(), comparison.values());
        return field.kind() == FieldKind.ALARM ? Filter.allOf(List.of(filter, isNull(field).not())) : filter;
    }

    /** Leaves present values to a filter, and gives all absent ones the same result. */
    private Filter orIfAbsent(FieldPath field, Filter ofPresent, boolean holds) {
        if (!field.mayBeAbsent()) {
            return ofPresent;
        }
        Filter present = new PresenceFilter(layoutOf(field).distance(field.value().presentAt()), true);
        return holds ? Filter.anyOf(List.of(present.not(), ofPresent)) : Filter.allOf(List.of(present, ofPresent));
    }

    /** Null unless the field is one entry of a map. */
    private @Nullable Filter hasKey(FieldPath field) {
        Object key = field.key();
        return key == null ? null : compare(schema.keys(field.stored().name()), Operator.IN, List.of(key));
    }

    private Filter isNull(FieldPath field) {
        return switch (field.kind()) {
            case ALARM -> compare(field, Operator.IN, Collections.singletonList(null));
            case ID -> orIfAbsent(field, compare(field, Operator.IN, List.of(Id.none())), true);
            default -> field.mayBeAbsent() ? orIfAbsent(field, Filter.constant(false), true)
                    : compare(field, Operator.IN, List.of());
        };
    }

    /** The rows that come strictly before or after the given values in an order. */
    public Filter beyond(SortKeys order, List<@Nullable Object> values, boolean after) {
        Filter rest = null;
        for (int i = order.size() - 1; i >= 0; i--) {
            FieldPath field = order.fields().get(i);
            List<@Nullable Object> value = values.subList(i, i + 1);
            boolean above = after != order.descending().get(i);
            Filter strictly = inOrder(field, above ? Operator.GREATER : Operator.LESS, value);
            rest = rest == null ? strictly
                    : Filter.allOf(List.of(inOrder(field, above ? Operator.AT_LEAST : Operator.AT_MOST, value),
                            Filter.anyOf(List.of(strictly, rest))));
        }
        return Objects.requireNonNull(rest);
    }

    /** Compares with one value as an order does, in which absent values are equal, and above all others. */
    private Filter inOrder(FieldPath field, Operator operator, List<@Nullable Object> value) {
        boolean above = operator == Operator.GREATER || operator == Operator.AT_LEAST;
        boolean orEqual = operator == Operator.AT_LEAST || operator == Operator.AT_MOST;
        return field.mayBeAbsent() && value.getFirst() == null ? orIfAbsent(field, Filter.constant(!above), orEqual)
                : orIfAbsent(field, compare(field, operator, value), above);
    }

    public Ranks ranks(FieldPath field) {
        return new Ranks(field, layoutOf(field).distance(field.value().offset()));
    }

    private StateLayout layoutOf(FieldPath field) {
        return field.isOfElements() ? IN_ONE_PIECE : layout;
    }

    private Filter compare(FieldPath field, Operator operator, List<? extends @Nullable Object> values) {
        if (operator == Operator.BETWEEN && (!Ranks.existFor(field) || field.isStoredAsText())) {
            return Filter.allOf(List.of(compare(field, Operator.AT_LEAST, values.subList(0, 1)),
                    compare(field, Operator.AT_MOST, values.subList(1, 2))));
        }
        if (field.isText() && field.isSingle() && operator == Operator.IN && values.size() == 1) {
            return new SameTextFilter(field.stored(), layout, String.valueOf(values.getFirst()));
        }
        StateLayout place = layoutOf(field);
        if (field.isStoredAsText()) {
            return ParsingFilter.of(field, new TextView(field, place), operator, values);
        }
        int offset = field.value().offset();
        return switch (field.kind()) {
            case DECIMAL -> new DecimalFilter(offset, operator, values);
            case INSTANT, DURATION, UUID -> new PairFilter(field.kind(), place.distance(offset),
                    place.distance(offset + Long.BYTES), operator, values);
            case TEXT, STRING -> operator == Operator.LIKE || operator == Operator.LIKE_IGNORING_CASE
                    ? new LikeFilter(new TextView(field, place), new LikePattern(field.name(),
                            String.valueOf(values.getFirst()), operator == Operator.LIKE_IGNORING_CASE))
                    : new TextFilter(new TextView(field, place), operator, values);
            default -> new RankFilter(ranks(field), operator, values);
        };
    }
}
