package com.example.listeners;

import static com.example.listeners.Shop.upTo;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import javax.sql.DataSource;

import com.example.listeners.Till.Sold;
import com.zaxxer.hikari.HikariDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.FileSystemUtils;

import io.kay.events.KayListener;
import io.kay.events.lane.BacklogLimit;
import io.kay.events.lane.Batch;
import io.kay.events.lane.Delivery;
import io.kay.events.lane.Position;
import io.kay.events.lane.Verdict;
import io.kay.events.listener.Listeners;
import io.kay.events.listener.PlantedFaults;
import io.kay.events.runtime.EventsRuntime;
import io.kay.events.runtime.Operated.Failure;
import io.kay.events.runtime.Operated.Repair;
import io.kay.events.stored.StoredEvent;
import io.kay.fixtures.FaultyClasses;
import io.kay.fixtures.Slow;

/** What a transactional listener promises in any database. Most tests play the lane, and so choose what it offers. */
abstract class PositionContract {

    interface Step {
        void at(Sold sold) throws Exception;
    }

    static class Revenue {

        private final JdbcTemplate jdbc;
        volatile Step afterWrite = _ -> {};

        Revenue(JdbcTemplate jdbc) {
            this.jdbc = jdbc;
        }

        @KayListener("revenue")
        @Transactional(noRollbackFor = Exception.class)
        void on(Sold sold) throws Exception {
            jdbc.update("insert into sale (till, version) values (?, ?)", sold.till(), sold.version());
            afterWrite.at(sold);
        }
    }

    @EnableTransactionManagement
    static class Transactions {}

    @TempDir Path directory;

    final HikariDataSource pool = new HikariDataSource();
    private final AtomicInteger commits = new AtomicInteger();
    private final AtomicBoolean losesAnAnswer = new AtomicBoolean();
    private final DataSource dataSource = new DelegatingDataSource(pool) {

        @Override
        public Connection getConnection() throws SQLException {
            return watched(super.getConnection());
        }
    };
    final JdbcTemplate jdbc = new JdbcTemplate(dataSource);
    final Revenue revenue = new Revenue(jdbc);

    /** Points the pool at an empty database. */
    abstract void connect();

    abstract boolean someoneWaitsForALock();

    private Connection watched(Connection connection) {
        return (Connection) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Connection.class},
                (_, method, arguments) -> {
                    try {
                        Object result = method.invoke(connection, arguments);
                        if (method.getName().equals("commit")) {
                            commits.incrementAndGet();
                            if (losesAnAnswer.getAndSet(false)) {
                                throw new SQLException("Committed, but the answer is lost");
                            }
                        }
                        return result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    @BeforeEach
    void createTable() {
        pool.setMinimumIdle(0);
        connect();
        jdbc.execute("create table sale (n bigint generated always as identity, till varchar(20), version integer)");
    }

    @AfterEach
    void closePool() {
        pool.close();
    }

    ApplicationContextRunner shop(String state) {
        return Shop.in(directory.resolve(state))
                .withUserConfiguration(Transactions.class)
                .withBean(JdbcTransactionManager.class, () -> new JdbcTransactionManager(dataSource))
                .withBean(Revenue.class, () -> revenue);
    }

    interface Scenario {
        void play(Delivery delivery) throws Exception;
    }

    void play(Scenario scenario) {
        shop("kay").run(context -> scenario.play(context.getBean(Delivery.class)));
    }

    List<Integer> versions() {
        return jdbc.queryForList("select version from sale where till = 'a' order by n", Integer.class);
    }

    /** Events of different histories have the same numbers, as they do after a restore. */
    private static Position position(int history, int number) {
        return number == 0 ? Position.START : new Position(number, new UUID(history, number));
    }

    private static Batch batch(int history, int first, int last, boolean recorded, Optional<Position> accepted) {
        List<StoredEvent> events = IntStream.rangeClosed(first, last)
                .mapToObj(version -> new StoredEvent(position(history, version).event(), Instant.EPOCH,
                        Sold.class.getName(),
                        "", "{\"till\":\"a\",\"version\":" + version + "}"))
                .toList();
        return new Batch("revenue", 0, position(history, first - 1), events, 0, recorded, accepted, false, false);
    }

    static Batch batch(int first, int last) {
        return batch(1, first, last, first > 1, Optional.empty());
    }

    /** Offers a batch as a lane does, since a delivery on a busy machine may return before its end. */
    static Verdict deliver(Delivery delivery, Batch batch) {
        Verdict verdict = delivery.deliver(batch);
        int done = verdict.done();
        if (!verdict.failure().isEmpty() || done == batch.events().size()) {
            return verdict;
        }
        Verdict rest = deliver(delivery, new Batch(batch.listener(), batch.lane(), batch.position(done),
                batch.events().subList(done, batch.events().size()), 0, true, Optional.empty(), false, false));
        return new Verdict(done + rest.done(), rest.recorded(), rest.failure(), rest.place(), rest.found());
    }

    static CompletableFuture<Verdict> inBackground(Delivery delivery, Batch batch) {
        return CompletableFuture.supplyAsync(() -> deliver(delivery, batch), Thread::startVirtualThread);
    }

    /** Begins a delivery, which stands still within its transaction until the latch opens. */
    CompletableFuture<Verdict> freeze(Delivery delivery, Batch batch, CountDownLatch thaw) {
        AtomicBoolean frozen = new AtomicBoolean();
        revenue.afterWrite = _ -> {
            if (!frozen.getAndSet(true)) {
                thaw.await();
            }
        };
        while (true) {
            CompletableFuture<Verdict> verdict = inBackground(delivery, batch);
            await().until(() -> frozen.get() || verdict.isDone());
            if (frozen.get()) {
                return verdict;
            }
            // On a busy machine, a short timeout can end the transaction before its call.
            assertThat(verdict.join().failure()).contains("idle-transaction-timeout");
        }
    }

    @Test
    void manyEventsShareATransactionAndTheFirstCreatesTheTable() {
        shop("kay").run(context -> {
            Shop shop = new Shop(context);
            assertThat(commits).hasValue(0);
            assertThatThrownBy(() -> jdbc.execute("select * from kay_position"))
                    .hasMessageContaining("bad SQL grammar");
            shop.sell("a", 1500);
            shop.awaitDelivered("revenue");
            assertThat(versions()).isEqualTo(upTo(1500));
            assertThat(commits).hasValueLessThan(100);
            assertThat(jdbc.queryForMap("select system_name, listener, event_number from kay_position").values())
                    .containsExactly("kay", "revenue", 1500L);
        });
    }

    @Test
    void aRepeatedBatchTakesEffectOnceAlsoIfItsFirstPartIsThere() {
        play(delivery -> {
            assertThat(deliver(delivery, batch(1, 3))).isEqualTo(Verdict.delivered(3, true));
            assertThat(deliver(delivery, batch(1, 3))).isEqualTo(Verdict.delivered(3, true));
            assertThat(deliver(delivery, batch(1, 5))).isEqualTo(Verdict.delivered(5, true));
            assertThat(versions()).isEqualTo(upTo(5));
        });
    }

    @Test
    void aFormerOwnerThatDeliversAnOldBatchLateChangesNothing() {
        play(delivery -> {
            deliver(delivery, batch(1, 3));
            deliver(delivery, batch(4, 6));
            assertThat(deliver(delivery, batch(1, 3)).done()).isZero();
            assertThat(deliver(delivery, batch(7, 8))).isEqualTo(Verdict.delivered(2, true));
            assertThat(versions()).isEqualTo(upTo(8));
        });
    }

    private void loseTheAnswerToACommit(Delivery delivery) {
        deliver(delivery, batch(1, 1));
        losesAnAnswer.set(true);
        assertThat(deliver(delivery, batch(2, 2)).failure()).isNotEmpty();
        assertThat(deliver(delivery, batch(2, 4))).isEqualTo(Verdict.delivered(3, true));
        assertThat(versions()).as("sales").isEqualTo(upTo(4));
    }

    @Test
    void aCommitWhoseAnswerIsLostTakesEffectOnce() {
        play(this::loseTheAnswerToACommit);
    }

    private void race(Delivery delivery, int first) {
        CountDownLatch thaw = new CountDownLatch(1);
        CompletableFuture<Verdict> former = freeze(delivery, batch(first, first), thaw);
        CompletableFuture<Verdict> next = inBackground(delivery, batch(first, first));
        await().until(() -> next.isDone() || someoneWaitsForALock());
        thaw.countDown();
        assertThat(List.of(former.join(), next.join())).containsOnly(Verdict.delivered(1, true));
        assertThat(versions()).as("sales").isEqualTo(upTo(first));
    }

    @Test
    void twoOwnersThatRaceForTheFirstBatchOrALaterOneDeliverItOnce() {
        play(delivery -> {
            race(delivery, 1);
            race(delivery, 2);
        });
    }

    private static Batch inSecondLane(Batch batch) {
        return new Batch(batch.listener(), 1, batch.after(), batch.events(), 0, false, Optional.empty(), false, false);
    }

    @Test
    void lanesThatHaveDeadlockedTakeTurns() {
        jdbc.execute(
                "create table total (id integer primary key, cents integer); insert into total values (0, 0), (1, 0)");
        CountDownLatch bothHoldOne = new CountDownLatch(2);
        play(delivery -> {
            deliver(delivery, batch(1, 1));
            deliver(delivery, inSecondLane(batch(2, 2)));
            revenue.afterWrite = sold -> {
                jdbc.update("update total set cents = cents + 1 where id = ?", sold.version() % 2);
                bothHoldOne.countDown();
                bothHoldOne.await();
                jdbc.update("update total set cents = cents + 1 where id <> ?", sold.version() % 2);
            };
            List<Batch> crossed = List.of(batch(2, 2), inSecondLane(batch(3, 3)));
            assertThat(crossed.stream().map(batch -> inBackground(delivery, batch)).toList())
                    .extracting(verdict -> verdict.join().done())
                    .containsExactlyInAnyOrder(0, 1);
            crossed.forEach(batch -> deliver(delivery, batch));
            assertThat(jdbc.queryForList("select cents from total", Integer.class)).containsExactly(2, 2);

            CountDownLatch thaw = new CountDownLatch(1);
            var first = freeze(delivery, batch(3, 3), thaw);
            var second = inBackground(delivery, inSecondLane(batch(4, 4)));
            await().until(() -> second.isDone() || someoneWaitsForALock());
            boolean overtook = second.isDone();
            thaw.countDown();
            assertThat(List.of(first.join(), second.join())).containsOnly(Verdict.delivered(1, true));
            assertThat(overtook).isFalse();
        });
    }

    @Test
    void aDeliveryCommitsWhatIsDoneWhenTheApplicationClosesAndBeginsNothingMore() {
        shop("kay").run(context -> {
            Delivery delivery = context.getBean(Delivery.class);
            revenue.afterWrite = _ -> context.getBean(EventsRuntime.class)
                    .onApplicationEvent(new ContextClosedEvent(context.getSourceApplicationContext()));
            assertThat(delivery.deliver(batch(1, 5))).isEqualTo(Verdict.delivered(1, true));
            assertThat(delivery.deliver(batch(2, 5))).isEqualTo(Verdict.LATER);
            assertThat(versions()).containsExactly(1);
        });
    }

    private void useNumbersAgain(Delivery delivery) {
        deliver(delivery, batch(1, 3));
        Verdict verdict = deliver(delivery, batch(2, 1, 5, false, Optional.empty()));
        assertThat(versions()).as("sales").isEqualTo(upTo(3));
        assertThat(verdict.found()).contains(position(1, 3));
    }

    @Test
    void otherEventsUnderTheSameNumbersStopTheLane() {
        play(this::useNumbersAgain);
    }

    @ParameterizedTest
    @EnumSource
    void aPlantedFaultIsFound(PlantedFaults fault) {
        shop("kay").run(context -> {
            FaultyClasses classes = fault.classes();
            Delivery faulty = pod(context, classes, Duration.ZERO);
            assertThatThrownBy(() -> {
                switch (fault) {
                    case SECOND_TRANSACTION -> loseTheAnswerToACommit(faulty);
                    case NUMBER_WITHOUT_ID -> useNumbersAgain(faulty);
                    case MISSING_LOCK -> {
                        deliver(faulty, batch(1, 1));
                        race(faulty, 2);
                    }
                }
            }).isInstanceOf(AssertionError.class).hasMessageContaining("[sales]");
            assertThat(classes.planted()).isOne();
        });
    }

    /** The deliveries of one more pod. */
    static Delivery pod(ConfigurableApplicationContext context, ClassLoader classes, Duration idleTimeout)
            throws ReflectiveOperationException {
        return (Delivery) classes.loadClass(Listeners.class.getName())
                .getConstructor(ConfigurableListableBeanFactory.class, EventsRuntime.class, BacklogLimit.class,
                        String.class,
                        Duration.class)
                .newInstance(context.getBeanFactory(), context.getBean(EventsRuntime.class),
                        context.getBean(BacklogLimit.class), "kay", idleTimeout);
    }

    @Test
    void aRowMayBeMissingOrBehindOnlyIfTheLastEventsCameWithoutATransaction() {
        play(delivery -> {
            assertThat(deliver(delivery, batch(3, 4)).found()).contains(Position.START);
            assertThat(deliver(delivery, batch(1, 3, 4, false, Optional.empty())).done()).isEqualTo(2);
            assertThat(deliver(delivery, batch(7, 8)).found()).contains(position(1, 4));
            assertThat(deliver(delivery, batch(1, 7, 8, false, Optional.empty())).done()).isEqualTo(2);
            assertThat(versions()).containsExactly(3, 4, 7, 8);
        });
    }

    @Test
    void onlyThePositionThatWasAcceptedIsReplaced() {
        play(delivery -> {
            deliver(delivery, batch(1, 3));
            assertThat(deliver(delivery, batch(2, 9, 9, true, Optional.of(position(1, 2)))).found())
                    .contains(position(1, 3));
            Batch accepted = batch(2, 9, 9, true, Optional.of(position(1, 3)));
            assertThat(deliver(delivery, accepted).done()).isOne();
            assertThat(deliver(delivery, accepted).done()).isOne();
            assertThat(versions()).containsExactly(1, 2, 3, 9);
        });
    }

    @Test
    void aCheckedExceptionOrARollbackMarkMeansNotDelivered() {
        play(delivery -> {
            revenue.afterWrite = sold -> {
                if (sold.version() == 3) {
                    throw new IOException("No paper");
                }
            };
            assertThat(deliver(delivery, batch(1, 6))).satisfies(verdict -> {
                assertThat(verdict)
                        .isEqualTo(Verdict.thrown(2, true, "java.io.IOException: No paper", verdict.place()));
                assertThat(verdict.place()).contains("(PositionContract.java:");
            });
            revenue.afterWrite = sold -> {
                if (sold.version() == 5) {
                    TransactionAspectSupport.currentTransactionStatus().setRollbackOnly();
                }
            };
            assertThat(deliver(delivery, batch(3, 6)).failure()).contains("rollback-only");
            assertThat(versions()).isEqualTo(upTo(4));
        });
    }

    @Test
    void aSkippedEventMovesThePositionWithoutACall() {
        revenue.afterWrite = sold -> {
            if (sold.version() == 3) {
                throw new IllegalStateException("No paper");
            }
        };
        shop("kay").run(context -> {
            Shop shop = new Shop(context);
            shop.sell("a", 5);
            assertThat(shop.repair("revenue", shop.awaitFailure("revenue").id(), Repair.SKIP)).isTrue();
            shop.awaitDelivered("revenue");
            assertThat(versions()).containsExactly(1, 2, 4, 5);
        });
    }

    private void sellAndDeliver(String state, int times) {
        shop(state).run(context -> {
            new Shop(context).sell("a", times);
            new Shop(context).awaitDelivered("revenue");
        });
    }

    private void sellStopAndAccept(String state, int times) {
        List<Integer> before = versions();
        shop(state).run(context -> {
            Shop shop = new Shop(context);
            shop.sell("a", times);
            Failure failure = shop.awaitFailure("revenue");
            assertThat(failure.diverged()).isTrue();
            assertThat(failure.reason()).contains("kay_position", "restored from a backup", "accept");
            assertThat(versions()).isEqualTo(before);
            assertThat(shop.repair("revenue", failure.id(), Repair.ACCEPT)).isTrue();
            shop.awaitDelivered("revenue");
        });
    }

    @Test
    void aLaneStopsIfKayAloneIsRestoredUntilThatIsAccepted() throws IOException {
        sellAndDeliver("kay", 2);
        FileSystemUtils.copyRecursively(directory.resolve("kay"), directory.resolve("backup"));
        sellAndDeliver("kay", 2);
        sellStopAndAccept("backup", 3);
        assertThat(versions()).containsExactly(1, 2, 3, 4, 3, 4, 5);
    }

    @Test
    void aLaneStopsIfKayIsEmptiedUntilThatIsAccepted() {
        sellAndDeliver("kay", 2);
        sellStopAndAccept("empty", 3);
        assertThat(versions()).containsExactly(1, 2, 1, 2, 3);
    }

    @Test
    void aLaneStopsIfTheDatabaseAloneIsRestoredUntilThatIsAccepted() {
        sellAndDeliver("kay", 2);
        jdbc.execute("create table backup as select * from kay_position");
        sellAndDeliver("kay", 2);
        jdbc.execute("delete from sale where version > 2");
        jdbc.execute("delete from kay_position");
        jdbc.execute("insert into kay_position select * from backup");
        sellStopAndAccept("kay", 1);
        assertThat(versions()).containsExactly(1, 2, 5);
    }

    static class Audit {

        @KayListener("audit")
        @jakarta.transaction.Transactional
        void on(List<Sold> sold) {}
    }

    @Test
    void aListenerThatHangsInAllItsLanesLeavesConnectionsForOthers() {
        pool.setMaximumPoolSize(4);
        CountDownLatch thaw = new CountDownLatch(1);
        revenue.afterWrite = _ -> thaw.await();
        shop("kay").withBean(Audit.class).run(context -> {
            Shop shop = new Shop(context);
            try {
                for (int round = 0; round < 2; round++) {
                    IntStream.range(0, 20).forEach(till -> shop.sell("till " + till, 1));
                    shop.awaitDelivered("audit");
                }
                assertThat(jdbc.queryForObject("select count(*) from kay_position", Integer.class)).isEqualTo(4);
            } finally {
                thaw.countDown();
            }
            shop.awaitDelivered("revenue");
            assertThat(jdbc.queryForObject("select count(*) from sale", Integer.class)).isEqualTo(40);
        });
    }

    @Test
    void anEventThatIsSetAsideIsNotDeliveredByAFormerOwner() {
        Batch first = batch(1, 3);
        Batch last = new Batch("revenue", 0, first.after(), first.events(), 0, false, Optional.empty(), true, true);
        play(delivery -> {
            revenue.afterWrite = _ -> {
                throw new IllegalStateException("Bad");
            };
            assertThat(delivery.deliver(last)).isEqualTo(Verdict.setAside(last, true));

            revenue.afterWrite = _ -> {};
            assertThat(delivery.deliver(first)).isEqualTo(Verdict.setAside(last, true));
            assertThat(versions()).isEmpty();
        });
    }

    @Test
    void aCallbackThatThrowsAfterTheCommitCostsNoOtherEventItsOwn() {
        List<Integer> called = new ArrayList<>();
        revenue.afterWrite =
                sold -> TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void afterCommit() {
                        called.add(sold.version());
                        throw new IllegalStateException("No such mailbox");
                    }
                });
        play(delivery -> assertThat(deliver(delivery, batch(1, 4)).failure()).isEmpty());

        assertThat(called).isEqualTo(versions()).containsExactly(1, 2, 3, 4);
    }

    @Test
    @Slow
    void aRestoredLaneGoesOnBehindAPositionInOneOfItsPages() throws IOException {
        for (int delivered : List.of(0, 1500)) {
            revenue.afterWrite = sold -> {
                if (sold.version() > delivered) {
                    throw new IllegalStateException("Down");
                }
            };
            shop("kay").run(context -> {
                new Shop(context).sell("a", delivered == 0 ? 2500 : 0);
                await().until(() -> new Shop(context).backlog("revenue").waiting() == 2500 - delivered);
            });
            if (delivered == 0) {
                FileSystemUtils.copyRecursively(directory.resolve("kay"), directory.resolve("backup"));
            }
        }
        revenue.afterWrite = _ -> {};
        shop("backup").run(context -> new Shop(context).awaitDelivered("revenue"));

        assertThat(versions()).isEqualTo(Shop.upTo(2500));
    }

    @Test
    void aDataSourceThatChoosesADatabaseRefusesTheStart() {
        var routing = new AbstractRoutingDataSource() {
            @Override
            protected Object determineCurrentLookupKey() {
                return "north";
            }
        };
        Shop.in(directory)
                .withUserConfiguration(Transactions.class)
                .withBean(JdbcTransactionManager.class,
                        () -> new JdbcTransactionManager(new DelegatingDataSource(routing)))
                .withBean(Revenue.class, () -> revenue)
                .run(context -> assertThat(context).getFailure().hasMessageContaining("may choose a database"));
    }
}
