package org.example.teller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.zaxxer.hikari.HikariDataSource;
import org.example.teller.Bank.Way;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.ui.ExtendedModelMap;
import org.springframework.ui.Model;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.NoSuchInstanceException;
import io.kay.RefusedException;
import io.kay.RequestConflictException;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.internal.engine.SystemTransactions;
import io.kay.transaction.Transactions;

/** The annotation and a lambda do the same, with and without Spring Boot's own transaction manager. */
@Slow
@ParameterizedClass(name = "{0}")
@EnumSource(Bank.Sql.class)
@Promise(page = "docs/transactions.md",
        value = "Transactional methods and lambdas of kay work as in Spring or are refused")
class TransactionalTests {

    private final Bank bank;
    private final boolean database;
    private final ConfigurableApplicationContext context;
    private final Teller teller;
    private final Bank.Injected injected;
    private final SystemTransactions transactions;
    private final Actors<Account> accounts;
    private final UUID number = UUID.randomUUID();
    private final Account ann;
    private final Account bob;

    TransactionalTests(Bank.Sql sql) {
        bank = Bank.with(sql);
        database = sql != Bank.Sql.NONE;
        context = bank.context();
        teller = bank.teller();
        injected = context.getBean(Bank.Injected.class);
        transactions = bank.transactions();
        accounts = bank.accounts();
        ann = accounts.of(number);
        bob = accounts.of(UUID.randomUUID());
    }

    private void refusedTransfer() {
        ann.book(5);
        bob.book(-5);
    }

    private void failedBooking() throws IOException {
        ann.book(1);
        throw new IOException();
    }

    private void book(String event) {
        context.publishEvent(new Teller.Booked(event));
        ann.book(1);
    }

    private void with(Propagation propagation, Runnable work) {
        var template = new TransactionTemplate(injected.kays());
        template.setPropagationBehavior(propagation.value());
        template.executeWithoutResult(_ -> work.run());
    }

    @Test
    void methodsLambdasAndTemplatesJoinEachOther() {
        List<Consumer<Runnable>> ways = List.of(teller::run, transactions::run, it -> with(Propagation.REQUIRED, it));
        ways.forEach(outer -> ways.forEach(inner -> {
            assertThatThrownBy(() -> outer.accept(() -> {
                inner.accept(() -> ann.book(100));
                bob.book(-100);
            })).isInstanceOf(RefusedException.class);
            assertThatThrownBy(() -> outer.accept(() -> assertThatThrownBy(() -> inner.accept(this::refusedTransfer))))
                    .hasMessageContaining("is rolled back");
            outer.accept(() -> inner.accept(() -> ann.book(1)));
        }));

        assertThat(ann.balance()).isEqualTo(9);
    }

    @Test
    void theRollbackRulesAreThoseOfSpring() {
        assertThatThrownBy(() -> teller.strict(this::failedBooking)).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> teller.run(() -> assertThatThrownBy(() -> teller.run(this::refusedTransfer))))
                .isInstanceOf(UnexpectedRollbackException.class);
        CompletableFuture<Object> failed =
                teller.intercepted(() -> CompletableFuture.failedFuture(new RefusedException("At " + ann.book(1))));
        long seen = teller.intercepted(() -> {
            TransactionAspectSupport.currentTransactionStatus().setRollbackOnly();
            return ann.book(7);
        });
        assertThat(failed).isCompletedExceptionally();
        assertThat(List.of(seen, ann.balance())).containsExactly(7L, 0L);

        assertThatThrownBy(() -> teller.lenient(this::failedBooking)).isInstanceOf(IOException.class);
        teller.run(() -> assertThatThrownBy(() -> teller.lenient(this::refusedTransfer)).hasMessage("Too little"));
        assertThat(ann.balance()).isEqualTo(6);
    }

    @Test
    void aReadOnlyOrLateMethodChangesNothing() {
        ann.book(1);

        assertThatThrownBy(() -> teller.read(() -> ann.book(1))).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> teller.late(() -> ann.book(1))).hasMessageContaining("its timeout");
        assertThat(teller.read(ann::balance)).isEqualTo(1);
    }

    @ParameterizedTest
    @EnumSource
    void eachPropagationWorksOrIsRefusedByName(Way way) {
        for (Propagation propagation : Propagation.values()) {
            String name = propagation.name();
            long before = ann.balance();
            assertThatThrownBy(() -> bank.run(way, () -> with(propagation, this::refusedTransfer)))
                    .hasMessageContaining(name.matches("REQUIRED|SUPPORTS|MANDATORY") ? "Too little" : name);
            assertThatThrownBy(() -> with(propagation, this::refusedTransfer))
                    .hasMessageContaining(propagation == Propagation.MANDATORY ? name : "Too little");
            assertThat(ann.balance() - before).as(name).isEqualTo(name.matches("SUPPORTS|NOT_SUPPORTED|NEVER") ? 5 : 0);
        }
    }

    @Test
    void aRepetitionPassesTheInnerInterceptorsAndForgetsTheFirstException() throws IOException {
        transactions.repeatEach(true);
        AtomicInteger runs = new AtomicInteger();

        teller.intercepted(() -> ann.book(1));
        teller.lenient(() -> bob.book(runs.getAndIncrement() == 0 ? -1 : 1));

        assertThat(bank.intercepted()).hasValue(2);
        assertThat(List.of(ann.balance(), bob.balance())).containsOnly(1L);
    }

    @Test
    void listenersHearOfTheEndOfTheOutermostLambda() {
        transactions.repeatEach(true);

        transactions.run(() -> {
            teller.run(() -> book("a"));
            teller.run(() -> teller.run(() -> book("b")));
            teller.heard().add("end");
        });

        assertThat(teller.heard()).containsExactly("end", "end", "committed a", "committed b");
        assertThat(TransactionSynchronizationManager.isActualTransactionActive()).isFalse();
    }

    @ParameterizedTest
    @EnumSource
    void aListenerTakesPartBeforeTheCommitAndHasItsOwnTransactionAfterwards(Way way) {
        assertThatThrownBy(() -> bank.run(way, () -> {
            book("vetoed");
            context.publishEvent((Teller.Work) this::refusedTransfer);
        })).hasMessage("Too little");
        bank.run(way, () -> {
            context.publishEvent((Runnable) () -> book("second"));
            ann.book(10);
        });

        assertThat(teller.heard()).containsExactly("undone vetoed", "committed second");
        assertThat(ann.balance()).isEqualTo(11);
    }

    @ParameterizedTest
    @EnumSource
    void rivalsLoseNoUpdateAndEachCommitIsHeardOnce(Way way) {
        try (ExecutorService threads = Executors.newFixedThreadPool(8)) {
            IntStream.range(0, 200).mapToObj(i -> CompletableFuture.runAsync(() -> bank.run(way, () -> {
                context.publishEvent(new Teller.Booked("x"));
                List<Account> pair = i % 2 == 0 ? List.of(ann, bob) : List.of(bob, ann);
                assertThat(pair.getFirst().book(1)).isEqualTo(pair.getLast().book(1));
            }), threads)).toList().forEach(CompletableFuture::join);
        }

        assertThat(ann.balance()).isEqualTo(200);
        assertThat(teller.heard()).filteredOn("committed x"::equals).hasSize(200);
    }

    @ParameterizedTest
    @EnumSource
    void aListenerHearsOnlyHowTheLastRunEnds(Way way) {
        transactions.repeatEach(true);
        List<Integer> ends = new ArrayList<>();
        AtomicInteger completions = new AtomicInteger();

        bank.run(way, () -> {
            book("stored");
            context.publishEvent(completions);
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCompletion(int status) { ends.add(status); }
            });
        });
        assertThatThrownBy(() -> bank.run(way, () -> {
            book("refused");
            refusedTransfer();
        })).hasMessage("Too little");
        assertThatThrownBy(() -> teller.late(() -> book("late"))).hasMessageContaining("its timeout");

        assertThat(teller.heard()).containsExactly("committed stored", "undone refused", "undone late");
        assertThat(completions).hasValue(1);
        assertThat(ends).containsExactly(TransactionSynchronization.STATUS_UNKNOWN,
                TransactionSynchronization.STATUS_COMMITTED);
    }

    @Test
    void eachKindOfLambdaHasListeners() {
        Transactions.of(context.getBean(ActorSystem.class)).run(() -> book("run"));
        transactions.request("book", number).run(() -> book("request"));
        var _ = transactions.read(() -> {
            context.publishEvent(new Teller.Booked("read"));
            return ann.balance();
        });

        assertThat(teller.heard()).containsExactly("committed run", "committed request", "committed read");
    }

    @ParameterizedTest
    @EnumSource
    void whatARunUsesUpFailsOnlyItsRepetition(Way way) {
        Consumer<Iterator<Long>> pay = amounts -> bank.run(way, () -> {
            context.publishEvent(new Teller.Booked("all"));
            amounts.forEachRemaining(ann::book);
        });

        pay.accept(List.of(1L, 2L).iterator());
        transactions.repeatEach(true);
        assertThatThrownBy(() -> pay.accept(List.of(4L).iterator()))
                .hasMessageContainingAll("cannot be repeated", "Iterator");

        assertThat(ann.balance()).isEqualTo(3);
        assertThat(teller.heard()).containsExactly("committed all", "undone all");
    }

    static final class Cart {

        final List<Cart> parts = new ArrayList<>();
        long cents;
        transient int hash;
    }

    record Upload(InputStream content) {}

    private <T> void assertNotRepeated(T argument, Consumer<T> use, String reason) {
        assertThatThrownBy(() -> teller.with(argument, given -> {
            ann.book(1);
            use.accept(given);
        })).hasMessageContainingAll("Teller.with", "its parameter argument", reason);
    }

    @Test
    void aMethodIsRepeatedOnlyWithTheArgumentsThatItWasGiven() {
        transactions.repeatEach(true);
        Cart cart = new Cart();
        cart.parts.addAll(List.of(cart, new Cart()));

        assertNotRepeated(new Upload(InputStream.nullInputStream()), _ -> {}, "InputStream");
        assertNotRepeated(Map.of("a", new StringReader("")), _ -> {}, "Reader");
        assertNotRepeated(Stream.of(1), _ -> {}, "Stream");
        assertNotRepeated(new ArrayDeque<>(List.of(1)), ArrayDeque::poll, "has changed");
        assertNotRepeated(new HashMap<>(Map.of(1, 2, 2, 1)), map -> map.replaceAll((key, _) -> key), "has changed");
        assertNotRepeated(ByteBuffer.allocate(2), ByteBuffer::get, "has changed");
        assertNotRepeated(new long[1], numbers -> numbers[0]++, "has changed");
        assertNotRepeated(new StringBuilder(), text -> text.append('a'), "has changed");
        assertNotRepeated(new AtomicInteger(), AtomicInteger::incrementAndGet, "has changed");
        assertNotRepeated(Optional.of(cart), _ -> cart.parts.getLast().cents++, "has changed");
        assertThat(ann.balance()).isZero();

        teller.with(List.of(cart, ann, accounts, teller, new ExtendedModelMap(), new byte[1]), given -> {
            cart.hash++;
            ((Model) given.get(4)).addAttribute("balance", ann.book(1));
        });
        assertThat(ann.balance()).isEqualTo(1);
    }

    @Test
    void aLambdaThatFillsOrEmptiesWhatItHasCapturedIsNotRepeated() {
        Queue<Long> amounts = new ArrayDeque<>(List.of(1L, 2L));
        List<Long> balances = new ArrayList<>();
        StringBuilder report = new StringBuilder();

        transactions.run(() -> ann.book(amounts.remove()));
        transactions.repeatEach(true);
        for (Runnable lambda : List.<Runnable>of(() -> ann.book(amounts.remove()), () -> balances.add(ann.book(1)),
                () -> report.append(ann.book(1)))) {
            assertThatThrownBy(() -> transactions.run(lambda)).hasMessageContainingAll("has changed", "return it");
        }

        assertThat(transactions.get(() -> List.of(ann.book(1)))).containsExactly(2L);
    }

    @ParameterizedTest
    @EnumSource
    void aCacheGetsOnlyWhatIsCommitted(Way way) {
        Bank.Balances cached = context.getBean(Bank.Balances.class);
        transactions.repeatEach(true);

        assertThatThrownBy(() -> bank.run(way, () -> {
            ann.book(1000);
            assertThat(cached.balanceOnce(number, ann)).isEqualTo(1000);
            cached.forget(number);
            assertThat(cached.balance(number, ann)).isEqualTo(1000);
            refusedTransfer();
        })).hasMessage("Too little");
        assertThat(cached.balance(number, ann)).isZero();

        bank.run(way, () -> assertThat(cached.book(number, ann, 7)).isEqualTo(cached.balance(number, bob)));
        assertThat(cached.balance(number, bob)).as("from the cache").isEqualTo(7);

        bank.run(way, () -> {
            cached.forget(number);
            fork(() -> cached.balance(number, bob));
        });
        assertThat(cached.balance(number, ann)).as("evicted again at the commit").isEqualTo(7);
    }

    /** {@code StructuredTaskScope} is a preview, which only reflection can use without a compiler option. */
    private static void fork(Runnable work) {
        try {
            Class<?> scopes = Class.forName("java.util.concurrent.StructuredTaskScope");
            try (var scope = (AutoCloseable) scopes.getMethod("open").invoke(null)) {
                scopes.getMethod("fork", Runnable.class).invoke(scope, work);
                scopes.getMethod("join").invoke(scope);
            }
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aForkTakesNoPartAndMayHaveItsOwnTransaction(Way way) {
        assertThatThrownBy(() -> bank.run(way, () -> {
            fork(() -> ann.book(10));
            fork(() -> bank.run(way, () -> book("fork")));
            refusedTransfer();
        })).hasMessage("Too little");

        assertThat(ann.balance()).isEqualTo(11);
        assertThat(teller.heard()).containsExactly("committed fork");
    }

    @Test
    void oneRequestTwiceInATransactionFailsIt() {
        teller.book(number, "twice", 1);
        transactions.run(() -> List.of("twice", "other").forEach(request -> teller.book(number, request, 1)));

        assertThatThrownBy(() -> transactions.run(() -> List.of("b", "b").forEach(id -> teller.book(number, id, 1))))
                .hasMessageContaining("the same request id twice for org.example.teller.Teller.book");
        assertThat(ann.balance()).isEqualTo(4);
    }

    @Test
    void aRepeatedRequestGetsTheFirstAnswerOrRefusal() {
        transactions.repeatEach(true);
        assertThatThrownBy(() -> teller.book(number, "early", -1)).hasMessage("Too little");

        assertThat(List.of(teller.book(number, "a", 5), teller.intercepted(() -> teller.book(number, "a", 5))))
                .containsOnly(new Teller.Slip(10, List.of("twice")));
        assertThatThrownBy(() -> teller.book(number, "early", -1)).hasMessage("Too little");
        assertThatThrownBy(() -> teller.book(number, "a", 6)).isInstanceOf(RequestConflictException.class);
        assertThat(ann.balance()).isEqualTo(10);
    }

    @Test
    void aNewParameterThatHasItsBackfillLeavesARequestTheSame() {
        assertThat(teller.book(number, "old", 5)).isEqualTo(teller.book(number, "old", 5, "EUR"));
        assertThat(teller.book(number, "new", 1, "EUR")).isEqualTo(teller.book(number, "new", 1));
        assertThatThrownBy(() -> teller.book(number, "old", 5, "USD")).isInstanceOf(RequestConflictException.class);
        assertThat(ann.balance()).isEqualTo(11);
    }

    @Test
    void anUnqualifiedMethodThatHidesItsCallsIsKaysOnlyWithoutADatabase() {
        assertThatThrownBy(() -> teller.unqualified(this::refusedTransfer))
                .hasMessageContaining(database ? "Teller.unqualified has another manager" : "Too little");

        assertThat(ann.balance()).isZero();
        assertThat(List.of(injected.usual().isPresent(), injected.template().isPresent())).containsOnly(database);
    }

    @Test
    void aTransactionOfADatabaseOnlyReadsActors() {
        assumeTrue(database);
        ActorSystem system = context.getBean(ActorSystem.class);
        ann.book(1);

        for (Runnable change : List.<Runnable>of(() -> ann.note("asked"), () -> ann.book(1),
                () -> accounts.run(number, account -> account.book(1)).join(),
                () -> accounts.send(number, account -> account.book(1)),
                () -> system.sendAfter(Duration.ZERO, accounts.key(number), accounts.message(it -> it.book(1))),
                () -> system.collect(accounts.all(), accounts.question(it -> it.book(1)), Collectors.counting())
                        .join(),
                () -> teller.run(() -> ann.book(1)), () -> transactions.run(() -> ann.book(1)),
                () -> transactions.run(() -> accounts.send(number, account -> account.book(1))),
                () -> teller.book(number, number.toString(), 1))) {
            assertThatThrownBy(() -> teller.unqualified(change)).isInstanceOf(IllegalStateException.class)
                    .hasMessageContainingAll("Teller.unqualified", "TransactionalSender", "NOT_SUPPORTED");
        }

        for (Supplier<Long> read : List.<Supplier<Long>>of(ann::balance, () -> teller.intercepted(ann::balance),
                () -> transactions.get(ann::balance))) {
            teller.unqualified(() -> {
                assertThat(read.get()).isEqualTo(1);
                assertThatThrownBy(read::get).hasMessageContainingAll("Teller.unqualified", "second time");
            });
        }
        teller.unqualified(() -> assertThatThrownBy(() -> ann.book(-2)).isInstanceOf(RefusedException.class));
        teller.unqualified(() -> assertThatThrownBy(accounts.existing(UUID.randomUUID())::balance)
                .isInstanceOf(NoSuchInstanceException.class));
    }

    @Test
    void aTransactionOfADatabaseChangesActorsAfterItsCommitOrWhileItIsSuspended() {
        assumeTrue(database);

        teller.unqualified(() -> {
            teller.outside(() -> ann.book(1));
            with(Propagation.REQUIRES_NEW, () -> ann.book(2));
            context.publishEvent((Runnable) () -> ann.book(4));
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCommit() { ann.book(8); }
            });
        });

        assertThat(ann.balance()).isEqualTo(15);
    }

    @ParameterizedTest
    @EnumSource
    void sqlThatWritesIsRefusedUnlessItHasItsOwnTransaction(Way way) {
        assumeTrue(database);
        HikariDataSource pool = context.getBean(HikariDataSource.class);
        JdbcTemplate sql = new JdbcTemplate(pool);
        sql.execute("drop table if exists slip; create table slip (id int)");
        Supplier<List<Integer>> slips = () -> sql.queryForList("select id from slip order by id", Integer.class);
        Runnable insert = () -> sql.update("insert into slip values (?)", 9);

        for (Runnable write : List.<Runnable>of(insert, () -> sql.execute("delete from slip"),
                () -> sql.batchUpdate("update slip set id = 9"), () -> teller.unqualified(insert),
                () -> sql.queryForList("select id from final table (insert into slip values (9))"),
                () -> injected.template().orElseThrow().executeWithoutResult(_ -> insert.run()),
                () -> context.publishEvent((Teller.Work) insert::run))) {
            assertThatThrownBy(() -> bank.run(way, () -> {
                ann.book(1);
                write.run();
            })).hasMessageContainingAll(way.origin, "REQUIRES_NEW", "TransactionalSender");
        }
        assertThatThrownBy(() -> teller.unqualified(() -> {
            context.publishEvent(new Teller.Booked("sql"));
            sql.update("insert into slip values (1)");
            bank.run(way, () -> {
                assertThat(slips.get()).containsExactly(1);
                insert.run();
            });
        })).hasMessageContaining("may write");
        bank.run(way, () -> {
            teller.byItself(() -> sql.update("insert into slip values (2)"));
            teller.outside(() -> sql.update("insert into slip values (3)"));
            teller.unqualified(() -> assertThat(slips.get()).containsExactly(2, 3));
            assertThat(pool.getHikariPoolMXBean().getActiveConnections()).isZero();
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCommit() { sql.update("insert into slip values (4)"); }
            });
        });

        assertThat(ann.balance()).isZero();
        assertThat(teller.heard()).containsExactly("undone sql");
        assertThat(slips.get()).containsExactly(2, 3, 4);
        assertThat(pool.getHikariPoolMXBean().getActiveConnections()).isZero();
        assertThat(TransactionSynchronizationManager.getResourceMap()).isEmpty();
    }

    @Test
    void anInnerUnqualifiedMethodThatThrowsUndoesTheWholeTransaction() {
        assertThatThrownBy(() -> teller.run(() -> assertThatThrownBy(() -> teller.unqualified(this::refusedTransfer))))
                .isInstanceOf(UnexpectedRollbackException.class);

        assertThat(ann.balance()).isZero();
    }
}
