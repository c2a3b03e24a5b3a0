package io.kay.internal.query;

import static io.kay.internal.query.Article__Fields.PRICE;
import static io.kay.internal.query.Article__Fields.RANK;
import static io.kay.internal.query.Article__Fields.SHELF;
import static io.kay.internal.query.Article__Fields.TEXT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.management.ManagementFactory;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.sun.management.ThreadMXBean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.ActorSystem;
import io.kay.ActorSystemStoppedException;
import io.kay.Id;
import io.kay.InspectionException;
import io.kay.engine.Engine;
import io.kay.fixtures.Slow;
import io.kay.inspect.FieldStatistics;
import io.kay.inspect.Inspector;
import io.kay.inspect.InstancePage;
import io.kay.inspect.Order;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.link.DomainCalls;
import io.kay.internal.query.heap.HeapBudget;
import io.kay.internal.query.heap.HeapBudget.Lease;
import io.kay.internal.query.pass.QueryHost;
import io.kay.internal.query.pass.QueryProtocol;
import io.kay.internal.query.pass.Sight;
import io.kay.internal.query.pass.TypeVersion;
import io.kay.internal.query.pass.ValueBytes;
import io.kay.internal.query.result.Plan;
import io.kay.query.Condition;
import io.kay.query.InvalidQueryException;
import io.kay.query.Matches;
import io.kay.query.Query;
import io.kay.query.QueryCursor;
import io.kay.query.QuerySource;
import io.kay.query.Row;
import io.kay.test.ActorTestKit;

/** Each machine has a budget of one MiB. */
@Slow
class QueryHeapTest {

    @BeforeEach
    void makeTheBudgetSmall() {
        System.setProperty(HeapBudget.PROPERTY, "1m");
    }

    @AfterEach
    void restoreTheBudget() {
        System.clearProperty(HeapBudget.PROPERTY);
    }

    private static ActorTestKit kit(int machines) {
        return ActorTestKit.of(Article.class).machines(machines).inOrder();
    }

    /** The texts are in the order of the ranks. */
    private static List<Id<Article>> write(ActorTestKit kit, int machines, int count, int length) {
        List<Id<Article>> ids = IntStream.range(0, count)
                .mapToObj(rank -> kit.machine(rank % machines)
                        .system()
                        .spawn(new Article.Write(rank, "%05d".formatted(rank), length)))
                .toList();
        kit.run();
        return ids;
    }

    private static Query<Article> all(ActorSystem system) {
        return Query.from(system.actors(Article.class));
    }

    private static List<Integer> ranks(List<Row<Article>> rows) {
        return rows.stream().map(row -> row.get(RANK)).toList();
    }

    private static List<Integer> range(int from, int to) {
        return IntStream.range(from, to).boxed().toList();
    }

    private static QueryHost host(ActorSystem system) {
        return ((TypeQueries) ((QuerySource.Provider) system.actors(Article.class)).querySource()).host();
    }

    private static HeapBudget budget(ActorSystem system) {
        return host(system).budget;
    }

    private static Lease largeQuery(ActorSystem system) {
        Lease lease = budget(system).open();
        lease.take(budget(system).forOneQuery());
        return lease;
    }

    /** Throws unless all of the budget is free. */
    private static void assertNothingIsHeld(ActorSystem system) {
        takeAll(system).forEach(Lease::close);
    }

    private static List<Lease> takeAll(ActorSystem system) {
        List<Lease> all = new ArrayList<>(List.of(largeQuery(system)));
        for (int i = 0; i < 4; i++) {
            all.add(budget(system).open());
            all.getLast().take((1 << 20) / 16);
        }
        return all;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void anyPageIsAnsweredThoughTheRowsOrKeysBeforeItDoNotFit(int machines) {
        try (ActorTestKit kit = kit(machines)) {
            write(kit, machines, 1500, 1500);

            for (Query<Article> ordered : List.of(all(kit.system()).orderBy(RANK.ascending()),
                    all(kit.system()).orderBy(TEXT.ascending()))) {
                for (int skip : List.of(0, 1, 1400, 1490, 1500, 9999)) {
                    Matches<Article> page = ordered.skip(skip).limit(20).page().join();
                    assertThat(ranks(page.rows())).isEqualTo(range(skip, Math.min(skip + 20, 1500)));
                    assertThat(page.total()).isEqualTo(1500);
                }
            }
            IntStream.range(0, machines).forEach(machine -> assertNothingIsHeld(kit.machine(machine).system()));
        }
    }

    @Test
    void aSkippedRowDoesNotBecomeAnObject() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        try (ActorTestKit kit = kit(1)) {
            write(kit, 1, 100, 200_000);
            long before = threads.getCurrentThreadAllocatedBytes();

            assertThat(ranks(all(kit.system()).orderBy(RANK.descending()).skip(99).limit(1).list().join()))
                    .containsExactly(0);

            assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(50 * 200_000);
        }
    }

    @Test
    void aPageIsFullAndInOrderIfOneOfItsRowsMovesWhileItIsRead() {
        for (int steps = 0; steps < 60; steps++) {
            try (ActorTestKit kit = kit(1)) {
                List<Id<Article>> ids = write(kit, 1, 10, 5);
                CompletableFuture<List<Row<Article>>> page =
                        all(kit.system()).orderBy(RANK.ascending()).skip(2).limit(3).list();
                kit.run(steps);
                kit.send(ids.get(3), new Article.Rank(100));

                assertThat(ranks(page.join())).isIn(List.of(2, 3, 4), List.of(2, 4, 5));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aListThatIsTooLargeIsRefusedAndACursorGivesItInSmallPages(int machines) {
        try (ActorTestKit kit = kit(machines)) {
            write(kit, machines, 90, 30_000);
            Query<Article> all = all(kit.system());

            assertThatThrownBy(all.list()::join).cause()
                    .isInstanceOf(InvalidQueryException.class)
                    .hasMessageContainingAll("Article", "too large", "cursor");
            assertThat(ranks(all.orderBy(RANK.ascending()).limit(15).list().join())).isEqualTo(range(0, 15));
            assertThat(inSmallPages(all.orderBy(RANK.ascending()).skip(5).cursor())).isEqualTo(range(5, 90));
            assertThat(inSmallPages(all.cursor())).containsExactlyInAnyOrderElementsOf(range(0, 90));
            assertNothingIsHeld(kit.system());
        }
    }

    private static List<Integer> inSmallPages(QueryCursor<Article> cursor) {
        List<Integer> ranks = new ArrayList<>();
        while (cursor.hasNext()) {
            List<Integer> page = ranks(cursor.next().join());
            assertThat(page).hasSizeLessThan(3);
            ranks.addAll(page);
        }
        return ranks;
    }

    @Test
    void oneValueThatIsTooLargeIsRefusedBeforeItIsRead() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        try (ActorTestKit kit = kit(1)) {
            write(kit, 1, 1, 20_000_000);
            Query<Article> all = all(kit.system());
            long before = threads.getCurrentThreadAllocatedBytes();

            for (CompletableFuture<?> result : List.of(all.list(), all.countBy(TEXT), all.summary(TEXT),
                    all.orderBy(TEXT.ascending()).ids())) {
                assertThatThrownBy(result::join).cause().hasMessageContainingAll("768 KiB", "io.kay.query.heap");
            }
            assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(20_000_000);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void groupingsThatOnlyFitAloneAreAllAnsweredAndLargerOnesRefused(int machines) {
        try (ActorTestKit kit = kit(machines)) {
            write(kit, machines, 3000, 400);
            List<CompletableFuture<Integer>> sizes = IntStream.range(0, 8)
                    .mapToObj(i -> all(kit.machine(i % machines).system()).countBy(SHELF).thenApply(counts -> {
                        assertThat(counts.values()).containsOnly(3L);
                        return counts.size();
                    }))
                    .toList();
            for (int i = 0; i < 300 && !sizes.stream().allMatch(CompletableFuture::isDone); i++) {
                kit.advance(Duration.ofMillis(100));
            }

            assertThat(sizes).allSatisfy(size -> assertThat(size).isCompletedWithValue(1000));
            for (CompletableFuture<?> large : List.of(all(kit.system()).countBy(TEXT),
                    all(kit.system()).summaryBy(RANK, PRICE), all(kit.system()).summaryBy(SHELF, TEXT))) {
                assertThatThrownBy(large::join).cause()
                        .isInstanceOf(InvalidQueryException.class)
                        .hasMessageContainingAll("too large", "add a condition");
            }
            kit.run(); // the other machines do not learn of a refusal, and end their passes
            IntStream.range(0, machines).forEach(machine -> assertNothingIsHeld(kit.machine(machine).system()));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aQueryWaitsForTheHeapOfAnyMachineUntilItIsFreeOrTheTimeIsOver(int busy) {
        try (ActorTestKit kit = kit(2)) {
            write(kit, 2, 1000, 5);
            Query<Article> all = all(kit.system());
            Lease other = largeQuery(kit.machine(busy).system());
            CompletableFuture<?> hasty = all.within(Duration.ofSeconds(1)).countBy(RANK);
            CompletableFuture<?> cancelled = all.countBy(RANK);
            CompletableFuture<List<Row<Article>>> patient = all.list();
            kit.advance(Duration.ofSeconds(2));

            assertThatThrownBy(hasty::join).cause()
                    .isInstanceOf(InspectionException.class)
                    .hasMessageContainingAll("PT1S", "Other queries use the 1,024 KiB", "io.kay.query.heap");
            assertThat(all.count().join()).as("a small one does not wait").isEqualTo(1000);
            assertThat(cancelled.cancel(false)).isTrue();
            assertThat(patient).isNotDone();
            other.close();
            kit.advance(Duration.ofSeconds(3));
            assertThat(patient.join()).hasSize(1000);
            assertNothingIsHeld(kit.system());
            assertNothingIsHeld(kit.machine(1).system());
        }
    }

    @Test
    void aDomainInTheProcessOfTheAskerUsesItsLeaseWhileOthersAreToldToRetry() {
        try (ActorTestKit kit = kit(1)) {
            write(kit, 1, 1000, 5);
            Lease asker = largeQuery(kit.system());
            asker.free(budget(kit.system()).forOneQuery());
            Plan plan = new Plan(Plan.Kind.GROUPS,
                    new QuerySource.Scope(Condition.always(), Id.HERE, false, Duration.ofSeconds(30)),
                    List.of(RANK.ascending()), List.of(), List.of(), 0);
            var schema = all(kit.system()).schema();
            long version = new TypeVersion.Lazy(ActorTypeDefinitions.of(Article.class)).get().fingerprint();
            List<?> request = ValueBytes.read(QueryProtocol.request(schema.type(), plan, Sight.ANY,
                    new QueryProtocol.Terms(asker.number, false, 1 << 20), List.of(0), version));
            List<?> ofAnotherProcess = ValueBytes.read(QueryProtocol.request(schema.type(), plan, Sight.ANY,
                    new QueryProtocol.Terms(0, false, 1 << 20), List.of(0), version));

            assertThat(outcome(kit, request)).isEqualTo("found");
            assertThat(outcome(kit, ofAnotherProcess)).isEqualTo("busy");
            asker.take(budget(kit.system()).forOneQuery());
            asker.close();
            assertThat(outcome(kit, ofAnotherProcess)).isEqualTo("found");
            assertNothingIsHeld(kit.system());
        }
    }

    private static Object outcome(ActorTestKit kit, List<?> request) {
        CompletableFuture<byte[]> response =
                new Queries(host(kit.system()), new DomainCalls(), null, () -> true).answer(ValueBytes.of(request));
        kit.run();
        return ValueBytes.read(response.resultNow()).getFirst();
    }

    @Test
    void theHeapReturnsWheneverAQueryIsCancelled() {
        try (ActorTestKit kit = kit(1)) {
            write(kit, 1, 2000, 5);
            for (int steps = 0; steps < 40; steps += 3) {
                CompletableFuture<?> result = all(kit.system()).countBy(RANK);
                kit.run(steps);
                result.cancel(false);

                assertNothingIsHeld(kit.system());
                kit.run();
                assertNothingIsHeld(kit.system());
            }
        }
    }

    @Test
    void aFutureThatIsDerivedFromAResultDoesNotKeepIt() {
        try (ActorTestKit kit = kit(1)) {
            write(kit, 1, 10, 5);
            CompletableFuture<WeakReference<Object>> derived =
                    all(kit.system()).list().thenApply(rows -> new WeakReference<>(rows.getFirst()));
            kit.run();

            System.gc();

            assertThat(derived.join().get()).isNull();
        }
    }

    @Test
    void aQueryThatWaitsForHeapFailsWhenTheSystemStops() {
        CompletableFuture<?> waiting;
        try (ActorTestKit kit = kit(1)) {
            write(kit, 1, 1000, 5);
            var _ = largeQuery(kit.system());
            waiting = all(kit.system()).countBy(RANK);
            kit.run();
            assertThat(waiting).isNotDone();
        }
        assertThatThrownBy(waiting::join).hasCauseInstanceOf(ActorSystemStoppedException.class);
    }

    @Test
    void statisticsNeedNoHeapOfQueriesAndATopGivesItsOwnBack() {
        try (ActorTestKit kit = kit(1)) {
            write(kit, 1, 100, 1000);
            Inspector inspector = ((Engine) kit.system()).inspector();
            Duration within = Duration.ofMinutes(1);
            List<Lease> all = takeAll(kit.system());
            CompletableFuture<FieldStatistics> ranks = inspector.statistics("Article", "rank", 2, within);
            CompletableFuture<?> refused = inspector.top("Article", "rank", 1, Order.HIGHEST, within);
            kit.advance(Duration.ofSeconds(10));

            assertThat(ranks.join().count()).isEqualTo(100);
            assertThatThrownBy(refused::join).cause()
                    .isInstanceOf(InspectionException.class)
                    .hasMessageContaining("try again, or ask for fewer instances");

            all.forEach(Lease::close);
            CompletableFuture<?> cancelled = inspector.top("Article", "rank", 100, Order.HIGHEST, within);
            kit.run();
            assertThat(cancelled.cancel(false)).isTrue();
            assertNothingIsHeld(kit.system());
        }
    }

    @Test
    void theInspectorRefusesATopThatIsTooLargeAndEndsAPageEarly() {
        try (ActorTestKit kit = kit(1)) {
            write(kit, 1, 100, 5).forEach(id -> kit.send(id, new Article.Annotate(30, 1000)));
            kit.run();
            Inspector inspector = ((Engine) kit.system()).inspector();
            List<CompletableFuture<?>> tops = Stream.of(100, 1)
                    .<CompletableFuture<?>>map(
                            limit -> inspector.top("Article", "rank", limit, Order.HIGHEST, Duration.ofMinutes(1)))
                    .toList();
            kit.advance(Duration.ofSeconds(10));

            assertThatThrownBy(tops.getFirst()::join).cause()
                    .isInstanceOf(InspectionException.class)
                    .hasMessageContainingAll("768 KiB", "fewer instances");
            assertThat((List<?>) tops.getLast().join()).hasSize(1);
            InstancePage page = inspector.instances("Article", null, 100).join();
            assertThat(page.instances()).hasSizeBetween(1, 3);
            assertThat(page.next()).isNotNull();
            assertNothingIsHeld(kit.system());
        }
    }
}
