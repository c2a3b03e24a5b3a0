package com.example.intake;

import static com.example.intake.Ledgers.awaitNumbers;
import static com.example.intake.Ledgers.read;
import static com.example.intake.Ledgers.upTo;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;

import com.example.intake.Ledger.Add;
import com.example.intake.Ledger.Label;
import com.example.intake.Ledger.Note;
import com.example.intake.Ledger.Open;
import org.junit.jupiter.api.Test;
import org.mockito.Mockito;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

import io.kay.ActorSystem;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.LimitExceededException;
import io.kay.MessageTooLargeException;
import io.kay.events.TransactionalSender;
import io.kay.events.intake.IntakeOperations;
import io.kay.fixtures.Slow;
import io.kay.inspect.Inspector;

/** The contract on H2, and what does not depend on the database. */
@Slow
class H2SenderTests extends SenderContract {

    @Override
    void connect() {
        pool.setJdbcUrl("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
    }

    @Test
    void whatCouldNotBeSentLaterIsRefusedAtTheCallAndTheTransactionGoesOn() {
        application().withPropertyValues("kay.max-message-size=100KB").run(context -> {
            TransactionalSender sender = sender(context);
            Open open = new Open("a");
            transaction.executeWithoutResult(_ -> {
                assertThatThrownBy(() -> sender.send(open, null)).hasMessageContaining("message is null");
                assertThatThrownBy(() -> sender.send(open, new Note(1, null))).hasMessageContaining("text is null");
                assertThatThrownBy(() -> sender.send(new Open(null), new Add(1))).hasMessageContaining("name is null");
                assertThatThrownBy(() -> sender.send(open, new Label("too long"))).hasMessageContaining("@MaxLength");
                assertThatThrownBy(() -> sender.send(open, new Label("far too long")))
                        .hasMessageContaining("at most 9 are allowed");
                assertThatThrownBy(() -> sender.send(open, new Note(1, "x".repeat(70_000))))
                        .isInstanceOf(LimitExceededException.class);
                assertThatThrownBy(() -> sender.send(open, new Note(1, "€".repeat(60_000))))
                        .isInstanceOf(MessageTooLargeException.class);
                assertThatThrownBy(() -> sender.send(new KeyAddress<>(Ledger.class, 7), new Add(1)))
                        .hasMessageContaining("key of Ledger is of type String");
                assertThatThrownBy(() -> sender.send(new KeyAddress<>(Ledger.class, "x".repeat(21)), new Add(1)))
                        .isInstanceOf(LimitExceededException.class);
                assertThatThrownBy(() -> sender.send(Id.<Ledger>none(), new Add(1)))
                        .hasMessageContaining("one instance");
                assertThatThrownBy(() -> sender.send(context.getBean(ActorSystem.class).all(Ledger.class), new Add(1)))
                        .hasMessageContaining("one instance");
                sender.send(open, new Add(1));
            });
            awaitEmptyTable();
            assertThat(read(context, "a").numbers()).isEqualTo(upTo(1));
        });
    }

    @Test
    void aKeyMayBeARecordAndABirthBringsItsValues() {
        application().run(context -> {
            KeyAddress<Shelf> shelf = new KeyAddress<>(Shelf.class, new Shelf.Place("north hall", 3));
            transaction.executeWithoutResult(_ -> {
                sender(context).send(new Shelf.Build((Shelf.Place) shelf.key(), 10), new Shelf.Put());
                sender(context).send(shelf, new Shelf.Put());
            });
            awaitEmptyTable();
            assertThat(context.getBean(ActorSystem.class).ask(shelf, new Shelf.Count()).join()).isEqualTo(12);
        });
    }

    @Test
    void aSendFromAListenerForTheEndOfTheTransactionIsRefused() {
        application().run(context -> {
            AtomicInteger refused = new AtomicInteger();
            transaction.executeWithoutResult(
                    _ -> TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                        @Override
                        public void afterCompletion(int status) {
                            assertThatIllegalStateException()
                                    .isThrownBy(() -> sender(context).send(new Open("a"), new Add(1)));
                            refused.incrementAndGet();
                        }
                    }));
            assertThat(refused).hasValue(1);
            assertThat(rows()).isZero();
        });
    }

    /** Counts the connections that kay takes. */
    private DataSource counting(AtomicInteger connections) {
        return new DelegatingDataSource(database) {
            @Override
            public Connection getConnection() throws SQLException {
                connections.incrementAndGet();
                return super.getConnection();
            }
        };
    }

    @Test
    void anIdleSystemLooksAtTheTableAndHandlesNothing() {
        AtomicInteger connections = new AtomicInteger();
        Ledgers.in(directory)
                .withBean(DataSource.class, () -> counting(connections))
                .withBean(Service.class)
                .run(context -> {
                    await().until(() -> connections.get() >= 4);
                    assertThat(context.getBean(Inspector.class).system().types())
                            .allSatisfy(type -> assertThat(type.counters().handled()).isZero());
                });
    }

    @Test
    void anApplicationThatDoesNotInjectTheSenderGetsNoConnectionAndNeedsNoLibrary() {
        AtomicInteger connections = new AtomicInteger();
        Ledgers.in(directory).withBean(DataSource.class, () -> counting(connections)).run(context -> {
            assertThat(context.getBean(IntakeOperations.class).backlogs()).isEmpty();
            assertThat(connections).hasValue(0);
        });
        Ledgers.in(directory)
                .withClassLoader(new FilteredClassLoader("org.springframework.jdbc", "org.springframework.transaction",
                        "org.springframework.kafka", "org.apache.kafka"))
                .run(context -> assertThat(context).hasNotFailed().doesNotHaveBean(TransactionalSender.class));
    }

    @Test
    void withLazyBeansTheTableShowsThatThereIsASender() {
        application().run(context -> assertThat(context).hasNotFailed());
        insert("/kay", 1, "a", Add.class.getName(), "{\"number\":1}");
        application().withPropertyValues("spring.main.lazy-initialization=true")
                .withInitializer(context -> context
                        .addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor()))
                .run(context -> awaitNumbers(context, "a", upTo(1)));
    }

    @Test
    void aSenderWithoutCommitsOrWithoutADatabaseRefusesTheStart() {
        application().withPropertyValues("kay.commits.enabled=false")
                .run(context -> assertThat(context).getFailure()
                        .rootCause()
                        .hasMessageContaining("TransactionalSender needs commits"));
        Ledgers.in(directory)
                .withBean(Service.class)
                .run(context -> assertThat(context).getFailure()
                        .rootCause()
                        .hasMessageContaining("needs one DataSource"));
    }

    @Test
    void whileTheInboxesAreFullRowsStayInTheTableAndTheSystemStillStops() {
        var application = application().withPropertyValues("kay.inbox.limit=64KB", "kay.failures.policy=panic",
                "kay.panic.scope=type",
                "kay.commits.sync=interval");
        application.run(context -> {
            ActorSystem system = context.getBean(ActorSystem.class);
            system.send(new Open("a"), new Ledger.Spoil());
            await().until(system::isPanicked);
            transaction.executeWithoutResult(_ -> upTo(12)
                    .forEach(number -> sender(context).send(new Open("a"), new Note(number, "x".repeat(60_000)))));

            // A batch ends with its fifth row, and the pull that has deleted these has read no others.
            await().until(() -> rows() < 12);
            long handled = handledByIntake(context.getBean(Inspector.class));
            await().until(() -> handledByIntake(context.getBean(Inspector.class)) >= handled + 3);
            assertThat(rows()).isEqualTo(7);
        });
        application.run(context -> {
            context.getBean(ActorSystem.class).resume().join();
            awaitNumbers(context, "a", upTo(12));
        });
    }

    private static long handledByIntake(Inspector inspector) {
        return inspector.system()
                .types()
                .stream()
                .filter(type -> type.name().equals("KayIntake"))
                .mapToLong(type -> type.counters().handled())
                .sum();
    }

    @Test
    void anotherKindOfDatabaseRefusesTheStart() throws SQLException {
        DataSource mysql = Mockito.mock(DataSource.class, Mockito.RETURNS_DEEP_STUBS);
        Mockito.when(mysql.getConnection().getMetaData().getDatabaseProductName()).thenReturn("MySQL");
        Ledgers.in(directory)
                .withBean(DataSource.class, () -> mysql)
                .withBean(Service.class)
                .run(context -> assertThat(context).getFailure()
                        .rootCause()
                        .hasMessageContaining("DataSource is MySQL"));
    }
}
