package org.example.teller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import com.zaxxer.hikari.HikariDataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.support.NameMatchMethodPointcutAdvisor;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.RefusedException;
import io.kay.RequestConflictException;
import io.kay.engine.SystemTransactions;
import io.kay.fixtures.FromTier;
import io.kay.fixtures.Tier;
import io.kay.spring.boot.autoconfigure.KayAutoConfiguration;
import io.kay.spring.boot.transaction.KayTransactionAutoConfiguration;
import io.kay.transaction.Transactions;

/** {@code @Transactional("kay")} does the same with and without Spring Boot's own transaction manager. */
@FromTier(Tier.CI)
@ParameterizedClass(name = "with a DataSource: {0}")
@ValueSource(booleans = {false, true})
@ExtendWith(OutputCaptureExtension.class)
class TransactionalTests {

    private static final AtomicInteger INTERCEPTED = new AtomicInteger();
    private static ConfigurableApplicationContext context;

    @Configuration(proxyBeanMethods = false)
    @AutoConfigurationPackage
    @ImportAutoConfiguration({KayAutoConfiguration.class, KayTransactionAutoConfiguration.class,
            DataSourceTransactionManagerAutoConfiguration.class, TransactionAutoConfiguration.class})
    @Import({Teller.class, Injected.class})
    static class Application {}

    @ImportAutoConfiguration(DataSourceAutoConfiguration.class)
    static class Database {}

    record Injected(@Qualifier("kay") PlatformTransactionManager kays, Optional<PlatformTransactionManager> usual,
            Optional<TransactionTemplate> template) {}

    @Parameter private boolean database;
    private final Teller teller = context.getBean(Teller.class);
    private final Injected injected = context.getBean(Injected.class);
    private final SystemTransactions transactions = (SystemTransactions) context.getBean(Transactions.class);
    private final Actors<Account> accounts = context.getBean(ActorSystem.class).actors(Account.class);
    private final UUID number = UUID.randomUUID();
    private final Account ann = accounts.of(number);
    private final Account bob = accounts.of(UUID.randomUUID());

    @BeforeParameterizedClassInvocation
    static void start(boolean database) {
        context = new SpringApplicationBuilder(Application.class, database ? Database.class : Application.class)
                .web(WebApplicationType.NONE)
                .run("--kay.failures.policy=undo", "--kay.ask.timeout=2m");
        var inner = new NameMatchMethodPointcutAdvisor((MethodInterceptor) invocation -> {
            INTERCEPTED.incrementAndGet();
            return invocation.proceed();
        });
        inner.setMappedName("intercepted");
        ((Advised) context.getBean(Teller.class)).addAdvisor(inner);
    }

    @AfterParameterizedClassInvocation
    static void stop() { context.close(); }

    @BeforeEach
    void reset() {
        transactions.repeatEach(false);
        teller.heard().clear();
        INTERCEPTED.set(0);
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

    @Test
    void eachPropagationWorksOrIsRefusedByName() {
        for (Propagation propagation : Propagation.values()) {
            String name = propagation.name();
            long before = ann.balance();
            assertThatThrownBy(() -> teller.run(() -> with(propagation, this::refusedTransfer)))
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

        assertThat(INTERCEPTED).hasValue(2);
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

        assertThat(teller.heard()).containsExactly("end", "undone a", "undone b", "end", "committed a", "committed b");
        assertThat(TransactionSynchronizationManager.isActualTransactionActive()).isFalse();
    }

    @Test
    void aListenerTakesPartBeforeTheCommitAndHasItsOwnTransactionAfterwards() {
        assertThatThrownBy(() -> teller.run(() -> {
            book("vetoed");
            context.publishEvent((Teller.Work) this::refusedTransfer);
        })).hasMessage("Too little");
        teller.run(() -> {
            context.publishEvent((Runnable) () -> book("second"));
            ann.book(10);
        });

        assertThat(teller.heard()).containsExactly("undone vetoed", "committed second");
        assertThat(ann.balance()).isEqualTo(11);
    }

    @Test
    void rivalsLoseNoUpdateAndEachCommitIsHeardOnce() {
        try (ExecutorService threads = Executors.newFixedThreadPool(8)) {
            IntStream.range(0, 200).mapToObj(i -> CompletableFuture.runAsync(() -> teller.run(() -> {
                context.publishEvent(new Teller.Booked("x"));
                List<Account> pair = i % 2 == 0 ? List.of(ann, bob) : List.of(bob, ann);
                assertThat(pair.getFirst().book(1)).isEqualTo(pair.getLast().book(1));
            }), threads)).toList().forEach(CompletableFuture::join);
        }

        assertThat(ann.balance()).isEqualTo(200);
        assertThat(teller.heard()).filteredOn("committed x"::equals).hasSize(200);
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
    void anUnqualifiedAnnotationIsNeverKaysAndSaysSo(CapturedOutput log) {
        assertThatThrownBy(() -> teller.unqualified(this::refusedTransfer)).hasMessage("Too little");

        assertThat(ann.balance()).isEqualTo(5);
        assertThat(log).contains(database ? "Account.book is not part of the transaction of org.example.teller.Teller"
                : "Teller.unqualified does not cover actors");
        assertThat(List.of(injected.usual().isPresent(), injected.template().isPresent())).containsOnly(database);
    }

    @Test
    void onlyAChangeUnderAnotherManagerIsWarnedOfOnceForEachPlace(CapturedOutput log) {
        for (int i = 0; i < 2; i++) {
            teller.run(() -> ann.book(1));
            teller.unqualified(() -> {
                ann.balance();
                var _ = accounts.message(account -> account.book(1));
                context.publishEvent((Runnable) () -> ann.book(1));
                ann.note("asked");
                accounts.send(number, account -> account.note("sent"));
                teller.run(() -> ann.note("in kay's transaction"));
            });
        }

        assertThat(log.getAll().lines().filter(line -> line.contains("is not part of"))).hasSize(database ? 3 : 0)
                .allMatch(line -> line.contains("Account.note"));
    }

    @Test
    void sqlKeepsItsOwnTransactionsAndGivesItsConnectionsBack() {
        assumeTrue(database);
        HikariDataSource pool = context.getBean(HikariDataSource.class);
        JdbcTemplate sql = new JdbcTemplate(pool);
        sql.execute("create table slip (id int)");

        assertThatThrownBy(() -> teller.unqualified(() -> {
            context.publishEvent(new Teller.Booked("sql"));
            teller.run(() -> book("kay"));
            sql.update("insert into slip values (1)");
            throw new RefusedException("No");
        })).hasMessage("No");
        teller.run(() -> {
            sql.update("insert into slip values (2)");
            teller.unqualified(() -> teller.run(() -> sql.update("insert into slip values (3)")));
        });

        assertThat(teller.heard()).containsExactly("committed kay", "undone sql");
        assertThat(sql.queryForList("select id from slip", Integer.class)).containsExactly(2, 3);
        assertThat(pool.getHikariPoolMXBean().getActiveConnections()).isZero();
        assertThat(TransactionSynchronizationManager.getResourceMap()).isEmpty();
    }
}
