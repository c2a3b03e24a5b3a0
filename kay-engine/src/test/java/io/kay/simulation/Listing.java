package io.kay.simulation;

import java.util.List;
import java.util.SplittableRandom;

import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.memory.IndexDefinition;
import io.kay.query.Condition;
import io.kay.query.Operator;
import io.kay.query.Ordering;
import io.kay.query.Query;
import io.kay.query.Row;

/** A random query with an order and a limit. It tends to fit one of the ordered indexes or an indexed list. */
record Listing(Condition<Object> condition, List<Ordering<?>> order, int skip, int limit) {

    static Listing random(SplittableRandom random, Builds.Build build, List<Row<Object>> living) {
        List<IndexDefinition> ordered = IndexDefinition.of(ActorTypeDefinitions.of(build.type()))
                .stream()
                .filter(index -> index.order() != null)
                .toList();
        IndexDefinition index = ordered.isEmpty() ? null : Search.any(random, ordered);
        Palette sorted = named(index == null ? "" : index.order().name(), random, build);

        Condition<Object> condition = Condition.always();
        if (index != null && index.isHashed()) {
            Palette group = named(index.field().name(), random, build);
            condition = Condition.of(group.field(), Operator.IN, value(group, random, living),
                    value(group, random, living));
        }
        for (int parts = random.nextInt(3); parts > 0; parts--) {
            condition = condition.and(switch (random.nextInt(8)) {
                case 0 -> Condition.of("labels", Operator.CONTAINS, value(Palette.TEXT, random, living));
                case 1 -> Condition.of("numbers", Operator.CONTAINS, value(Palette.WHOLE, random, living));
                case 2 -> startingWith((String) value(Palette.TEXT, random, living), random);
                case 3 -> Search.random(random, build, living).condition();
                case 4 -> Condition.of(sorted.field(), random.nextBoolean() ? Operator.BETWEEN : Operator.IN,
                        value(sorted, random, living), value(sorted, random, living));
                default -> Condition.of(sorted.field(),
                        Search.any(random,
                                List.of(Operator.LESS, Operator.AT_MOST, Operator.GREATER, Operator.AT_LEAST)),
                        value(sorted, random, living));
            });
        }
        List<Ordering<?>> order = List.of(new Ordering<>(sorted.field(), random.nextBoolean()),
                new Ordering<>(random.nextBoolean() ? "id" : "serial", random.nextBoolean()));
        return new Listing(condition, order.subList(0, 1 + random.nextInt(2)), random.nextInt(2) * random.nextInt(10),
                1 + random.nextInt(random.nextInt(5) == 0 ? 400 : 8));
    }

    private static Object value(Palette field, SplittableRandom random, List<Row<Object>> living) {
        return living.isEmpty() || random.nextInt(4) == 0 ? Search.any(random, field.foreign)
                : Search.value(Search.any(random, living), field);
    }

    private static Palette named(String name, SplittableRandom random, Builds.Build build) {
        return build.fields()
                .stream()
                .filter(field -> field.field().equals(name))
                .findFirst()
                .orElse(Search.any(random, build.fields()));
    }

    private static Condition<Object> startingWith(String text, SplittableRandom random) {
        return Condition.of("text", Operator.LIKE,
                Operator.escape(text.substring(0, random.nextInt(text.length() + 1))) + "%");
    }

    Query<Object> of(Query<Object> all) {
        Query<Object> query =
                all.where(condition).select(order.stream().map(Ordering::field).toList()).skip(skip).limit(limit);
        for (Ordering<?> key : order) {
            query = query.orderBy(new Ordering<>(key.field(), key.descending()));
        }
        return query;
    }

    /** The same with twice the rows, and with a condition that no index serves. */
    Listing scanning() {
        return new Listing(condition.or(Condition.of("serial", Operator.LESS, Long.MIN_VALUE)), order, skip, 2 * limit);
    }
}
