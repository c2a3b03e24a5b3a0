package io.kay.repository.random;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassSignature;
import java.lang.classfile.attribute.SignatureAttribute;
import java.lang.constant.ClassDesc;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.data.domain.Page;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Pageable;

import io.kay.ActorSystem;
import io.kay.Id;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.annotation.ActorType;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;
import io.kay.query.Field;
import io.kay.query.FieldPath;
import io.kay.query.Ordering;
import io.kay.query.Query;
import io.kay.query.Summary;
import io.kay.repository.KayRepositories;
import io.kay.repository.KayRepository;
import io.kay.repository.random.Clauses.Clause;
import io.kay.repository.random.Model.Entry;
import io.kay.repository.random.Thing.Data;
import io.kay.repository.random.Thing.InColumns;
import io.kay.repository.random.Thing.InRows;
import io.kay.test.ActorTestKit;
import io.kay.text.QueryText;

@Slow
class RandomQueriesTests {

    private static final AtomicInteger REPOSITORIES = new AtomicInteger();

    @ParameterizedTest
    @CsvSource({"ROWS, 1", "ROWS, 3", "COLUMNS, 1", "COLUMNS, 3"})
    void allFormsAgreeWithAPlainModel(ActorType.Layout layout, int machines) {
        Seeds.of(RandomQueriesTests.class, 1, 1).forEach(seed -> {
            Random random = new Random(31 * seed + 4L * machines + layout.ordinal());
            try (ActorTestKit kit = ActorTestKit.of(InRows.class, InColumns.class).machines(machines).seed(seed)) {
                ActorSystem asked = kit.machine(random.nextInt(machines)).system();
                if (layout == ActorType.Layout.ROWS) {
                    check(random, asked, InRows.class, Thing_InRows__Fields.class,
                            fill(random, kit, data -> new InRows.Make(data.name(), data), new InRows.Drop()), machines);
                } else {
                    check(random, asked, InColumns.class, Thing_InColumns__Fields.class,
                            fill(random, kit, data -> new InColumns.Make(data.name(), data), new InColumns.Drop()),
                            machines);
                }
            }
        });
    }

    /** Some die, so that the order of rows is not that of the ids. */
    static <A> List<Entry> fill(Random random, ActorTestKit kit, Function<Data, KeyedSpawning<A>> birth,
            Message<A> drop) {
        Model model = new Model(random);
        List<Entry> entries = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            Data data = model.data(i);
            entries.add(new Entry(kit.findOrSpawn(birth.apply(data)), data, new HashMap<>()));
            if (random.nextInt(6) == 0) {
                kit.send(new Id<A>(entries.remove(random.nextInt(entries.size())).id().bits()), drop);
            }
        }
        kit.run();
        return entries;
    }

    private static <A> void check(Random random, ActorSystem system, Class<A> type, Class<?> constants,
            List<Entry> entries, int machines) throws ReflectiveOperationException {
        Query<A> all = Query.from(system.actors(type));
        Clauses<A> clauses = new Clauses<>(random, constants, entries);
        assertThat(entries.stream().map(entry -> Id.domain(entry.id().bits())).distinct()).hasSize(machines);
        assertThat(Stream.concat(clauses.fields.keySet().stream(), clauses.collections.keySet().stream()))
                .containsExactlyInAnyOrderElementsOf(all.schema().paths().stream().map(FieldPath::name).toList());
        for (int i = 0; i < 60; i++) {
            boolean derivable = i % 2 == 0;
            Clause<A> clause = derivable ? clauses.flat() : clauses.nested(3);
            List<Ordering<A>> order = Stream.generate(clauses::single)
                    .limit(random.nextInt(3))
                    .map(field -> random.nextBoolean() ? field.ascending() : field.descending())
                    .toList();
            String orderText = order.stream()
                    .map(key -> key.field() + (key.descending() ? " desc" : ""))
                    .collect(Collectors.joining(", "));
            String about = clause.text() + " by " + orderText;
            Pageable page = PageRequest.of(random.nextInt(2), random.nextInt(1, 7));
            List<Entry> matches = entries.stream().filter(clause.holds()).sorted(comparator(order)).toList();
            List<Data> expected =
                    matches.stream().skip(page.getOffset()).limit(page.getPageSize()).map(Entry::data).toList();

            Query<A> typed = all.where(clause.typed());
            for (Ordering<A> key : order) {
                typed = typed.orderBy(key);
            }
            for (Query<A> query : List.of(typed, QueryText.orderBy(QueryText.where(all, clause.text()), orderText))) {
                assertThat(query.count().join()).as(about).isEqualTo(matches.size());
                assertThat(query.skip(page.getOffset()).limit(page.getPageSize()).list(Data.class).join()).as(about)
                        .isEqualTo(expected);
            }
            if (derivable) {
                Page<?> found = derived(system, type, clause, order, page);
                assertThat(found.getContent()).as(about).isEqualTo(expected);
                assertThat(found.getTotalElements()).as(about).isEqualTo(matches.size());
            }
            Stream<Long> streamed = typed.select(List.of()).stream().map(row -> row.id().bits());
            assertThat((order.isEmpty() ? streamed.sorted() : streamed).toList()).as(about)
                    .isEqualTo(matches.stream().map(entry -> entry.id().bits()).toList());
            checkGroups(typed, clauses.single(), clauses.single(), matches);
        }
    }

    static Comparator<Entry> comparator(List<? extends Ordering<?>> order) {
        Comparator<Entry> all = (_, _) -> 0;
        for (Ordering<?> key : order) {
            Comparator<Entry> next = (one, other) -> Model.compare(one.value(key.field()), other.value(key.field()));
            all = all.thenComparing(key.descending() ? next.reversed() : next);
        }
        return all.thenComparingLong(entry -> entry.id().bits());
    }

    private static <A> void checkGroups(Query<A> query, Field<A, Object> by, Field<A, Object> of, List<Entry> matches) {
        Map<@Nullable Object, List<Object>> expected = new TreeMap<>(Model::compare);
        matches.forEach(entry -> expected.computeIfAbsent(entry.value(by.name()), _ -> new ArrayList<>())
                .addAll(entry.values(of.name())));
        Map<Object, Summary<Object, Object>> found = query.summaryBy(by, of).join();
        assertThat(found).as("%s by %s", of, by).hasSameSizeAs(expected);
        Iterator<Map.Entry<Object, Summary<Object, Object>>> groups = found.entrySet().iterator();
        expected.forEach((key, values) -> {
            Map.Entry<Object, Summary<Object, Object>> group = groups.next();
            Summary<Object, Object> summary = group.getValue();
            assertThat(List.of(Model.compare(group.getKey(), key), Long.compare(summary.count(), values.size()),
                    Model.compare(summary.min(), values.stream().min(Model::compare).orElse(null)),
                    Model.compare(summary.max(), values.stream().max(Model::compare).orElse(null))))
                    .as("%s by %s: %s", of, by, group)
                    .containsOnly(0);
            checkSum(summary, values);
        });
    }

    private static void checkSum(Summary<Object, Object> summary, List<Object> values) {
        switch (summary.min()) {
            case Double _,Float _ -> {
                double sum = values.stream().mapToDouble(value -> ((Number) value).doubleValue()).sum();
                assertThat((Double) summary.sum()).isCloseTo(sum, within(1e-9));
                assertThat((Double) summary.mean()).isCloseTo(sum / values.size(), within(1e-9));
            }
            case Number _ -> {
                BigDecimal sum = values.stream()
                        .map(value -> new BigDecimal(value.toString()))
                        .reduce(BigDecimal.ZERO, BigDecimal::add);
                assertThat(summary.sum()).isEqualTo(sum);
                assertThat(summary.mean()).isEqualTo(sum.divide(new BigDecimal(values.size()), MathContext.DECIMAL128));
            }
            case Duration _ -> {
                Duration sum = values.stream().map(Duration.class::cast).reduce(Duration.ZERO, Duration::plus);
                assertThat(summary.sum()).isEqualTo(sum);
                assertThat(summary.mean()).isEqualTo(sum.dividedBy(values.size()));
            }
            case null, default -> assertThat(summary.sum()).isNull();
        }
    }

    /** Defines a repository with the one method that says the query, and calls it. */
    private static <A> Page<?> derived(ActorSystem system, Class<A> type, Clause<A> clause, List<Ordering<A>> order,
            Pageable page) throws ReflectiveOperationException {
        String name = "readBy" + clause.method() + (order.isEmpty() ? "" : "OrderBy") + order.stream()
                .map(key -> Clauses.property(key.field()) + (key.descending() ? "Desc" : "Asc"))
                .collect(Collectors.joining());
        List<Object> arguments = Stream.concat(clause.arguments().stream(), Stream.of(page, Data.class)).toList();
        MethodType method =
                MethodType.methodType(Page.class, arguments.stream().<Class<?>>map(Object::getClass).toList());
        Class<?> repository = MethodHandles.lookup()
                .defineClass(ClassFile.of()
                        .build(
                                ClassDesc.of(type.getPackageName(), "Things" + REPOSITORIES.incrementAndGet()),
                                things -> things.withFlags(ClassFile.ACC_INTERFACE | ClassFile.ACC_ABSTRACT)
                                        .withInterfaceSymbols(ClassDesc.of(KayRepository.class.getName()))
                                        .with(SignatureAttribute.of(ClassSignature.parseFrom("Ljava/lang/Object;"
                                                + "Lio/kay/repository/KayRepository<" + type.descriptorString()
                                                + "Ljava/lang/String;>;")))
                                        .withMethod(name, method.describeConstable().orElseThrow(),
                                                ClassFile.ACC_PUBLIC | ClassFile.ACC_ABSTRACT, _ -> {})));
        return (Page<?>) repository.getMethod(name, method.parameterArray())
                .invoke(KayRepositories.create(system, repository), arguments.toArray());
    }
}
