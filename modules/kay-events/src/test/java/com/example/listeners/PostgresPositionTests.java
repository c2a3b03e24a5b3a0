package com.example.listeners;

import static com.example.listeners.Shop.upTo;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.postgresql.PostgreSQLContainer;

import io.kay.events.lane.Batch;
import io.kay.events.lane.Delivery;
import io.kay.events.lane.Verdict;
import io.kay.fixtures.Slow;

@Slow
class PostgresPositionTests extends PositionContract {

    private static final PostgreSQLContainer DATABASE = new PostgreSQLContainer("postgres:17");
    private static final AtomicInteger USERS = new AtomicInteger();

    private final JdbcTemplate admin = new JdbcTemplate(
            new DriverManagerDataSource(DATABASE.getJdbcUrl(), DATABASE.getUsername(), DATABASE.getPassword()));
    private final String user = "shop" + USERS.incrementAndGet();

    @BeforeAll
    static void start() {
        assumeTrue(DockerClientFactory.instance().isDockerAvailable(), "Needs Docker");
        DATABASE.setPortBindings(List.of("127.0.0.1::5432"));
        DATABASE.start();
    }

    @AfterAll
    static void stop() {
        DATABASE.stop();
    }

    @Override
    void connect() {
        admin.execute("create user %1$s password 'secret'; create schema %1$s; grant all on schema %1$s to %1$s"
                .formatted(user));
        pool.setJdbcUrl(DATABASE.getJdbcUrl());
        pool.setUsername(user);
        pool.setPassword("secret");
    }

    @Override
    boolean someoneWaitsForALock() {
        return !jdbc.queryForList("select 1 from pg_locks where not granted").isEmpty();
    }

    @Test
    void aFrozenPodLosesTheRowThatItAddsOrHoldsAndIsToldWhy() {
        shop("kay").run(context -> {
            Delivery hasty = pod(context, getClass().getClassLoader(), Duration.ofSeconds(1));
            for (int version = 1; version <= 2; version++) {
                CountDownLatch thaw = new CountDownLatch(1);
                CompletableFuture<Verdict> frozen = freeze(hasty, batch(version, version), thaw);
                try {
                    assertThat(inBackground(context.getBean(Delivery.class), batch(version, version)))
                            .succeedsWithin(Duration.ofMinutes(1))
                            .isEqualTo(Verdict.delivered(1, true));
                } finally {
                    thaw.countDown();
                }
                assertThat(frozen.join().failure()).contains("1000 ms", "kay.events.idle-transaction-timeout");
                assertThat(versions()).isEqualTo(upTo(version));
            }
        });
    }

    @Test
    void aPodThatFreezesInTheMiddleOfARequestLosesTheRowToo() {
        shop("kay").run(context -> {
            Delivery patient = context.getBean(Delivery.class);
            Delivery hasty = pod(context, getClass().getClassLoader(), Duration.ofSeconds(1));
            for (int version = 1; version <= 2; version++) {
                Batch batch = batch(version, version);
                CompletableFuture<Integer> thaw = new CompletableFuture<>();
                revenue.afterWrite = _ -> sendHalfARequest(thaw);
                CompletableFuture<Verdict> frozen = inBackground(patient, batch);
                try {
                    await().until(() -> !admin.queryForList("""
                            select 1 from pg_stat_activity
                            where state = 'active' and wait_event = 'ClientRead' and query like 'select length%'""")
                            .isEmpty());
                    revenue.afterWrite = _ -> {};
                    await().until(() -> hasty.deliver(batch).done() == 1);
                } finally {
                    thaw.complete(0);
                }
                assertThat(frozen.join().done()).isZero();
                assertThat(versions()).isEqualTo(upTo(version));
            }
        });
    }

    /** The driver sends a stream while it reads it. */
    private void sendHalfARequest(CompletableFuture<Integer> lastByte) {
        int length = 1 << 20;
        InputStream stream = new SequenceInputStream(new ByteArrayInputStream(new byte[length]), new InputStream() {
            @Override
            public int read() {
                return lastByte.join();
            }
        });
        jdbc.query("select length(?)", statement -> statement.setBinaryStream(1, stream, length + 1), (_, _) -> true);
    }

    @Test
    void aSlowDeliveryCommitsWhatIsDoneBeforeTheEndOfItsBatch() {
        revenue.afterWrite = _ -> jdbc.execute("select pg_sleep(1.1)");
        play(delivery -> assertThat(delivery.deliver(batch(1, 3))).isEqualTo(Verdict.delivered(1, true)));
    }

    @Test
    void theTimeoutHoldsOnlyInTheListenersTransaction() {
        pool.setMaximumPoolSize(1);
        String show = "show idle_in_transaction_session_timeout";
        revenue.afterWrite = _ -> assertThat(jdbc.queryForObject(show, String.class)).isEqualTo("2min");
        shop("kay").withPropertyValues("kay.events.idle-transaction-timeout=2m").run(context -> {
            assertThat(deliver(context.getBean(Delivery.class), batch(1, 1))).isEqualTo(Verdict.delivered(1, true));
            assertThat(jdbc.queryForObject(show, String.class)).isEqualTo("0");
        });
    }

    @Test
    void anErrorThatTheListenerSwallowsStillMeansNotDelivered() {
        revenue.afterWrite = _ -> {
            try {
                jdbc.execute("select 1 / 0");
            } catch (DataAccessException _) {
                // PostgreSQL has given up the transaction all the same.
            }
        };
        play(delivery -> {
            assertThat(deliver(delivery, batch(1, 1)).failure()).contains("transaction is aborted");
            assertThat(versions()).isEmpty();
        });
    }

    @Test
    void aUserWhoMayNotCreateTheTableIsToldSoAndCanUseOneThatIsThere() throws Exception {
        admin.execute("revoke create on schema %1$s from %1$s".formatted(user));
        play(delivery -> {
            assertThat(deliver(delivery, batch(1, 2)).failure()).contains("kay_position", "permission denied");
            admin.execute("set search_path = %1$s; %2$s; grant select, insert, update on kay_position to %1$s"
                    .formatted(user, Guide.block("sql", "kay_position")));
            assertThat(deliver(delivery, batch(1, 2))).isEqualTo(Verdict.delivered(2, true));
        });
    }
}
