package io.kay.internal.query.remote;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.kay.internal.query.filter.LikePattern;
import io.kay.internal.query.filter.TextView;
import io.kay.internal.query.filter.Values;
import io.kay.internal.query.pass.TypeVersion.Column;
import io.kay.internal.row.StateLayout;
import io.kay.query.Condition;
import io.kay.query.Condition.AllOf;
import io.kay.query.Condition.AnyOf;
import io.kay.query.Condition.Comparison;
import io.kay.query.Condition.Not;
import io.kay.query.FieldPath;
import io.kay.query.Operator;

/** States a checked condition in the fields and constants of another version. Absent values are as in {@code Filters}. */
record ConditionTranslation(FieldTranslation fields, StateLayout layout) {

    Condition<Object> of(Condition<?> condition, boolean negated) {
        return switch (condition) {
            case AllOf<?> all -> new AllOf<>(all.parts().stream().map(part -> of(part, negated)).toList());
            case AnyOf<?> any -> new AnyOf<>(any.parts().stream().map(part -> of(part, negated)).toList());
            case Not<?> not -> new Not<>(of(not.part(), !negated));
            case Comparison<?> one -> comparison(one, negated);
        };
    }

    private Condition<Object> comparison(Comparison<?> asked, boolean negated) {
        Column own = fields.ours.column(asked.field());
        if (own == null) { // the id, a presence or an entry of a map, which the other version checks itself
            return new Comparison<>(asked.field(), asked.operator(), asked.values());
        }
        Column other = fields.counterpart(own);
        if (other == null) {
            return constant(holdsForAll(own, asked, negated));
        } else if ((own.isEnum() || other.isEnum()) && asked.operator() != Operator.NULL) {
            return ofConstants(own, other, asked, negated);
        } else if (other.type().equals("Float") && !own.type().equals("Float")) {
            throw fields.refusal("It would round the value with which " + own.name() + " is compared");
        }
        return new Comparison<>(other.name(), asked.operator(), asked.values());
    }

    private static Condition<Object> constant(boolean holds) {
        return holds ? Condition.always() : new AnyOf<>(List.of());
    }

    private boolean holdsForAll(Column own, Comparison<?> asked, boolean negated) {
        if (fields.schema.path(own.name()).isOfElements()) {
            Column collection = Objects.requireNonNull(fields.ours.column(own.fields().getFirst()));
            if (fields.counterpart(collection) != null) {
                throw fields.refusal("It lacks " + own.name());
            }
            var _ = fields.valueOfAll(collection); // refuses one that would not start empty
            return false;
        }
        Object value = fields.valueOfAll(own);
        return value == null ? asked.operator() == Operator.NULL || (negated && !asked.values().isEmpty())
                : holds(asked, value);
    }

    /** Lists the other version's constants for which the comparison holds here. */
    private Condition<Object> ofConstants(Column own, Column other, Comparison<?> asked, boolean negated) {
        List<Object> matching = new ArrayList<>();
        for (String name : other.isEnum() ? other.constants()
                : Stream.concat(own.constants().stream(), own.renamed().keySet().stream()).toList()) {
            Object here = FieldTranslation.convert(name, other, own);
            if (here == null && asked.operator() != Operator.IN) { // only that version knows its place in the order
                return new Comparison<>(other.name(), asked.operator(),
                        asked.values().stream().map(bound -> fields.toTheirs(bound, own, other)).toList());
            } else if (here != null && holds(asked, here)) {
                matching.add(name);
            }
        }
        // An absent value is in no empty list, whereas it is unknown whether it is in any other.
        return matching.isEmpty() && negated && other.mayBeAbsent() && !asked.values().isEmpty()
                ? Condition.of(other.name(), Operator.NULL)
                : new Comparison<>(other.name(), Operator.IN, matching);
    }

    private boolean holds(Comparison<?> asked, Object value) {
        FieldPath path = fields.schema.path(asked.field());
        int[] signs = asked.values().stream().mapToInt(given -> Values.compare(path, value, given)).toArray();
        return switch (asked.operator()) {
            case IN -> IntStream.of(signs).anyMatch(sign -> sign == 0);
            case LESS -> signs[0] < 0;
            case AT_MOST -> signs[0] <= 0;
            case GREATER -> signs[0] > 0;
            case AT_LEAST -> signs[0] >= 0;
            case BETWEEN -> signs[0] >= 0 && signs[1] <= 0;
            case LIKE, LIKE_IGNORING_CASE -> {
                TextView text = new TextView(path, layout);
                yield new LikePattern(path.name(), (String) asked.values().getFirst(),
                        asked.operator() == Operator.LIKE_IGNORING_CASE).matches(text, text.moveTo((String) value));
            }
            case NULL, CONTAINS, EMPTY -> false; // a checked condition has neither of the last two
        };
    }
}
