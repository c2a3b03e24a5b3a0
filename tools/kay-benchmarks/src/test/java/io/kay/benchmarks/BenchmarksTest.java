package io.kay.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.Timeout.ThreadMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import io.kay.benchmarks.collections.CollectionTable;
import io.kay.benchmarks.events.EventTable;
import io.kay.benchmarks.harness.Case;
import io.kay.benchmarks.harness.Metric;
import io.kay.benchmarks.harness.Outcome;
import io.kay.benchmarks.harness.Scale;
import io.kay.benchmarks.harness.Side;
import io.kay.benchmarks.harness.Table;
import io.kay.benchmarks.history.HistoryCost;
import io.kay.benchmarks.imports.ImportTable;
import io.kay.benchmarks.jpa.JpaTable;
import io.kay.benchmarks.lookups.LookupTable;
import io.kay.benchmarks.migrations.MigrationRate;
import io.kay.benchmarks.ordinary.OrdinaryTable;
import io.kay.benchmarks.stores.PodTable;
import io.kay.benchmarks.subscriptions.SubscriptionTable;
import io.kay.benchmarks.transactions.SumTable;
import io.kay.benchmarks.transactions.TransactionTable;
import io.kay.benchmarks.viewers.ViewerTable;
import io.kay.fixtures.Effort;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;

/** Cases wait for other processes, and no interrupt ends the reading of a pipe. So each runs on a thread that can be left behind. */
@Timeout(value = 10, unit = TimeUnit.MINUTES, threadMode = ThreadMode.SEPARATE_THREAD)
@Slow
class BenchmarksTest {

    /**
     * The tables that start Spring applications, pods or PostgreSQL, whose starts cost the same at any size. The seed picks
     * one of these groups, which take about equal CPU.
     */
    private static final List<Set<String>> COSTLY = List.of(
            Set.of("events", "lookups", "transfers"),
            Set.of("jpa", "jpa, full", "jpa, latency"),
            Set.of("browser"),
            Set.of("browser-ask", "imports", "migrations"),
            Set.of("rollout"),
            Set.of("history", "pods", "takeover"),
            Set.of("subscriptions", "sums", "transactions"));

    /** Smaller counts than the tiny one, where each unit is a source to compile or goes to a hundred pages. */
    private static final Map<String, Integer> COUNTS = Map.of("compile, 3,600 messages", 24, "browser, 100 pages", 4);

    /** Cases that differ only in their size are the same at the tiny one, so the first stands for them. */
    static Stream<Arguments> cases() {
        return Benchmarks.forked().stream().flatMap(table -> {
            Set<Case> seen = new HashSet<>();
            return table.cases()
                    .stream()
                    .filter(one -> seen.add(new Case("", one.scale().tiny(), one.sides())))
                    .map(one -> Arguments.of(Named.of(table.name(), table), one.name()));
        });
    }

    @ParameterizedTest(name = "{0}, {1}")
    @MethodSource("cases")
    void allSidesOfACaseDoTheSameWorkAndMeasureAllOfTheTable(Table table, String caseName) throws Exception {
        Case one = table.named(caseName);
        Scale tiny = one.scale().tiny();
        Scale scale = tiny.withCount(COUNTS.getOrDefault(table.name() + ", " + caseName, tiny.count()));
        OptionalInt group = group(table.name());
        group.ifPresent(BenchmarksTest::assumePicked);
        Side firstSide = one.sides().getFirst();
        assumeThat(firstSide.scenario().missing()).as("what the first side needs").isEmpty();
        Outcome first = firstSide.scenario().run(scale);
        // A side that has no other to agree with must agree with itself, as its forks do.
        boolean again = one.sides().size() == 1 && group.isEmpty();
        Map<Boolean, List<Side>> sides =
                one.sides().stream().collect(Collectors.partitioningBy(side -> side.scenario().missing().isEmpty()));

        for (Side side : sides.get(true)) {
            Outcome outcome = side.equals(firstSide) && !again ? first : side.scenario().run(scale);

            assertThat(outcome.work()).as("work of %s", side.name()).isEqualTo(first.work()).isNotZero();
            assertThat(outcome.figures().keySet()).as("figures of %s", side.name())
                    .containsAll(metrics(table));
            assertThat(outcome.figures().values()).as("figures of %s", side.name()).allMatch(Double::isFinite);
        }
        assumeThat(sides.get(false)).as("sides that need another program")
                .extracting(side -> side.name() + ": " + side.scenario().missing().orElseThrow())
                .isEmpty();
    }

    @Test
    void ordinaryOperationsHaveEqualResultsOnAllSides() throws Exception {
        String section = OrdinaryTable.measure(List.of("--count=6000", "--warmups=1", "--repeats=1",
                "--baseline=" + System.getProperty("java.class.path")));

        assertThat(section).contains("| ms | kay | baseline | objects | DuckDB |")
                .containsPattern("\\| all rows as records( \\| \\d[^|]+){4} \\|")
                .containsPattern("\\| a birth and a death by key, from outside( \\| \\d[^|]+){3} \\|")
                .doesNotContain("NaN", "Infinity");
    }

    @Test
    void podsAreMeasuredInEachCaseAndAllBalancesMatch() throws Exception {
        assumePostgresAndPicked("pods");

        String section = PodTable.measure(List.of("--count=256", "--rounds=2", "--warmups=1", "--repeats=1"));

        assertThat(section).contains("| reads, 1 client | kay |", "| updates, 1024 clients | PostgreSQL |",
                "| transfers, 64 clients, two pods | kay |", "| transfers, 16 clients, delay of 1 ms | PostgreSQL |")
                .doesNotContain("NaN", "Infinity");
    }

    @Test
    void theServiceIsMeasuredOnKayAndOnJpaAndAllAnswersAreRight() throws Exception {
        assumePostgresAndPicked("jpa");

        assertThat(JpaTable.measure(List.of("--count=256", "--rounds=20", "--warmups=1", "--repeats=1")))
                .contains("| half updates, 1 connection | kay |", "| 5 % updates, 8 connections | JPA |",
                        "| the newest 20, and 5 % inserts, 64 connections | kay pod |",
                        "| an empty controller, 1 connection | kay |")
                .doesNotContain("NaN", "Infinity");
    }

    @Test
    void theLatencyOfTheServiceIsMeasuredWithoutErrors(@TempDir Path directory) throws Exception {
        assumePostgresAndPicked("jpa, latency");
        Path plot = directory.resolve("delays.svg");

        assertThat(JpaTable.measure(List.of("--case=latency", "--side=^kay$", "--seconds=1", "--count=256",
                "--rounds=20", "--warmups=1", "--repeats=1", "--plot=" + plot)))
                .containsPattern("\\| kay( \\| [\\d,.]+){7} \\| 0 \\| [1-9]");
        assertThat(plot).content().contains("kay, ", "<polyline");
    }

    @Test
    void theServiceHasAllItsChangesAfterTheFullLoadAndTwoKills() throws Exception {
        assumePostgresAndPicked("jpa, full");

        assertThat(JpaTable.measure(List.of("--case=full", "--side=^kay$", "--seconds=1", "--count=256", "--rounds=20",
                "--warmups=1"))).containsPattern("\\| kay( \\| [\\d,.]+){12} \\|");
    }

    @Test
    void eventsAreMeasuredOnEachSideAndAllRowsMatch() throws Exception {
        assumePostgresAndPicked("events");

        String section = EventTable.measure(List.of("--count=256", "--rounds=20", "--warmups=1", "--repeats=1"));

        assertThat(section).contains("| kay, 1 domain | singly |", "| kay, 8 domains | in batches |",
                "| kay, 8 domains | none |", "| outbox table | in batches |", "| Spring Modulith | singly |")
                .doesNotContain("NaN", "Infinity");
    }

    @Test
    void lookupsAreMeasuredOnEachSideAndFindTheirCustomers() throws Exception {
        assumePostgresAndPicked("lookups");

        String section = LookupTable.measure(List.of("--count=256", "--rounds=20", "--warmups=1", "--repeats=1"));

        assertThat(section).contains("| kay | 2,560 | by index | 64 |", "| kay | 256 | scan | 1 |",
                "| PostgreSQL | 2,560 | by index | 1 |", "| kay, commits | 26 | ask by key | 1 |",
                "| kay, commits, 8 domains | 26 | by index | 64 |", "\n| 2,560 | ", "| a number, by broadcast |");
    }

    @Test
    void transactionsAreMeasuredOnEachSideAndAllBalancesMatch() throws Exception {
        assumePostgresAndPicked("transactions");

        String section = TransactionTable.measure(List.of("--count=512", "--rounds=20", "--warmups=1", "--repeats=1"));

        assertThat(section)
                .contains("| eight hot, across branches | kay, 8 domains |", "| random, within a branch | JDBC |")
                .doesNotContain("NaN");
    }

    @Test
    void sumsBesideTransfersAreExactInOneDomainAndOnAPod() throws Exception {
        assumePostgresAndPicked("sums");

        String section = SumTable.measure(List.of("--count=512", "--rounds=200", "--warmups=1", "--repeats=1"));

        assertThat(section.lines().filter(line -> line.matches("\\| (kay|JDBC).*"))).hasSize(3)
                .allMatch(line -> line.contains("| 0 of "));
    }

    @Test
    void subscriptionsAreMeasuredOnEachSideAndAllLinesArriveInOrder() throws Exception {
        assumePostgresAndPicked("subscriptions");

        assertThat(SubscriptionTable.measure(List.of("--count=64", "--rounds=20", "--warmups=1", "--repeats=1")))
                .contains("| one room, 400 lines/s | kay, 8 domains |", "| many rooms, 200 lines/s | NOTIFY |",
                        "An emit without a subscriber takes");
    }

    @Test
    void viewersAreMeasuredAndAllSeeTheLastTrip() throws Exception {
        assertThat(ViewerTable.measure(List.of("--count=2000", "--rounds=20", "--warmups=1", "--repeats=1")))
                .contains("| 1,000 trips | 1 |", "| 2,000 trips | 1,000 |");
    }

    @Test
    void importsAreMeasuredOnEachSideAndAllRowsArrive() throws Exception {
        assumePostgresAndPicked("imports");

        assertThat(ImportTable.measure(List.of("--count=256"))).contains("| PostgreSQL, COPY | 2,560 |",
                "| kay, keyed, in PostgreSQL | 256 |", "| kay, unkeyed, in a directory | 2,560 |");
    }

    private static OptionalInt group(String table) {
        return IntStream.range(0, COSTLY.size()).filter(group -> COSTLY.get(group).contains(table)).findFirst();
    }

    /** Consecutive digits have consecutive hash codes, so each seed picks exactly one group. */
    private static void assumePicked(int group) {
        Seeds.assumePicked(Effort.stride(COSTLY.size(), COSTLY.size()), Integer.toString(group));
    }

    private static void assumePostgresAndPicked(String table) {
        assumeThat(PodTable.missing()).isEmpty();
        assumePicked(group(table).orElseThrow());
    }

    private static List<String> metrics(Table table) {
        return table.metrics().stream().map(Metric::name).toList();
    }

    @Test
    void theHistoryIsMeasuredAndHasAllItsRows() throws Exception {
        assumePostgresAndPicked("history");

        assertThat(HistoryCost.measure(List.of("--count=256", "--rounds=20", "--warmups=1", "--repeats=1")))
                .contains("| kay | yes |", "| Hibernate | no |")
                .doesNotContain("NaN", "Infinity");
    }

    @Test
    void collectionsAreMeasuredAndEachOperationHasItsEffect() throws Exception {
        assertThat(CollectionTable.measure(List.of("--count=2000", "--rounds=20", "--warmups=1", "--repeats=1")))
                .contains("| `Set<String>` | `remove`, undone |")
                .doesNotContain("NaN", "Infinity");
    }

    @Test
    void migrationsAreMeasuredAndReachEachInstance() throws Exception {
        assumePostgresAndPicked("migrations");

        assertThat(MigrationRate.measure(List.of("--count=100"))).contains("| 1,000 |", "is away", "`UPDATE`");
    }
}
