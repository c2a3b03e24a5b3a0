package org.example.managers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.example.managers.EachManagerTests.BOOT;
import static org.example.managers.EachManagerTests.DATABASE;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import javax.sql.DataSource;

import jakarta.jms.ConnectionFactory;
import org.junit.jupiter.api.Test;
import org.springframework.batch.infrastructure.support.transaction.ResourcelessTransactionManager;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.jms.connection.JmsTransactionManager;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.jms.listener.SessionAwareMessageListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.transaction.KafkaTransactionManager;
import org.springframework.r2dbc.connection.R2dbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Mono;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.RefusedException;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.query.Query;
import io.kay.spring.boot.transaction.KayTransactionAutoConfiguration;
import io.kay.transaction.Transactions;

/** Code that uses actors and another store, or runs in a transaction that somebody else has begun. */
@Slow
@Promise(page = "docs/reference/transactions.md#a-plain-transactional",
        value = "A method that needs two transactions refuses the start, and all others work")
class MixedMethodTests {

    /** The check of the start needs no system, and makes no bean. */
    private static final ApplicationContextRunner CHECK = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(KayTransactionAutoConfiguration.class));

    abstract static class Service {

        @Autowired(required = false) Actors<Purse> purses;
        @Autowired(required = false) JdbcTemplate sql;
        @Autowired(required = false) KafkaTemplate<String, String> kafka;

        void log() { sql.update("insert into log values (1)"); }
    }

    static class Changes extends Service {

        @Transactional
        public void run() {
            log();
            List.of("ann").forEach(name -> purses.of(name).book(1));
        }
    }

    static class ChangesAList extends Service {

        @jakarta.transaction.Transactional
        public void run() {
            log();
            purses.of("ann").note("text");
        }
    }

    static class Sends extends Service {

        @Transactional
        public void run() {
            log();
            purses.send("ann", purse -> purse.book(1));
        }
    }

    static class ReadsTwice extends Service {

        @Transactional
        public void run() { sql.update("insert into log values (?)", purses.of("a").cents() + purses.of("b").cents()); }
    }

    static class NamesAnother extends Service {

        @Transactional("transactionManager")
        public void run() { purses.of("ann").book(1); }
    }

    static class Produces extends Service {

        @Transactional
        public void run() {
            purses.of("ann").book(1);
            var _ = kafka.send("payments", "ann");
        }
    }

    static class Reactive extends Service {

        @Transactional
        public Mono<Long> run() { return Mono.fromCallable(() -> purses.of("ann").cents()); }
    }

    private static void assertRefused(ApplicationContextRunner runner, Class<?> bean, String text) {
        runner.withBean(bean)
                .run(context -> assertThat(context).getFailure()
                        .hasMessageContainingAll(bean.getName() + ".run", text, "@Transactional(\"kay\")"));
    }

    @Test
    void whatMustFailRefusesTheStartAlsoOfATestSliceWithoutTheManager() {
        var jdbc = CHECK.withBean(JdbcTransactionManager.class,
                () -> new JdbcTransactionManager(Brokers.idle(DataSource.class)));
        Map.of(Changes.class, "by Purse.book, but it also writes by JdbcTemplate.update", ChangesAList.class,
                "Purse.note", Sends.class, "Actors.send", ReadsTwice.class, "more than once", NamesAnother.class,
                "names the manager transactionManager")
                .forEach((bean, text) -> List.of(jdbc, CHECK).forEach(runner -> assertRefused(runner, bean, text)));

        assertRefused(CHECK.withBean(KafkaTransactionManager.class, Brokers::kafka), Produces.class,
                "KafkaTemplate.send");
        assertRefused(CHECK.withPropertyValues("spring.kafka.producer.transaction-id-prefix=shop-"), Produces.class,
                "KafkaTemplate.send");
        jdbc.withBean(Produces.class)
                .run(context -> assertThat(context).as("Kafka has no transactions").hasNotFailed());
        assertRefused(CHECK.withBean(R2dbcTransactionManager.class,
                () -> new R2dbcTransactionManager(Brokers.idle(io.r2dbc.spi.ConnectionFactory.class))), Reactive.class,
                "returns a Mono");
    }

    static class Books extends Service {

        @Autowired Payments payments;
        @Autowired Transactions transactions;

        @Bean
        static JdbcTemplate sql(DataSource source) { return new JdbcTemplate(source); }

        @Transactional
        public void readsOnceAndWrites(boolean cents) {
            long value = cents ? purses.of("ann").cents() : purses.of("ann").notes().size();
            sql.update("insert into log values (?)", value);
        }

        @Transactional
        public void sumsAndWrites() { sql.update("insert into log values (?)", payments.total(List.of("ann", "bob"))); }

        @Transactional
        public void sumsInALambdaAndWrites() {
            sql.update("insert into log values (?)",
                    transactions.read(() -> purses.of("ann").cents() + purses.of("bob").cents()));
        }

        @Transactional
        public void writesAndChangesOutside() {
            log();
            payments.outside(() -> purses.of("ann").book(1));
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCommit() { purses.of("ann").book(2); }
            });
        }

        @Transactional
        public long asks() { return purses.ask("ann", Purse::cents).join(); }

        @Transactional(readOnly = true, isolation = Isolation.SERIALIZABLE)
        public List<Long> reports() {
            return List.of(purses.of("ann").cents() + purses.of("bob").cents(),
                    sql.queryForObject("select count(*) from log", Long.class),
                    sql.execute((java.sql.Connection connection) -> (long) connection.getTransactionIsolation()));
        }

        @Transactional
        public void readsSqlAndPays(long cents) {
            payments.pay("ann", "bob", cents * sql.queryForObject("select 1", Long.class));
        }

        @jakarta.transaction.Transactional
        public void paysWithJakarta(long cents) {
            purses.of("bob").book(cents);
            purses.of("ann").book(-cents);
        }

        @Transactional(propagation = Propagation.MANDATORY)
        public long mandatory() { return purses.of("ann").cents(); }
    }

    private static Actors<Purse> purses(ApplicationContext context) {
        return context.getBean(ActorSystem.class).actors(Purse.class);
    }

    private static <T> T within(PlatformTransactionManager manager, Supplier<T> work) {
        return new TransactionTemplate(manager).execute(_ -> work.get());
    }

    @Test
    void besideADatabaseEachMethodGetsTheTransactionsThatItNeeds() {
        DATABASE.withBean(Payments.class).withUserConfiguration(Books.class).run(context -> {
            Books books = context.getBean(Books.class);
            Payments payments = context.getBean(Payments.class);
            JdbcTemplate sql = context.getBean(JdbcTemplate.class);
            Actors<Purse> purses = purses(context);
            sql.execute("create table log (cents bigint)");
            payments.pay("ann", "bob", 0);

            books.readsOnceAndWrites(true);
            books.sumsAndWrites();
            books.sumsInALambdaAndWrites();
            assertThat(books.reports()).containsExactly(200L, 3L, (long) Isolation.SERIALIZABLE.value());
            assertThatThrownBy(() -> books.readsSqlAndPays(500)).isInstanceOf(RefusedException.class);
            assertThatThrownBy(() -> books.paysWithJakarta(500)).isInstanceOf(RefusedException.class);
            books.writesAndChangesOutside();
            assertThat(List.of(books.asks(), payments.any(books::mandatory),
                    context.getBean(Transactions.class).get(books::mandatory))).containsOnly(103L);
            assertThatThrownBy(books::mandatory).hasMessageContaining("mandatory");

            assertThatThrownBy(() -> payments.any(() -> {
                sql.update("insert into log values (9)");
                payments.pay("ann", "bob", 1);
                return true;
            })).hasMessageContaining("Payments.any has another manager");
            assertThatThrownBy(() -> payments.any(() -> List.of("ann", "bob")
                    .stream()
                    .map(name -> Query.from(purses).withKeys(List.of(name)).ids().join())
                    .toList())).hasMessageContaining("second time");
            assertThat(sql.queryForList("select cents from log", Long.class)).containsExactly(100L, 200L, 200L, 1L);
            assertThat(purses.of("bob").cents()).isEqualTo(100);
        });
    }

    @Test
    void aTemplateOfAnyManagerWithAResourceMayReadOnce() {
        DATABASE.withBean(JmsTransactionManager.class, Brokers::jms)
                .withBean(KafkaTransactionManager.class, Brokers::kafka)
                .run(context -> {
                    DataSource source = context.getBean(DataSource.class);
                    var jdbc = new JdbcTransactionManager(source);
                    var batch = new ResourcelessTransactionManager();
                    Purse ann = purses(context).of("ann");
                    Supplier<Long> change = () -> {
                        ann.book(1);
                        return ann.cents();
                    };

                    assertThat(within(batch, () -> new JdbcTemplate(source).queryForObject("select 1", Long.class)
                            + change.get())).isEqualTo(102);
                    for (var manager : List.of(jdbc, context.getBean(JmsTransactionManager.class),
                            context.getBean(KafkaTransactionManager.class))) {
                        assertThatThrownBy(() -> within(manager, change))
                                .hasMessageContaining("could not take that back");
                        assertThatThrownBy(() -> within(batch, () -> within(manager, change)))
                                .hasMessageContaining("could not take that back");
                        assertThatThrownBy(() -> within(manager, () -> ann.cents() + ann.cents()))
                                .hasMessageContainingAll("a TransactionTemplate", "second time");
                        assertThat(within(manager, ann::cents)).isEqualTo(101);
                    }

                    // So Spring begins the transaction of a test.
                    var test = jdbc.getTransaction(null);
                    try {
                        assertThat(ann.cents() + ann.cents()).isEqualTo(202);
                    } finally {
                        jdbc.rollback(test);
                    }
                    assertThat(change.get()).isEqualTo(102);
                });
    }

    @Test
    void aListenerInItsContainersTransactionChangesActorsButNoAnnotationKeepsHalf() {
        BOOT.withBean(JmsTransactionManager.class, Brokers::jms).withBean(Payments.class).run(context -> {
            Payments payments = context.getBean(Payments.class);
            Actors<Purse> purses = purses(context);
            JmsTransactionManager manager = context.getBean(JmsTransactionManager.class);
            ConnectionFactory broker = manager.getConnectionFactory();

            inListener(manager, () -> {
                assertThat(TransactionSynchronizationManager.hasResource(broker)).isTrue();
                purses.of("ann").book(1);
                payments.pay("ann", "bob", 10);
                assertThatThrownBy(() -> payments.pay("ann", "bob", 500)).isInstanceOf(RefusedException.class);
                assertThatThrownBy(() -> payments.any(() -> {
                    purses.of("bob").book(500);
                    return true;
                })).hasMessageContaining("Payments.any has another manager");
            });

            assertThat(List.of(purses.of("ann").cents(), purses.of("bob").cents())).containsExactly(91L, 110L);
        });
    }

    /** The broker always has a message, so only the first delivery counts. */
    private static void inListener(JmsTransactionManager manager, Runnable listener) {
        var heard = new CompletableFuture<Void>();
        var container = new DefaultMessageListenerContainer();
        container.setConnectionFactory(manager.getConnectionFactory());
        container.setTransactionManager(manager);
        container.setDestinationName("payments");
        container.setMessageListener((SessionAwareMessageListener<jakarta.jms.Message>) (_, _) -> {
            if (!heard.isDone()) {
                var _ = CompletableFuture.runAsync(listener, Runnable::run)
                        .handle((_, failure) -> failure == null ? heard.complete(null)
                                : heard.completeExceptionally(failure));
            }
        });
        container.afterPropertiesSet();
        container.start();
        try {
            heard.join();
        } finally {
            container.shutdown();
        }
    }
}
