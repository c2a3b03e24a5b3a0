package io.kay.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import io.kay.query.Condition;
import io.kay.query.Operator;
import io.kay.query.Row;
import io.kay.simulation.Builds.Build;

/**
 * A random condition on {@link Specimen}s, with a model of it that shares no code with the engine.
 *
 * @param model whether it holds for an instance, whichever of its values a query has seen
 * @param isIndexed whether an index can serve it
 */
record Search(Condition<Object> condition, Predicate<Life> model, boolean isIndexed) {

    /** An instance between two moments. */
    record Life(Row<?> first, Row<?> last) {

        static Life at(Row<?> row) {
            return new Life(row, row);
        }

        /** Whether the instance still knows all its deeds between the two. */
        boolean isKnown() {
            return deeds() <= Long.SIZE / Specimen.PICK_BITS;
        }

        private long deeds() {
            return number(last, "deeds") - number(first, "deeds");
        }

        /** All that a field has held, and perhaps more, as a deed may have written other fields only. */
        private List<Object> values(Palette field) {
            List<Object> values = new ArrayList<>(List.of(field.canonical(value(first, field))));
            for (int age = 0; age < deeds(); age++) {
                int pick = (int) (number(last, "picks") >>> (age * Specimen.PICK_BITS)) & (Palette.PICKS - 1);
                values.add(field.canonical(field.value(pick, number(last, "serial"))));
            }
            return values;
        }
    }

    static Object value(Row<?> row, Palette field) {
        return Objects.requireNonNull(row.get(field.field()));
    }

    static long number(Row<?> row, String field) {
        return (Long) Objects.requireNonNull(row.get(field));
    }

    /** Most of its values are those of living instances. */
    static Search random(SplittableRandom random, Build build, List<Row<Object>> living) {
        Search search = in(random, build, living);
        return switch (random.nextInt(12)) {
            case 4 -> search.or(in(random, build, living)).and(in(random, build, living).or(in(random, build, living)));
            case 0 -> search.and(in(random, build, living));
            case 1 -> in(random, build, living).not().and(search);
            case 2 -> search.and(bornBefore(living.isEmpty() ? 0 : number(any(random, living), "serial")));
            case 3 -> search.or(in(random, build, living));
            default -> search;
        };
    }

    private static Search in(SplittableRandom random, Build build, List<Row<Object>> living) {
        Palette field = any(random, build.fields());
        List<Object> values = new ArrayList<>();
        for (int left = random.nextBoolean() ? 1 : random.nextInt(random.nextInt(8) == 0 ? 100 : 6); left > 0; left--) {
            values.add(switch (living.isEmpty() ? 0 : random.nextInt(8)) {
                case 0, 1 -> field.value(random.nextInt(Palette.PICKS), random.nextInt(100));
                case 2 -> any(random, values.isEmpty() || random.nextBoolean() ? field.foreign : values);
                default -> value(any(random, living), field);
            });
        }
        return in(build, field, values);
    }

    static Search in(Build build, Palette field, List<Object> values) {
        Set<Object> wanted = values.stream().map(field::canonical).collect(Collectors.toSet());
        return new Search(Condition.of(field.field(), Operator.IN, values.toArray()),
                life -> wanted.containsAll(life.values(field)), !build.scanned().contains(field));
    }

    private static Search bornBefore(long serial) {
        return new Search(Condition.of("serial", Operator.LESS, serial), life -> number(life.last, "serial") < serial,
                false);
    }

    static <T> T any(SplittableRandom random, List<? extends T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private Search and(Search other) {
        return new Search(condition.and(other.condition), model.and(other.model), isIndexed || other.isIndexed);
    }

    private Search or(Search other) {
        return new Search(condition.or(other.condition), model.or(other.model), isIndexed && other.isIndexed);
    }

    /** The model is silent about instances that have changed, as some of their values may have matched. */
    private Search not() {
        return new Search(condition.not(), life -> life.deeds() == 0 && !model.test(life), false);
    }

    /** The same matches, by a condition that no index can serve. */
    Condition<Object> scanning() {
        return or(bornBefore(Long.MIN_VALUE)).condition;
    }

    @Override
    public String toString() {
        return condition.toString();
    }
}
