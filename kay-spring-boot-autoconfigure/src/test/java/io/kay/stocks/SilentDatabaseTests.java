package io.kay.stocks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.mock;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.health.actuate.endpoint.HealthEndpoint;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;
import org.testcontainers.postgresql.PostgreSQLContainer;

import io.kay.ActorSystem;
import io.kay.Id;
import io.kay.SnapshotException;
import io.kay.cluster.ClusteredSystem;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Front;
import io.kay.fixtures.FreePorts;
import io.kay.fixtures.Relay;
import io.kay.fixtures.Relay.Fault;
import io.kay.fixtures.Slow;
import io.kay.internal.route.Fronts;
import io.kay.link.DomainIdentity;
import io.kay.spring.boot.autoconfigure.KayAutoConfiguration;
import io.kay.spring.boot.autoconfigure.KayStoreAutoConfiguration;
import io.kay.spring.boot.health.KayClusterHealthIndicator;

/** A pod with a Hikari pool, behind a network that falls silent. */
@Slow
@Testcontainers(disabledWithoutDocker = true)
@ExtendWith(OutputCaptureExtension.class)
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class SilentDatabaseTests {

    @Container private static final PostgreSQLContainer DATABASE = new PostgreSQLContainer("postgres:17");

    static {
        DATABASE.setPortBindings(List.of("127.0.0.1::5432"));
    }

    private final String schema = "test_" + UUID.randomUUID().toString().replace("-", "");
    private final ApplicationContextRunner single = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(KayAutoConfiguration.class, KayStoreAutoConfiguration.class))
            .withPropertyValues("kay.packages=io.kay.stocks", "kay.store.type=jdbc", "kay.commits.enabled=true",
                    "kay.ask.timeout=1m", "kay.inbox.max-wait=1m", "kay.store.jdbc.timeout=1m");

    @EnableAutoConfiguration
    static class Shop {}

    private static Relay relay() throws IOException {
        return new Relay(DATABASE.getMappedPort(5432));
    }

    private static String url(Relay relay) {
        return "jdbc:postgresql://127.0.0.1:" + relay.port() + "/test";
    }

    private static HikariDataSource pool(String url) {
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(url);
        pool.setUsername(DATABASE.getUsername());
        pool.setPassword(DATABASE.getPassword());
        return pool;
    }

    private static int firstDelivery(ApplicationContext context) {
        ActorSystem system = context.getBean(ActorSystem.class);
        return system.ask(system.spawn(new Stock.Open()), new Stock.Deliver()).join();
    }

    private ConfigurableApplicationContext startPod(String name, String url) {
        return new SpringApplicationBuilder(Shop.class).web(WebApplicationType.NONE)
                .properties("kay.packages=io.kay.stocks", "kay.store.type=jdbc", "kay.commits.enabled=true",
                        "spring.datasource.url=" + url, "spring.datasource.username=" + DATABASE.getUsername(),
                        "spring.datasource.password=" + DATABASE.getPassword(), "kay.store.jdbc.schema=" + schema,
                        "kay.store.jdbc.timeout=5s", "kay.ask.timeout=2m", "kay.inbox.max-wait=2m",
                        "kay.commits.timeout=2m", "kay.cluster.enabled=true", "kay.cluster.domains=2",
                        "kay.cluster.machine=" + name, "kay.cluster.port=" + FreePorts.two(),
                        "management.endpoints.web.exposure.include=health",
                        "management.endpoint.health.probes.enabled=true", "management.health.db.enabled=false")
                .run();
    }

    private static Status health(ApplicationContext pod, String path) {
        return pod.getBean(HealthEndpoint.class).healthForPath(path).getStatus();
    }

    private static void awaitServing(ApplicationContext pod) {
        await().atMost(Duration.ofMinutes(2))
                .until(() -> health(pod, "kayStore").equals(Status.UP) && health(pod, "kayCluster").equals(Status.UP)
                        && health(pod, "readiness").equals(Status.UP));
    }

    private static void silence(Relay relay, ApplicationContext pod) {
        relay.failNew(Fault.FORGET);
        relay.failAll(Fault.FORGET);
        int before = relay.connections();
        await().until(() -> health(pod, "kayStore").equals(Status.DOWN) && relay.connections() > before);
    }

    /** No connection or login from the time of the silence is ever answered. */
    @Test
    void aPodWhoseDatabaseIsSilentIsReadyOnlyWhileItIsAloneAndGoesOnByItself() throws IOException {
        try (Relay relay = relay(); var pod = startPod("a", url(relay))) {
            ActorSystem system = pod.getBean(ActorSystem.class);
            Id<Stock> stock = system.spawn(new Stock.Open());
            assertThat(system.ask(stock, new Stock.Deliver()).join()).isOne();

            silence(relay, pod);
            assertThat(health(pod, "readiness")).isEqualTo(Status.UP);
            relay.failNew(null);
            awaitServing(pod);
            assertThat(system.ask(stock, new Stock.Deliver()).join()).isEqualTo(2);

            try (var other = startPod("b", DATABASE.getJdbcUrl())) {
                silence(relay, pod);
                await().until(() -> health(pod, "readiness").equals(Status.OUT_OF_SERVICE));
                assertThat(health(pod, "liveness")).isEqualTo(Status.UP);
                assertThat(health(other, "readiness")).isEqualTo(Status.UP);
                relay.failNew(null);
                awaitServing(pod);
                assertThat(system.ask(stock, new Stock.Deliver()).join()).isEqualTo(3);
            }
        }
    }

    /** The pod's own front would admit calls again within a moment, so the indicator is shown another one. */
    @Test
    void aPodIsDownUntilItAdmitsCallsAgain() {
        try (var pod = startPod("a", DATABASE.getJdbcUrl());
                Front front = new ActorSystemBuilder().domain(new DomainIdentity(Fronts.FIRST, 0, 0, Map.of()))
                        .launcher()
                        .buildFront()) {
            awaitServing(pod);
            ClusteredSystem clustered = mock(ClusteredSystem.class, delegatesTo(pod.getBean(ClusteredSystem.class)));
            doReturn(front).when(clustered).system();
            KayClusterHealthIndicator indicator = new KayClusterHealthIndicator(clustered);

            front.refuse(new SnapshotException("PostgreSQL takes no commits"));
            assertThat(indicator.health().getStatus()).isEqualTo(Status.DOWN);
            assertThat(indicator.health().getDetails()).containsEntry("reason",
                    "This machine refuses calls. PostgreSQL takes no commits");

            front.admitAgain();
            assertThat(indicator.health().getStatus()).isEqualTo(Status.UP);
        }
    }

    @Test
    void oneLoginWithoutAnAnswerStopsNoLaterOneAlsoIfThePoolIsWrapped() throws IOException {
        try (Relay relay = relay(); HikariDataSource pool = pool(url(relay))) {
            AtomicBoolean struck = new AtomicBoolean();
            // The driver limits only the first exchange by itself, the request for TLS.
            relay.failAt(new Relay.Step(0, 2, true), Fault.FORGET, () -> struck.set(true));

            single.withBean(DataSource.class, () -> new DelegatingDataSource(pool))
                    .withPropertyValues("kay.store.jdbc.timeout=5s", "kay.store.jdbc.schema=" + schema)
                    .run(context -> assertThat(firstDelivery(context)).isOne());

            assertThat(struck).isTrue();
        }
    }

    @Test
    void theStoreLogsInWithTheSchemaAndTheFirstStatementOfThePool() {
        JdbcTemplate admin = new JdbcTemplate(
                new DriverManagerDataSource(DATABASE.getJdbcUrl(), DATABASE.getUsername(), DATABASE.getPassword()));
        admin.execute("create role keeper; create schema " + schema + " authorization keeper");
        HikariDataSource pool = pool(DATABASE.getJdbcUrl());
        pool.setSchema(schema);
        pool.setConnectionInitSql("set role keeper");

        single.withBean(DataSource.class, () -> pool).run(context -> assertThat(firstDelivery(context)).isOne());

        assertThat(admin.queryForList("select distinct tableowner from pg_tables where schemaname = ?", String.class,
                schema)).containsExactly("keeper");
    }

    @Test
    void aWrapperThatMayAddSomethingIsUsedWithAWarning(CapturedOutput output) {
        AtomicBoolean used = new AtomicBoolean();
        try (HikariDataSource pool = pool(DATABASE.getJdbcUrl())) {
            single.withBean(DataSource.class, () -> new DelegatingDataSource(pool) {
                @Override
                public Connection getConnection() throws SQLException {
                    used.set(true);
                    return super.getConnection();
                }
            })
                    .withPropertyValues("kay.store.jdbc.schema=" + schema)
                    .run(context -> assertThat(firstDelivery(context)).isOne());
        }

        assertThat(used).isTrue();
        assertThat(output).contains("Add loginTimeout=10 to its URL");
    }
}
