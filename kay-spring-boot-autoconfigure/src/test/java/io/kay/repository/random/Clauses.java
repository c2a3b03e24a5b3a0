package io.kay.repository.random;

import java.lang.reflect.Array;
import java.util.Collection;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

import io.kay.Id;
import io.kay.query.CollectionField;
import io.kay.query.Condition;
import io.kay.query.Field;
import io.kay.query.TextField;
import io.kay.repository.random.Model.Entry;

/** Makes random conditions, each in three forms and as a predicate of the model. */
final class Clauses<A> {

    private final Random random;
    private final Model model;
    private final List<Entry> entries;
    final SortedMap<String, Field<A, Object>> fields = new TreeMap<>();
    final SortedMap<String, CollectionField<A, Object>> collections = new TreeMap<>();

    /** The name of a method can say only alternatives of conjunctions. */
    record Clause<A>(Condition<A> typed, String text, String method, List<Object> arguments, Predicate<Entry> holds) {

        Clause<A> and(Clause<A> other) {
            return join(other, "And", typed.and(other.typed), holds.and(other.holds));
        }

        Clause<A> or(Clause<A> other) {
            return join(other, "Or", typed.or(other.typed), holds.or(other.holds));
        }

        private Clause<A> join(Clause<A> other, String word, Condition<A> both, Predicate<Entry> plain) {
            return new Clause<>(both, text + " " + word + " " + other.text, method + word + other.method,
                    Stream.concat(arguments.stream(), other.arguments.stream()).toList(), plain);
        }

        Clause<A> not() {
            return new Clause<>(typed.not(), "not " + text, method, arguments, holds.negate());
        }

        Clause<A> enclosed() {
            return new Clause<>(typed, "(" + text + ")", method, arguments, holds);
        }
    }

    @SuppressWarnings("unchecked")
    Clauses(Random random, Class<?> constants, List<Entry> entries) {
        this.random = random;
        this.model = new Model(random);
        this.entries = entries;
        ReflectionUtils.doWithLocalFields(constants, constant -> {
            Object field = constant.get(null);
            if (field instanceof CollectionField<?, ?> collection) {
                collections.put(collection.name(), (CollectionField<A, Object>) collection);
                field = collection.size();
            }
            fields.put(field.toString(), (Field<A, Object>) field);
        });
    }

    <T> T any(Collection<T> all) {
        return List.copyOf(all).get(random.nextInt(all.size()));
    }

    Field<A, Object> single() {
        return any(fields.values()
                .stream()
                .filter(field -> !collections.containsKey(field.name().replaceFirst("\\..*", "")))
                .toList());
    }

    Clause<A> flat() {
        Supplier<Clause<A>> conjunction = () -> random.nextInt(3) == 0 ? leaf().and(leaf()) : leaf();
        return random.nextInt(3) == 0 ? conjunction.get().or(conjunction.get()) : conjunction.get();
    }

    Clause<A> nested(int depth) {
        return switch (depth == 0 ? 0 : random.nextInt(4)) {
            case 0 -> leaf();
            case 1 -> nested(depth - 1).not();
            case 2 -> nested(depth - 1).and(nested(depth - 1)).enclosed();
            default -> nested(depth - 1).or(nested(depth - 1)).enclosed();
        };
    }

    private Clause<A> leaf() {
        if (random.nextInt(10) == 0) {
            return ofCollection(any(collections.values()));
        }
        Field<A, Object> field = any(fields.values());
        String name = field.name();
        List<Object> samples = Stream.of(sample(name), sample(name)).sorted(Model::compare).toList();
        boolean lowerFirst = random.nextBoolean();
        Object one = lowerFirst ? samples.getFirst() : samples.getLast();
        Object other = lowerFirst ? samples.getLast() : samples.getFirst();
        Object low = samples.getFirst();
        Object high = samples.getLast();
        boolean nullable = name.equals("due") || one instanceof Id<?>;
        if ((Object) field instanceof TextField && random.nextBoolean()) {
            return ofText(new TextField<>(name), model.text());
        }
        Predicate<Entry> equal = compared(name, one, sign -> sign == 0);
        Predicate<Entry> isNull =
                name.equals("due") ? entry -> entry.data().due().isEmpty() : having(name, Id.none()::equals);
        Predicate<Entry> atLeast = compared(name, one, sign -> sign >= 0);
        return switch (random.nextInt(nullable ? 9 : 8)) {
            case 0 -> clause(name, field.is(one), "= %s", "", equal, one);
            case 1 -> name.equals("due") || name.equals("has.friend") // the name of a method leaves out null
                    ? clause(name, field.isNot(one).and(field.isNull().not()), "!= %s and " + name + " is not null",
                            "Not",
                            equal.or(isNull).negate(), one).enclosed()
                    : clause(name, field.isNot(one), "!= %s", "Not", equal.negate(), one);
            case 2 -> clause(name, field.lessThan(one), "< %s", "LessThan", compared(name, one, sign -> sign < 0), one);
            case 3 -> clause(name, field.atMost(one), "<= %s", "LessThanEqual", compared(name, one, sign -> sign <= 0),
                    one);
            case 4 -> clause(name, field.greaterThan(one), "> %s", "After", compared(name, one, sign -> sign > 0), one);
            case 5 -> clause(name, field.atLeast(one), ">= %s", "GreaterThanEqual", atLeast, one);
            case 6 -> clause(name, field.between(low, high), "between %s and %s", "Between",
                    having(name, value -> Model.compare(value, low) >= 0 && Model.compare(value, high) <= 0), low,
                    high);
            case 7 -> clause(name, field.in(List.of(one, other)), "in (%s)", "In",
                    equal.or(compared(name, other, sign -> sign == 0)),
                    (Object) List.of(one, other).toArray((Object[]) Array.newInstance(one.getClass(), 0)));
            default -> clause(name, field.isNull(), "is null", "IsNull", isNull);
        };
    }

    private Clause<A> ofCollection(CollectionField<A, Object> field) {
        String name = field.name();
        String members = name + (fields.containsKey(name + ".key") ? ".key" : ".value");
        if (!fields.containsKey(members) || random.nextInt(4) == 0) {
            return clause(name, field.isEmpty().not(), "is not empty", "IsNotEmpty", having(name, _ -> true));
        }
        Object one = sample(members);
        return clause(name, field.contains(one), "contains %s", "Containing", compared(members, one, sign -> sign == 0),
                one);
    }

    private Clause<A> ofText(TextField<A> field, String part) {
        String name = field.name();
        String like = (part + model.pick("%", "") + model.text()).replace("\\", "%");
        String regex = like.replace("%", ".*").replace('_', '.');
        return switch (random.nextInt(5)) {
            case 0 -> clause(name, field.contains(part), "contains %s", "Containing",
                    having(name, text -> text.toString().contains(part)), part);
            case 1 -> clause(name, field.startsWith(part), "starts with %s", "StartingWith",
                    having(name, text -> text.toString().startsWith(part)), part);
            case 2 -> clause(name, field.endsWith(part), "ends with %s", "EndingWith",
                    having(name, text -> text.toString().endsWith(part)), part);
            case 3 -> clause(name, field.like(like).not(), "not like %s", "NotLike",
                    having(name, text -> text.toString().matches(regex)).negate(), like);
            default -> clause(name, field.likeIgnoringCase(like), "ilike %s", "LikeIgnoreCase",
                    having(name, text -> text.toString().matches("(?iu)" + regex)), like);
        };
    }

    private Object sample(String name) {
        return any(entries.stream().flatMap(entry -> entry.values(name).stream()).toList());
    }

    private static Predicate<Entry> compared(String name, Object constant, IntPredicate sign) {
        return having(name, value -> sign.test(Model.compare(value, constant)));
    }

    private static Predicate<Entry> having(String name, Predicate<Object> test) {
        return entry -> entry.values(name).stream().anyMatch(test);
    }

    @SuppressWarnings("AnnotateFormatMethod") // the arguments are converted first
    private Clause<A> clause(String name, Condition<A> typed, String text, String keyword, Predicate<Entry> holds,
            Object... arguments) {
        return new Clause<>(typed, name + " " + text.formatted(Stream.of(arguments).map(Clauses::literal).toArray()),
                property(name) + keyword, List.of(arguments), holds);
    }

    static String property(String name) {
        return Stream.of(name.replaceFirst("size\\((.*)\\)", "$1.size").split("\\."))
                .map(StringUtils::capitalize)
                .collect(Collectors.joining());
    }

    private static String literal(Object value) {
        return switch (value) {
            case Object[] many -> Stream.of(many).map(Clauses::literal).collect(Collectors.joining(", "));
            case String _,Character _ -> "'" + value.toString().replace("'", "''") + "'";
            default -> value.toString();
        };
    }
}
