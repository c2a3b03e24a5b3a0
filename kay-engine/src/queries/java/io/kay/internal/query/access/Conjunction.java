package io.kay.internal.query.access;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.kay.query.Condition;
import io.kay.query.Condition.AllOf;
import io.kay.query.Condition.AnyOf;
import io.kay.query.Condition.Comparison;
import io.kay.query.Operator;

/**
 * The parts of a checked condition that each match meets. It leaves out those that no key or index can serve.
 *
 * @param comparisons those of single fields
 * @param alternatives those with {@code or}
 * @param present the fields that must not be null
 */
public record Conjunction(List<Comparison<?>> comparisons, List<AnyOf<?>> alternatives, List<String> present) {

    public static Conjunction of(Condition<?> condition) {
        Conjunction parts = new Conjunction(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        parts.add(condition);
        return parts;
    }

    private void add(Condition<?> condition) {
        switch (condition) {
            case AllOf<?> all -> all.parts().forEach(this::add);
            case AnyOf<?> any when any.parts().size() == 1 -> add(any.parts().getFirst());
            case AnyOf<?> any -> alternatives.add(any);
            case Comparison<?> comparison -> comparisons.add(comparison);
            case Condition.Not<?> not -> {
                if (not.part() instanceof Comparison<?> comparison && comparison.operator() == Operator.NULL) {
                    present.add(comparison.field());
                }
            }
        }
    }

    /** The only values that a field can have; null if the condition does not list them. */
    public @Nullable
            List<Object> valuesOf(String field) {
        List<Object> fewest = null;
        for (Comparison<?> comparison : comparisons) {
            if (comparison.operator() == Operator.IN && comparison.field().equals(field)
                    && (fewest == null || comparison.values().size() < fewest.size())) {
                fewest = comparison.values();
            }
        }
        return fewest;
    }
}
