package io.kay.watched;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import javax.sql.DataSource;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.data.repository.NoRepositoryBean;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;
import org.testcontainers.postgresql.PostgreSQLContainer;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.test.StepVerifier;

import io.kay.Id;
import io.kay.KayException;
import io.kay.KeyAddress;
import io.kay.NoSuchInstanceException;
import io.kay.RefusedException;
import io.kay.cluster.ClusterSettings;
import io.kay.cluster.ClusteredSystem;
import io.kay.cluster.Discovery;
import io.kay.cluster.FixedDomains;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.failure.HandlerFailedException;
import io.kay.fixtures.FreePorts;
import io.kay.fixtures.Slow;
import io.kay.internal.link.DomainCallException;
import io.kay.jdbc.JdbcConsensus;
import io.kay.jdbc.JdbcStore;
import io.kay.jdbc.JdbcStoreSettings;
import io.kay.reactive.ReactiveActorSystem;
import io.kay.repository.KayRepositories;
import io.kay.repository.KayRepository;
import io.kay.stale.MayBeStale;
import io.kay.watched.Scoreboard.Read;
import io.kay.watched.Scoreboard.Score;

/** What watchers cost the database, and that they see only what it has. */
@Testcontainers(disabledWithoutDocker = true)
@Slow
class WatchersOnPostgresTests {

    @Container private static final PostgreSQLContainer DATABASE = new PostgreSQLContainer("postgres:17");
    private static final AtomicInteger NAMES = new AtomicInteger();
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final Duration PERIOD = Duration.ofMillis(20);

    static {
        DATABASE.setPortBindings(List.of("127.0.0.1::5432"));
    }

    private final String schema = "watched_" + NAMES.incrementAndGet();
    private final DataSource plain =
            new DriverManagerDataSource(DATABASE.getJdbcUrl(), DATABASE.getUsername(), DATABASE.getPassword());
    /** The statements that commit, or confirm a claim. */
    private final AtomicLong statements = new AtomicLong();
    private final List<AutoCloseable> opened = new ArrayList<>();
    @TempDir private Path temp;

    @AfterEach
    void closeAll() throws Exception {
        for (AutoCloseable one : opened.reversed()) {
            one.close();
        }
        Scoreboard.BONUS.set(0);
    }

    private <T extends AutoCloseable> T closing(T one) {
        opened.add(one);
        return one;
    }

    private <T> T counting(Class<T> type, Object real) {
        return type
                .cast(Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {type}, (_, method, with) -> {
                    try {
                        Object result = method.invoke(real, with);
                        if (result instanceof PreparedStatement && with[0].toString().contains("kay_domain")) {
                            statements.incrementAndGet();
                        }
                        return method.getName().equals("getConnection") ? counting(Connection.class, result) : result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                }));
    }

    private JdbcStoreSettings settings() {
        return JdbcStoreSettings.of("arena")
                .schema(schema)
                .cache(temp.resolve("cache-" + NAMES.incrementAndGet()))
                .timeout(LONG);
    }

    private static ActorSystemBuilder builder() {
        return new ActorSystemBuilder().actorType(Scoreboard.class)
                .workers(1)
                .chunkBytes(16 << 10)
                .askTimeout(LONG)
                .inboxWait(LONG)
                .failurePolicy(FailurePolicy.UNDO)
                .commits(true);
    }

    private Engine single() {
        return closing(builder().store(closing(JdbcStore.open(counting(DataSource.class, plain), settings()))).start());
    }

    private ClusteredSystem pod(String name) {
        return pod(name, closing(JdbcStore.open(counting(DataSource.class, plain), settings().domains(2))));
    }

    private ClusteredSystem pod(String name, JdbcStore store) {
        ClusterSettings settings = ClusterSettings
                .of(name, List.of(name), "127.0.0.1", FreePorts.two(), new Discovery.Jdbc(plain), Path.of(""))
                .times(LONG, LONG, Duration.ofMillis(1));
        ClusteredSystem pod = closing(ClusteredSystem.join(settings, builder().actorTypes(), List.of(), LONG,
                new FixedDomains(2, store, start -> new JdbcConsensus(store, settings, start), _ -> builder())));
        pod.start();
        return pod;
    }

    private static KeyAddress<Scoreboard> key(int number) {
        return new KeyAddress<>(Scoreboard.class, number);
    }

    private static Id<Scoreboard> open(Engine system, int number) {
        return system.findOrSpawn(new Scoreboard.Open(number)).join();
    }

    /** 25 watch the first instance by its id, and 25 the second by its key. */
    private final class Viewers implements AutoCloseable {

        final List<List<Object>> seen = new ArrayList<>();
        final List<Disposable> subscriptions = new ArrayList<>();
        final Engine system;
        final List<Integer> numbers;
        int points;

        Viewers(Engine system, int first, int second) {
            this.system = system;
            this.numbers = List.of(first, second);
            ReactiveActorSystem reactive = new ReactiveActorSystem(system);
            Id<Scoreboard> id = open(system, first);
            var _ = open(system, second);
            for (int i = 0; i < 50; i++) {
                List<Object> own = new CopyOnWriteArrayList<>();
                Flux<Integer> answers = i % 2 == 0 ? reactive.watchAnswers(id, new Read(), PERIOD)
                        : reactive.watchAnswers(key(second), new Read(), PERIOD);
                seen.add(own);
                subscriptions.add(answers.subscribe(own::add, own::add));
            }
            assertSeen();
        }

        void assertSeen() {
            List<Object> all = IntStream.rangeClosed(0, points).<Object>mapToObj(value -> value).toList();
            await().atMost(LONG).untilAsserted(() -> assertThat(seen).containsOnly(all));
        }

        void assertThatAChangeIsSeen() {
            numbers.forEach(number -> system.ask(key(number), new Score()).join());
            points++;
            assertSeen();
        }

        /** Each store checks its claims once a second, whether or not anybody watches. */
        void assertThatNoChangeIsFree(int stores) {
            long begin = System.nanoTime();
            long reads = Scoreboard.READS.get();
            long before = statements.get();
            await().atMost(LONG).until(() -> Scoreboard.READS.get() - reads >= 80);
            long asks = Scoreboard.READS.get() - reads;
            long made = statements.get() - before;
            long nanos = System.nanoTime() - begin;

            assertThat(made).as("statements").isLessThanOrEqualTo(stores * (TimeUnit.NANOSECONDS.toSeconds(nanos) + 2));
            assertThat(asks).as("asks: one for each instance and period, and some until all have fallen into step")
                    .isLessThanOrEqualTo(2 * nanos / PERIOD.toNanos() + 50);
        }

        @Override
        public void close() {
            subscriptions.forEach(Disposable::dispose);
        }
    }

    /** While the log is locked, the handler has changed its answer, but no commit has that. */
    private void assertThatOnlyCommittedStateIsSeen(Viewers viewers, Engine owner) throws SQLException {
        ReactiveActorSystem reactive = new ReactiveActorSystem(viewers.system);
        Set<Integer> seen = ConcurrentHashMap.newKeySet();
        KeyAddress<Scoreboard> board = key(viewers.numbers.getFirst());
        opened.add(reactive.watchAnswers(board, new Read(), PERIOD).subscribe(seen::add)::dispose);
        await().until(() -> !seen.isEmpty());
        List<CompletableFuture<Integer>> scored = new ArrayList<>();
        try (Connection connection = plain.getConnection(); Statement lock = connection.createStatement()) {
            connection.setAutoCommit(false);
            lock.execute("lock table " + schema + ".kay_log in share mode");
            scored.add(owner.ask(board, new Score()));
            long reads = Scoreboard.READS.get();
            await().until(() -> Scoreboard.READS.get() - reads >= 10); // of the other instance, which goes on
            assertThat(seen).containsExactly(viewers.points);
            assertThat(scored.getFirst()).isNotDone();
        }
        await().until(() -> seen.contains(viewers.points + 1));
    }

    @Test
    void inOneSystemTheyCostNothingUntilAChangeAndSeeItOnceItIsCommitted() throws SQLException {
        Engine system = single();
        Viewers viewers = closing(new Viewers(system, 1, 2));
        assertThat(statements).as("the first answers are counted").hasPositiveValue();

        viewers.assertThatNoChangeIsFree(1);
        viewers.assertThatAChangeIsSeen();
        assertThatOnlyCommittedStateIsSeen(viewers, system);
    }

    @Test
    void theStreamFailsWhenAnotherSystemHasTakenOver() {
        Engine system = single();

        StepVerifier.create(new ReactiveActorSystem(system).watchAnswers(open(system, 1), new Read(), PERIOD))
                .expectNext(0)
                .then(this::single)
                .expectErrorSatisfies(failure -> assertThat(failure).isInstanceOf(KayException.class)
                        .hasMessageContaining("taken over"))
                .verify(LONG);
    }

    @Test
    void onPodsTheyCostNothingAndFollowTheirDomains() throws SQLException {
        ClusteredSystem first = pod("a");
        await().atMost(LONG).until(() -> first.systems().size() == 2);
        Engine front = first.system();
        int other = IntStream.iterate(2, number -> number + 1)
                .filter(number -> Id.domain(open(front, number).bits()) != Id.domain(open(front, 1).bits()))
                .findFirst()
                .orElseThrow();
        Viewers viewers = closing(new Viewers(front, 1, other));
        viewers.assertThatNoChangeIsFree(1);

        ClusteredSystem second = pod("b");
        await().atMost(LONG).until(() -> first.systems().size() == 1 && second.systems().size() == 1);
        viewers.assertThatAChangeIsSeen();
        viewers.assertThatNoChangeIsFree(2);

        second.close();
        viewers.assertThatAChangeIsSeen();
        assertThatOnlyCommittedStateIsSeen(viewers, front);
    }

    @Test
    void aFrontGetsEachOutcomeOfItsHandlerOnce() {
        Engine front = pod("a").system();
        ReactiveActorSystem reactive = new ReactiveActorSystem(front);
        Id<Scoreboard> board = open(front, 1);
        Flux<Integer> reads = reactive.watchAnswers(board, new Read(), PERIOD);

        StepVerifier.create(reads)
                .expectNext(0)
                .then(() -> Scoreboard.BONUS.set(Scoreboard.REFUSE))
                .expectErrorSatisfies(failure -> assertThat(failure).isInstanceOf(RefusedException.class)
                        .hasMessage("The match is not public"))
                .verify(LONG);
        StepVerifier.create(reads)
                .expectNext(0)
                .then(() -> Scoreboard.BONUS.set(Scoreboard.THROW))
                .expectError(HandlerFailedException.class)
                .verify(LONG);
        assertThat(reactive.watchAnswers(key(1), new Score(), PERIOD).take(3).collectList().block(LONG))
                .containsExactly(1, 2, 3);
        StepVerifier.create(reads)
                .expectNext(3)
                .then(() -> Scoreboard.BONUS.set(10))
                .expectNext(13)
                .then(() -> front.send(board, new Scoreboard.Close()))
                .expectError(NoSuchInstanceException.class)
                .verify(LONG);
    }

    @Test
    void aFrontAsksThroughItsStreamIfTheCallFails() {
        ClusteredSystem pod = pod("a");
        await().atMost(LONG).until(() -> pod.systems().size() == 2);
        AtomicInteger calls = new AtomicInteger();
        pod.systems().forEach(domain -> domain.endpoint().calls().serve("kay.recheck", _ -> {
            calls.incrementAndGet();
            throw new DomainCallException(DomainCallException.Reason.UNSUPPORTED, "It fails");
        }));
        Engine front = pod.system();

        assertThat(new ReactiveActorSystem(front).watchAnswers(open(front, 1), new Score(), PERIOD)
                .take(3)
                .collectList()
                .block(LONG)).containsExactly(1, 2, 3);
        assertThat(calls).hasValue(2);
    }

    record Points(int points) {}

    @MayBeStale(seconds = 3600)
    @NoRepositoryBean
    interface Scores extends KayRepository<Scoreboard, Integer> {

        Optional<Points> findByNumber(int number);

        long countByPoints(int points);

        @MayBeStale(seconds = 0)
        long countByPointsGreaterThan(int points);
    }

    @Test
    void aRepositoryThatMayBeStaleAnswersWhileNoStatementEnds() throws SQLException {
        Engine system = pod("only", closing(JdbcStore.openWithoutLease(plain, settings().domains(2)))).system();
        system.ask(new Scoreboard.Open(1), new Scoreboard.Score()).join();
        Scores scores = KayRepositories.create(system, Scores.class);
        assertThat(scores.countByPointsGreaterThan(0)).isOne();
        CompletableFuture<Long> fresh;

        try (Connection blocker = plain.getConnection()) {
            blocker.createStatement().execute("begin; lock table " + schema + ".kay_domain");

            assertThat(scores.findByNumber(1)).contains(new Points(1));
            assertThat(scores.countByPoints(1)).isOne();
            assertThat(scores.query().count().join()).isOne();
            fresh = CompletableFuture.supplyAsync(() -> scores.countByPointsGreaterThan(0), Thread::startVirtualThread);
            await().during(PERIOD.multipliedBy(10)).until(() -> !fresh.isDone());
        }
        assertThat(fresh.join()).isOne();
    }
}
