package io.kay.lists;

import static io.kay.lists.Probe__Fields.HEAT;
import static io.kay.lists.Probe__Fields.LABEL;
import static io.kay.lists.Probe__Fields.NUMBER;
import static io.kay.lists.Probe__Fields.PRICE;
import static io.kay.lists.Probe__Fields.TOTAL;
import static java.util.Comparator.comparing;
import static java.util.Comparator.naturalOrder;
import static java.util.Comparator.nullsLast;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.ref.WeakReference;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.Actors;
import io.kay.fixtures.Slow;
import io.kay.lists.Probe.Phase;
import io.kay.lists.Probe.Values;
import io.kay.query.Group;
import io.kay.query.Ordering;
import io.kay.query.Query;
import io.kay.query.Row;
import io.kay.query.Summary;
import io.kay.test.ActorTestKit;

/** Lists and groups of thousands of rows with extreme values are those that Java finds. */
@Slow
class ManyRowsTest {

    private static final int PROBES = 2500;

    /** Adding zero turns -0.0 into 0.0, as queries take both zeros for equal. */
    private static final Map<String, Comparator<Values>> ORDERS = new TreeMap<>(Map.ofEntries(
            Map.entry("sealed", comparing(Values::sealed)), Map.entry("level", comparing(Values::level)),
            Map.entry("shelf", comparing(Values::shelf)), Map.entry("mark", comparing(Values::mark)),
            Map.entry("total", comparing(Values::total)), Map.entry("mass", comparing(one -> one.mass() + 0.0f)),
            Map.entry("heat", comparing(one -> one.heat() + 0.0)), Map.entry("phase", comparing(Values::phase)),
            Map.entry("day", comparing(Values::day)),
            Map.entry("grade", comparing(Values::grade, nullsLast(naturalOrder()))),
            Map.entry("label", comparing(Values::label)), Map.entry("price", comparing(Values::price))));

    private final Random random = new Random(1);

    @SafeVarargs
    private <T> T oneOf(T... values) {
        return values[random.nextInt(values.length)];
    }

    private Values any(int number) {
        return new Values(number, random.nextBoolean(), (byte) random.nextInt(), (short) random.nextInt(-9, 9),
                oneOf('a', 'b', '€', Character.MAX_VALUE),
                oneOf(Long.MIN_VALUE, Long.MAX_VALUE, 0L, random.nextLong(), random.nextLong(-99, 99)),
                oneOf(-0.0f, 0.0f, Float.NaN, random.nextInt(-50, 50) / 4f),
                oneOf(-0.0, 0.0, Double.NaN, Double.NEGATIVE_INFINITY, random.nextGaussian()), oneOf(Phase.values()),
                LocalDate.ofEpochDay(random.nextInt(-200, 200)), oneOf(null, 0, -1, random.nextInt(40)),
                oneOf("", "a long common prefix", "a long common prefix " + random.nextInt(500),
                        "é" + random.nextInt(500)),
                BigDecimal.valueOf(random.nextInt(-300, 300), random.nextInt(3)));
    }

    private static Query<Probe> all(ActorTestKit kit) {
        return Query.from(kit.system().actors(Probe.class));
    }

    /** In the order of their ids, which decides ties. */
    private List<Values> fill(ActorTestKit kit) {
        List<Values> byNumber = IntStream.range(0, PROBES).mapToObj(this::any).toList();
        byNumber.forEach(values -> kit.system().actors(Probe.class).send(values.number(), probe -> probe.set(values)));
        kit.run();
        return all(kit).select(List.of("number"))
                .stream()
                .sorted(comparing(row -> row.id().bits()))
                .map(row -> byNumber.get(row.get(NUMBER)))
                .toList();
    }

    private List<String> someFields(String first) {
        List<String> others = new ArrayList<>(ORDERS.keySet());
        others.remove(first);
        Collections.shuffle(others, random);
        others.addFirst(first);
        return others.subList(0, 1 + random.nextInt(3));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void anyRangeOfAnyOrderIsThatOfASortedList(int machines) {
        try (ActorTestKit kit = ActorTestKit.of(Probe.class).machines(machines).inOrder()) {
            List<Values> byId = fill(kit);
            assertThat(all(kit).list(Values.class).join()).hasSize(PROBES).isEqualTo(byId);

            for (String first : ORDERS.keySet()) {
                Query<Probe> query = all(kit);
                Comparator<Values> order = (_, _) -> 0;
                for (String field : someFields(first)) {
                    boolean descending = random.nextBoolean();
                    query = query.orderBy(new Ordering<>(field, descending));
                    order = order.thenComparing(descending ? ORDERS.get(field).reversed() : ORDERS.get(field));
                }
                List<Values> sorted = byId.stream().sorted(order).toList();
                for (int limit : List.of(1, 20, 513, PROBES)) {
                    int skip = oneOf(0, random.nextInt(PROBES));
                    assertThat(query.skip(skip).limit(limit).list(Values.class).join())
                            .as("%s, skip %d, limit %d", query.order(), skip, limit)
                            .isEqualTo(sorted.subList(skip, Math.min(skip + limit, PROBES)));
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void groupsByAnyFieldsHaveTheCountsSumsAndExtremesOfTheirRows(int machines) {
        try (ActorTestKit kit = ActorTestKit.of(Probe.class).machines(machines).inOrder()) {
            List<Values> probes = fill(kit);

            for (String first : ORDERS.keySet()) {
                for (List<String> by : List.of(List.of(first), someFields(first))) {
                    Map<Values, List<Values>> expected =
                            new TreeMap<>(by.stream().map(ORDERS::get).reduce(Comparator::thenComparing).orElseThrow());
                    probes.forEach(probe -> expected.computeIfAbsent(probe, _ -> new ArrayList<>()).add(probe));

                    assertThat(all(kit).groups(by, List.of("total", "day")).join().stream().map(ManyRowsTest::totals))
                            .as("by %s", by)
                            .isEqualTo(expected.values().stream().map(ManyRowsTest::totals).toList());
                }
            }
        }
    }

    private static String totals(Group group) {
        Summary<Object, Object> total = group.summaries().getFirst();
        return "%s %s %s %s %s".formatted(group.count(), total.sum(), total.min(), total.max(),
                group.summaries().getLast().max());
    }

    private static String totals(List<Values> group) {
        List<Long> totals = group.stream().map(Values::total).toList();
        return "%s %s %s %s %s".formatted(group.size(),
                totals.stream().map(BigDecimal::valueOf).reduce(BigDecimal.ZERO, BigDecimal::add),
                Collections.min(totals), Collections.max(totals),
                Collections.max(group, comparing(Values::day)).day());
    }

    @Test
    void anExtremeIsShownAsItIsStored() {
        try (ActorTestKit kit = ActorTestKit.of(Probe.class).settings(builder -> builder.partitions(1)).inOrder()) {
            Actors<Probe> probes = kit.system().actors(Probe.class);
            List<Double> heats = List.of(2.0, -0.0, 0.0, Double.NaN);
            List<String> prices = List.of("1.0", "1.00", "7.00", "7.00000000000000000000");
            for (int i = 0; i < heats.size(); i++) {
                double heat = heats.get(i);
                BigDecimal price = new BigDecimal(prices.get(i));
                probes.send(i, probe -> probe.measure(0, heat));
                probes.send(i, probe -> probe.reprice(price));
                kit.run();
            }

            Summary<Double, Double> heat = all(kit).summary(HEAT).join();
            Summary<BigDecimal, BigDecimal> price = all(kit).summary(PRICE).join();

            assertThat(heat.min() + " " + heat.max() + " " + heat.sum()).isEqualTo("-0.0 NaN NaN");
            assertThat(price.min() + " " + price.max()).isEqualTo("1.0 7.00");
        }
    }

    /** The cache of groups multiplies keys by this number, and the products of these keys are 0, 1, 2 and so on. */
    @Test
    void groupsWhoseKeysCollideStayApart() {
        long inverse = BigInteger.valueOf(0x9E3779B97F4A7C15L).modInverse(BigInteger.TWO.pow(Long.SIZE)).longValue();
        try (ActorTestKit kit = ActorTestKit.of(Probe.class).inOrder()) {
            for (int i = 0; i < 300; i++) {
                long total = i % 100 * inverse;
                kit.system().actors(Probe.class).send(i, probe -> probe.measure(total, 0));
            }
            kit.run();

            assertThat(all(kit).countBy(TOTAL).join().values()).hasSize(100).containsOnly(3L);
        }
    }

    @Test
    void aLongListInOneProcessTakesOnePass() {
        int count = 100_001;
        try (ActorTestKit kit = ActorTestKit.of(Probe.class).inOrder()) {
            for (int i = 0; i < count; i++) {
                kit.system().actors(Probe.class).send(i, probe -> probe.measure(0, 0));
                if (i % 1000 == 0) {
                    kit.run();
                }
            }

            var page = all(kit).select(List.of("number")).explainedPage().join();

            assertThat(page.rows().size()).isEqualTo(count);
            assertThat(page.read().rowsRead()).isEqualTo(count);
        }
    }

    @Test
    void aRowThatIsKeptDoesNotKeepTheOthers() {
        try (ActorTestKit kit = ActorTestKit.of(Probe.class).inOrder()) {
            var _ = fill(kit);
            List<Row<Probe>> rows = new ArrayList<>(
                    all(kit).where(LABEL.is("a long common prefix")).select(List.of("label")).list().join());
            WeakReference<String> other = new WeakReference<>(rows.removeLast().get(LABEL));

            System.gc();

            assertThat(other.get()).isNull();
            assertThat(rows.getLast().get(LABEL)).isEqualTo("a long common prefix");
        }
    }
}
