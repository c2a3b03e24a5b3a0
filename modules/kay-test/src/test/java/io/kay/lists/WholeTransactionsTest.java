package io.kay.lists;

import static io.kay.lists.Fund__Fields.CENTS;
import static io.kay.lists.Fund__Fields.SEAL;
import static io.kay.lists.Fund__Fields.TITLE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.Actors;
import io.kay.fixtures.Slow;
import io.kay.internal.link.stream.Domains;
import io.kay.internal.link.stream.Location;
import io.kay.internal.link.stream.Topology;
import io.kay.query.Query;
import io.kay.query.Row;
import io.kay.simulation.CrashingDomains;
import io.kay.simulation.Simulation;

/** A query sees each transaction whole or not at all. Each domain is a machine, and the test can hold their calls back. */
@Slow
class WholeTransactionsTest {

    private static final int FUNDS = 24;
    private static final long TOTAL = 100 * FUNDS;
    /** The round of a view in which it is read. */
    private static final int READ = 5;
    private static final String QUERY = "query/2";

    private final Simulation simulation = Simulation.inOrder();
    private final Domains[] machines = new Domains[3];
    private final List<Runnable> held = new ArrayList<>();
    private final List<String> calls = new ArrayList<>();
    private final List<CrashingDomains> started = new ArrayList<>();
    private Hold hold = (_, _) -> false;

    private interface Hold {
        boolean holds(String service, int to);
    }

    private void start(int domains) throws IOException {
        started.add(new CrashingDomains(simulation, domains, builder -> builder.actorType(Fund.class)));
        IntStream.range(0, domains).forEach(this::connect);
        IntStream.range(0, FUNDS).forEach(number -> funds().of(number).book(100));
    }

    @AfterEach
    void stop() throws IOException {
        started.getFirst().close();
    }

    private void connect(int domain) {
        machines[domain] = new Domains("here");
        machines[domain].update(new Topology(1, List.of(), Map.of(domain, new Location("here", 0, 0))));
        machines[domain].add(domain(domain).engine().streams());
        domain(domain).engine().endpoint().calls().connect((to, service, request, _) -> {
            calls.add(service + " to " + to);
            CompletableFuture<Boolean> leaves = new CompletableFuture<>();
            if (hold.holds(service, to)) {
                held.add(() -> leaves.complete(true));
            } else {
                leaves.complete(true);
            }
            return leaves.thenCompose(_ -> machines[to].answer(to, service, request));
        });
    }

    private CrashingDomains.Domain domain(int number) {
        return started.getFirst().all().get(number);
    }

    private Actors<Fund> funds() {
        return domain(0).engine().actors(Fund.class);
    }

    private Query<Fund> all() {
        return Query.from(funds());
    }

    private CompletableFuture<Long> sum() {
        return all().summary(CENTS).thenApply(summary -> ((Number) Objects.requireNonNull(summary.sum())).longValue());
    }

    private static long sumOf(List<Row<Fund>> rows) {
        return rows.stream().mapToLong(row -> row.get(CENTS)).sum();
    }

    private void rest() {
        while (simulation.step()) {
            assertThat(simulation.steps()).isLessThan(10_000_000);
        }
    }

    /** Afterwards, earlier transactions are long ago, and the next query first tries without a view. */
    private void calmDown() {
        rest();
        long until = simulation.time() + Duration.ofSeconds(1).toNanos();
        while (simulation.moveToTimer(until)) {
            rest();
        }
        assertThat(sum().join()).isEqualTo(TOTAL);
        calls.clear();
    }

    /**
     * Begins a transaction some steps before a query, and at each of its steps. Half of the queries begin without a view.
     *
     * @param transaction makes the one with a number; these count from 0
     */
    private <T> void race(Supplier<CompletableFuture<T>> query, T expected,
            IntFunction<CompletableFuture<?>> transaction) {
        int number = 0;
        boolean overlaps = true;
        for (int lead = -12; overlaps; lead++) {
            for (boolean calm : new boolean[] {true, false}) {
                if (calm) {
                    calmDown();
                }
                CompletableFuture<?> early = lead < 0 ? transaction.apply(number++) : null;
                steps(-lead);
                CompletableFuture<T> result = query.get();
                steps(lead);
                overlaps = !result.isDone();
                (early != null ? early : transaction.apply(number++)).join();
                assertThat(result.join()).as("%d steps ahead", lead).isEqualTo(expected);
                rest();
            }
        }
    }

    private void steps(int count) {
        for (int i = 0; i < count; i++) {
            var _ = simulation.step();
        }
    }

    private CompletableFuture<?> transfer(int number) {
        return funds().run(number % FUNDS, fund -> fund.give((number + 7) % FUNDS, 5));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aSumMissesNoHalfOfATransfer(int domains) throws IOException {
        start(domains);

        race(this::sum, TOTAL, this::transfer);
    }

    @Test
    void aSumMissesNoHalfOfALambda() throws IOException {
        start(1);

        race(this::sum, TOTAL, number -> {
            domain(0).engine().transactions().run(() -> {
                funds().of(number % FUNDS).book(-10);
                funds().of((number + 7) % FUNDS).book(5);
                funds().of((number + 11) % FUNDS).book(5);
            });
            return CompletableFuture.completedFuture(true);
        });
    }

    @Test
    void aRootThatDiesAndACalleeThatIsBornCountOnce() throws IOException {
        start(1);

        race(() -> all().list().thenApply(rows -> List.of((long) rows.size(), sumOf(rows))),
                List.of((long) FUNDS, TOTAL), number -> funds().run(number, fund -> fund.close(number + FUNDS)));
    }

    @Test
    void aRootThatIsBornCountsOnlyWithItsCallee() throws IOException {
        start(1);

        race(this::sum, TOTAL, number -> funds().run(number + FUNDS, fund -> fund.take(number)));
    }

    @Test
    void anIndexFindsWhatMovesExactlyOnce() throws IOException {
        start(1);
        funds().of(0).crown("king");

        race(() -> all().where(TITLE.is("king"))
                .list()
                .thenApply(rows -> rows.stream().map(row -> row.get(TITLE)).toList()),
                List.of("king"), number -> funds().run(number % FUNDS, fund -> fund.passCrown((number + 1) % FUNDS)));
    }

    @Test
    void aPageInAnOrderFitsItsTotalThoughItTakesTwoPasses() throws IOException {
        start(1);
        IntStream.range(1, FUNDS).forEach(number -> funds().of(0).take(number));

        // One fund has all the money, so the second place has none.
        race(() -> all().orderBy(CENTS.descending()).skip(1).limit(2).list().thenApply(WholeTransactionsTest::sumOf),
                0L,
                number -> funds().run((number + 1) % FUNDS, fund -> fund.take(number % FUNDS)));
    }

    @Test
    void theFirstOfAnOrderIsNeverMissing() throws IOException {
        start(1);
        IntStream.range(1, FUNDS).forEach(number -> funds().of(0).take(number));

        race(() -> all().orderBy(CENTS.descending()).limit(2).list().thenApply(WholeTransactionsTest::sumOf), TOTAL,
                number -> funds().run((number + 1) % FUNDS, fund -> fund.take(number % FUNDS)));
    }

    @Test
    void aUniqueValueThatChangesIsFoundAsTheOldOrTheNew() throws IOException {
        start(1);
        funds().of(0).seal("even");

        race(() -> all().where(SEAL.in(List.of("even", "odd"))).count(), 1L,
                number -> funds().run(0, fund -> fund.seal(number % 2 == 0 ? "odd" : "even")));
    }

    @Test
    void aUniqueValueThatMovesAlwaysHasAnOwner() throws IOException {
        start(1);
        funds().of(0).seal("royal");

        race(() -> all().where(SEAL.is("royal")).count(), 1L, number -> {
            domain(0).engine().transactions().run(() -> {
                funds().of(number % FUNDS).seal(null);
                funds().of((number + 1) % FUNDS).seal("royal");
            });
            return CompletableFuture.completedFuture(true);
        });
    }

    @Test
    void aValueThatIsTooLargeToCopyForEachQueryIsCopiedForOneThatReadsIt() throws IOException {
        start(1);
        funds().of(0).mint(1, 3000);
        funds().of(7).mint(1, 3000);

        race(() -> all().select(List.of("coins"))
                .list()
                .thenApply(rows -> rows.stream()
                        .mapToInt(row -> ((List<?>) Objects.requireNonNull(row.get("coins"))).size())
                        .sum()),
                6000, _ -> funds().run(0, fund -> fund.passCoin(7)));
    }

    @Test
    void aTransactionThatWasSentBeforeAQueryIsSeen() throws IOException {
        start(1);
        funds().of(0).crown("king");

        for (int holder = 0; holder < 3; holder++) {
            int next = holder + 1;
            funds().send(holder, fund -> fund.passCrown(next));

            assertThat(all().where(TITLE.is("king")).list().join().getFirst().get("number")).isEqualTo(next);
        }
    }

    private int fundIn(int domain) {
        return (Integer) Objects.requireNonNull(all().in(domain).limit(1).list().join().getFirst().get("number"));
    }

    /** Holds the call of the query to domain 2 that has a number, and lets all else come to rest. */
    private CompletableFuture<Long> sumUntilCall(int number) {
        calls.clear();
        hold = (service, to) -> service.equals(QUERY) && to == 2
                && calls.stream().filter((QUERY + " to 2")::equals).count() == number;
        CompletableFuture<Long> sum = sum();
        rest();
        assertThat(held).hasSize(1);
        hold = (_, _) -> false;
        return sum;
    }

    private void release() {
        held.removeFirst().run();
    }

    private void restart(int domain) {
        domain(domain).crash();
        domain(domain).resume(domain);
        connect(domain);
    }

    /** The next query then begins with a view. */
    private void stir() {
        transfer(0).join();
        assertThat(sum().join()).isEqualTo(TOTAL);
    }

    @Test
    void aTypeThatIsQuietNeedsOneCallForEachMachine() throws IOException {
        start(3);
        stir();
        calmDown();

        assertThat(sum().join()).isEqualTo(TOTAL);
        assertThat(calls).containsExactlyInAnyOrder(QUERY + " to 1", QUERY + " to 2");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, READ})
    void neitherTheOpeningOfAViewNorItsReadingDelaysATransaction(int round) throws IOException {
        start(3);
        int from = fundIn(1);
        int to = fundIn(2);
        stir();
        CompletableFuture<Long> sum = sumUntilCall(round);

        funds().of(from).give(to, 5);
        funds().of(to).give(from, 3);
        assertThat(sum).isNotDone();
        release();

        assertThat(sum.join()).isEqualTo(TOTAL);
        assertThat(calls).filteredOn((QUERY + " to 2")::equals).hasSize(READ);
        assertThat(calls).as("the view is closed").contains("query-view/1 to 1", "query-view/1 to 2");
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4})
    void aHoldEndsByItselfIfItsQueryGoesSilent(int round) throws IOException {
        start(3);
        int from = fundIn(1);
        int to = fundIn(2);
        stir();
        CompletableFuture<Long> sum = sumUntilCall(round);

        finish(funds().run(from, fund -> fund.give(to, 5)));
        assertThat(sum).isNotDone();
        release();

        assertThat(finish(sum)).isEqualTo(TOTAL);
    }

    @Test
    void ifTheCopiesDoNotFitItsHeapMessagesWaitForAQueryAndNothingFails() throws IOException {
        System.setProperty("io.kay.query.heap", "1m");
        try {
            start(3);
        } finally {
            System.clearProperty("io.kay.query.heap");
        }
        IntStream.range(0, 900).forEach(number -> funds().send(number, fund -> fund.mint(1, 450)));
        rest();
        List<Row<Fund>> heavy = all().in(2).select(List.of("number")).list().join();
        int other = fundIn(1);
        stir();
        calls.clear();
        hold = (service, to) -> service.equals(QUERY) && to == 2
                && calls.stream().filter((QUERY + " to 2")::equals).count() % READ == 0;

        CompletableFuture<Long> sum = sum();
        List<CompletableFuture<?>> transfers = new ArrayList<>();
        boolean waited = false;
        for (rest(); !held.isEmpty(); rest()) {
            heavy.forEach(row -> transfers.add(funds().run(row.id(), fund -> fund.give(other, 1))));
            rest();
            waited = !transfers.getLast().isDone();
            release();
        }

        assertThat(sum.join()).isEqualTo(TOTAL);
        assertThat(waited).as("whether transfers have waited for the last attempt").isTrue();
        assertThat(transfers).allMatch(transfer -> transfer.state() == Future.State.SUCCESS);
        hold = (_, _) -> false;
        assertThat(sum().join()).isEqualTo(TOTAL);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aKeyThatIsUsedAgainDoesNotCountBesideItsCopy(boolean successorTransfers) throws IOException {
        start(3);
        int heir = fundIn(1);
        int closed = fundIn(2);
        stir();
        CompletableFuture<Long> sum = sumUntilCall(READ);

        funds().run(closed, fund -> fund.close(heir)).join();
        funds().of(closed).book(7);
        if (successorTransfers) {
            funds().of(closed).give(heir, 2);
        }
        release();

        assertThat(sum.join()).isEqualTo(TOTAL);
        assertThat(sum().join()).isEqualTo(TOTAL + 7);
    }

    /** Round 0 is a query without a view. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, READ})
    void aDomainThatRestartsDoesNotHideATransaction(int round) throws IOException {
        start(3);
        int from = fundIn(1);
        int to = fundIn(2);
        stir();
        if (round == 0) {
            calmDown();
        }
        CompletableFuture<Long> sum = sumUntilCall(Math.max(1, round));

        finish(funds().run(from, fund -> fund.give(to, 5)));
        rest();
        restart(2);
        release();

        assertThat(finish(sum)).isEqualTo(TOTAL);
    }

    @Test
    void aDecisionThatHasOutlivedItsCoordinatorRepeatsTheQuery() throws IOException {
        start(3);
        int from = fundIn(1);
        int to = fundIn(2);
        stir();
        CompletableFuture<Long> sum = sumUntilCall(READ);
        // The call and the request for the vote arrive, and the decision does not.
        calls.clear();
        hold = (service, domain) -> domain == 2 && calls.stream().filter((service + " to 2")::equals).count() >= 3;
        funds().of(from).give(to, 5);
        rest();
        assertThat(held).hasSize(2);
        hold = (_, _) -> false;

        restart(1);
        release();

        assertThat(finish(sum)).isEqualTo(TOTAL);
    }

    /** Lets time pass too, as a query pauses before it begins again. */
    private <T> T finish(CompletableFuture<T> result) {
        long until = simulation.time() + Duration.ofSeconds(5).toNanos();
        do {
            rest();
        } while (!result.isDone() && simulation.moveToTimer(until));
        return result.join();
    }
}
