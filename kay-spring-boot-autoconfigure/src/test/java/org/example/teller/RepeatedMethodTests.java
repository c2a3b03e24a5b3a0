package org.example.teller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Method;
import java.math.BigDecimal;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.ReflectionUtils;

import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;

/** After a conflict, a transactional method runs again only if nobody can tell, or if it allows that. */
@Slow
@Promise(page = "docs/reference/transactions.md#which-methods-run-again",
        value = "A transactional method runs again only if that repeats no effect")
class RepeatedMethodTests {

    private final Bank bank = Bank.with(Bank.Sql.JDBC);
    private final Branch branch = bank.context().getBean(Branch.class);
    private final Branch.Outbox outbox = bank.context().getBean(Branch.Outbox.class);
    private final UUID number = UUID.randomUUID();
    private final Account ann = bank.accounts().of(number);

    @BeforeEach
    void eachTransactionMeetsAConflict() {
        outbox.sent.clear();
        branch.hooks().clear();
        bank.transactions().repeatEach(true);
    }

    private void call(String name) {
        Method method = ReflectionUtils.findMethod(Branch.class, name, UUID.class);
        ReflectionUtils.makeAccessible(method);
        ReflectionUtils.invokeMethod(method, branch, number);
    }

    @ParameterizedTest
    @ValueSource(strings = {"observes", "readsSql", "queries", "publishes", "callsAService", "runsHooks",
            "mailsAfterTheCommit"})
    void aHarmlessMethodIsRepeated(String method) {
        call(method);

        assertThat(ann.balance()).isEqualTo(1);
        assertThat(bank.teller().heard()).hasSize(method.equals("publishes") ? 1 : 0);
    }

    @Test
    void soIsOneThatComputesWithObjectsOfItsOwn() {
        Branch.Receipt receipt =
                branch.computes(number, List.of(new Branch.Line("EUR", BigDecimal.TEN, Branch.Tier.USUAL),
                        new Branch.Line("CHF", BigDecimal.ONE, new Branch.Flat(7))));

        assertThat(ReflectionTestUtils.getField(receipt, "total")).isEqualTo(1115L);
        assertThat(ann.balance()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"mails, Outbox.send uses List.add", "mailsByReference, Outbox.send", "mailsThroughAList, Outbox.send",
            "mailsThroughAHelper, Outbox.send", "mailsThroughAProxy, Outbox.send", "mailsInAListener, Outbox.send",
            "mailsInAnInterceptor, Outbox.send", "delivers, Courier.deliver goes through",
            "mailsBeforeTheCommit, Outbox.send",
            "countsAtomically, AtomicInteger.incrementAndGet", "countsInAField, changes the field bookings",
            "countsInAnArray, changes an array", "countsStatically, changes the field opened",
            "addsWithinAMap, List.add", "writesByItself, Ledger.byItself may write", "posts, RestClient",
            "makesAClient, HttpClient.newHttpClient", "writesAFile, Branch.writesAFile uses",
            "forks, CompletableFuture.runAsync"})
    void aMethodWithAnEffectFailsAsAfterADeadlock(String method, String effect) {
        assertThatThrownBy(() -> call(method)).isInstanceOf(ConcurrencyFailureException.class)
                .hasMessageContainingAll("Branch." + method, effect, "@TransactionalEventListener", "\"retryable\"");

        assertThat(ann.balance()).isZero();
        assertThat(outbox.sent).hasSize(method.startsWith("mails") ? 1 : 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"mayBeRepeated", "callsWhatMayBeRepeated"})
    void aLabelAllowsTheRepetition(String method) {
        call(method);

        assertThat(ann.balance()).isEqualTo(1);
        assertThat(outbox.sent).hasSize(2);
    }

    @Test
    void aBeanIsJudgedAgainWhenItHasGotOtherCode() {
        branch.runsHooks(number);
        branch.hooks().add(outbox::send);

        assertThatThrownBy(() -> branch.runsHooks(number)).hasMessageContaining("Outbox.send");
        assertThat(outbox.sent).containsExactly("hook");
    }

    @Test
    void theCodeInAnArgumentOrACallbackCountsToo() {
        Account account = ann;
        Branch.Mailer mailer = outbox;
        var template = new TransactionTemplate(bank.context().getBean(Bank.Injected.class).kays());

        branch.runs(number, () -> account.book(10));
        template.executeWithoutResult(_ -> account.book(100));
        assertThatThrownBy(() -> branch.runs(number, () -> mailer.send("argument")))
                .hasMessageContaining("Outbox.send");
        assertThatThrownBy(() -> template.executeWithoutResult(_ -> mailer.send("callback")))
                .hasMessageContainingAll("Outbox.send", "the bean Transactions");

        assertThat(ann.balance()).isEqualTo(111);
        assertThat(outbox.sent).containsExactly("argument", "callback");
    }

    /** Each locks an account of its own, waits for the other to do so, and then calls the other's. */
    private List<Boolean> deadlock(UUID other) {
        bank.transactions().repeatEach(false);
        CyclicBarrier bothHaveLocked = new CyclicBarrier(2);
        List<UUID> first = List.of(number, other);
        try (ExecutorService threads = Executors.newFixedThreadPool(2)) {
            return IntStream.range(0, 2)
                    .mapToObj(i -> CompletableFuture.runAsync(() -> branch.runs(first.get(i), () -> {
                        outbox.send("mail");
                        await(bothHaveLocked);
                        bank.accounts().of(first.get(1 - i)).book(1);
                    }), threads).handle((_, failure) -> failure == null))
                    .toList()
                    .stream()
                    .map(CompletableFuture::join)
                    .toList();
        }
    }

    private static void await(CyclicBarrier barrier) {
        try {
            barrier.await();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void ofTwoInADeadlockOneFails() {
        UUID other = UUID.randomUUID();

        assertThat(deadlock(other)).containsExactlyInAnyOrder(true, false);

        assertThat(Stream.of(number, other).map(key -> bank.accounts().of(key).balance())).containsOnly(1L);
        assertThat(outbox.sent).hasSize(2);
    }

    @Test
    void withoutADeadlockAnOlderTransactionWaitsForOneThatCannotBeRepeated() {
        bank.transactions().repeatEach(false);
        UUID other = UUID.randomUUID();
        CyclicBarrier step = new CyclicBarrier(2);

        var older = CompletableFuture.runAsync(() -> branch.runs(other, () -> {
            await(step);
            await(step);
            ann.book(10);
        }), task -> Thread.ofVirtual().start(task));
        await(step);
        branch.runs(number, () -> {
            await(step);
            // Each call gives the older one time to ask for the lock.
            IntStream.range(0, 200).forEach(_ -> ann.book(0));
        });
        older.join();

        assertThat(ann.balance()).isEqualTo(11);
    }
}
