package io.kay.stocks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.actuate.endpoint.Show;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceInitializationAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.MetricsAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.testcontainers.service.connection.ServiceConnection;
import org.springframework.boot.testcontainers.service.connection.ServiceConnectionAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.transaction.support.TransactionTemplate;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;
import org.testcontainers.postgresql.PostgreSQLContainer;

import io.kay.ActorSystem;
import io.kay.Id;
import io.kay.engine.Engine;
import io.kay.fixtures.Slow;
import io.kay.jdbc.JdbcStore;
import io.kay.spring.boot.actuate.endpoint.KayEndpoint;
import io.kay.spring.boot.autoconfigure.KayAutoConfiguration;
import io.kay.spring.boot.autoconfigure.KayStoreAutoConfiguration;
import io.kay.spring.boot.autoconfigure.StateExportedException;
import io.kay.spring.boot.autoconfigure.health.KayHealthContributorAutoConfiguration;
import io.kay.spring.boot.autoconfigure.metrics.KayMetricsAutoConfiguration;
import io.kay.spring.boot.health.KayStoreHealthIndicator;

/** One pod with {@code kay.store.type=jdbc}. */
@Slow
@Testcontainers(disabledWithoutDocker = true)
@ExtendWith(OutputCaptureExtension.class)
class JdbcStoreTests {

    @Container private static final PostgreSQLContainer DATABASE = new PostgreSQLContainer("postgres:17");
    private static final AtomicInteger SCHEMAS = new AtomicInteger();

    static {
        DATABASE.setPortBindings(List.of("127.0.0.1::5432"));
    }

    private final ApplicationContextRunner bare = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(KayAutoConfiguration.class, KayStoreAutoConfiguration.class))
            .withPropertyValues("kay.packages=io.kay.stocks", "kay.store.type=jdbc", "kay.commits.enabled=true",
                    "kay.ask.timeout=1m", "kay.inbox.max-wait=1m", "kay.store.jdbc.timeout=1m",
                    "spring.application.name=shop", "kay.store.jdbc.schema=test_" + SCHEMAS.incrementAndGet());
    private final ApplicationContextRunner pod = bare.withUserConfiguration(Connected.class)
            .withConfiguration(AutoConfigurations.of(ServiceConnectionAutoConfiguration.class,
                    DataSourceAutoConfiguration.class, DataSourceInitializationAutoConfiguration.class));
    private Id<Stock> stock;

    static class Connected {

        @Bean(destroyMethod = "")
        @ServiceConnection
        PostgreSQLContainer database() {
            return DATABASE;
        }
    }

    private int deliver(ApplicationContext context) {
        ActorSystem system = context.getBean(ActorSystem.class);
        if (stock == null) {
            stock = system.spawn(new Stock.Open());
        }
        return system.ask(stock, new Stock.Deliver()).join();
    }

    private void assertDelivery(ApplicationContextRunner runner, int number) {
        runner.run(context -> assertThat(deliver(context)).isEqualTo(number));
    }

    private static void assertRefused(ApplicationContextRunner runner, String text) {
        runner.run(context -> assertThat(context).getFailure().hasStackTraceContaining(text));
    }

    private static DataSource unpooled() {
        return new DriverManagerDataSource(DATABASE.getJdbcUrl(), DATABASE.getUsername(), DATABASE.getPassword());
    }

    @Test
    void stateSurvivesARestartWithoutADirectoryOrAWarning(CapturedOutput output) {
        assertDelivery(pod.withPropertyValues("kay.snapshot.interval=1h"), 1);
        pod.run(context -> {
            assertThat(context.getBean(Engine.class).restoreReport()).noneMatch(line -> line.contains("commits after"));
            assertThat(deliver(context)).isEqualTo(2);
        });

        assertThat(output.getAll().lines()).noneMatch(line -> line.matches(".*(WARN|ERROR).*(PropertyW|Snapshot).*"));
        await().until(() -> new JdbcTemplate(unpooled())
                .queryForList("select pid from pg_stat_activity where application_name like 'kay:%'")
                .isEmpty());
    }

    @Test
    void readsUseALeaseUnlessItIsTurnedOff() {
        pod.run(context -> assertThat(context.getBean(Engine.class).claim().orElseThrow().lease().isUsed()).isTrue());
        pod.withPropertyValues("kay.reads.lease=false")
                .run(context -> assertThat(context.getBean(Engine.class).claim().orElseThrow().lease().isUsed())
                        .isFalse());
    }

    @Test
    void theStoreOpensAfterTheApplicationHasInitializedItsDatabase() {
        var byHand = pod.withPropertyValues("kay.store.jdbc.initialize-schema=false", "kay.store.jdbc.schema=");
        assertRefused(byHand, "has no tables of kay");

        assertDelivery(byHand.withPropertyValues("spring.sql.init.mode=always",
                "spring.sql.init.schema-locations=classpath:io/kay/jdbc/schema-1.sql"), 1);
    }

    @Test
    void aTransactionThatHoldsTheWholePoolNeitherBlocksNorUndoesACommit() {
        pod.withPropertyValues("spring.datasource.hikari.maximum-pool-size=1", "kay.snapshot.on-shutdown=false",
                "spring.datasource.hikari.auto-commit=false").run(this::deliverAndRollBack);

        assertDelivery(pod, 2);
    }

    /** The suspended transaction keeps its connection. Within it, kay would refuse the change. */
    private void deliverAndRollBack(ApplicationContext context) {
        var manager = new DataSourceTransactionManager(context.getBean(DataSource.class));
        var byItself = new TransactionTemplate(manager);
        byItself.setPropagationBehavior(TransactionTemplate.PROPAGATION_NOT_SUPPORTED);
        new TransactionTemplate(manager).executeWithoutResult(transaction -> {
            byItself.executeWithoutResult(_ -> deliver(context));
            transaction.setRollbackOnly();
        });
    }

    @Test
    void aSourceThatJoinsTransactionsDoesNotJoinTheStoreToThem() {
        bare.withBean(DataSource.class, () -> new TransactionAwareDataSourceProxy(unpooled()))
                .withPropertyValues("kay.snapshot.on-shutdown=false")
                .run(this::deliverAndRollBack);

        assertDelivery(pod, 2);
    }

    @Test
    void theStoreReconnectsWithARotatedPassword() {
        JdbcTemplate admin = new JdbcTemplate(unpooled());
        admin.execute("create role rotating superuser login password 'first'");
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(DATABASE.getJdbcUrl());
        pool.setUsername("rotating");
        pool.setPassword("first");
        bare.withBean(DataSource.class, () -> pool).run(context -> {
            deliver(context);

            admin.execute("alter role rotating password 'second'");
            pool.setPassword("second");
            admin.execute("select pg_terminate_backend(pid) from pg_stat_activity where usename = 'rotating'");

            assertThat(deliver(context)).isEqualTo(2);
        });
    }

    @Test
    void anIdleSystemTellsThatItsDatabaseIsAway() {
        JdbcTemplate admin = new JdbcTemplate(unpooled());
        admin.execute("create role absent superuser login password 'absent'");
        bare.withBean(DataSource.class, () -> new DriverManagerDataSource(DATABASE.getJdbcUrl(), "absent", "absent"))
                .withBean(SimpleMeterRegistry.class)
                .withConfiguration(AutoConfigurations.of(KayHealthContributorAutoConfiguration.class,
                        KayMetricsAutoConfiguration.class, MetricsAutoConfiguration.class))
                .run(context -> {
                    deliver(context);
                    admin.execute("alter role absent nologin");
                    admin.execute("select pg_terminate_backend(pid) from pg_stat_activity where usename = 'absent'");
                    awaitAvailable(context, false);

                    admin.execute("alter role absent login");
                    awaitAvailable(context, true);
                });
    }

    private static void awaitAvailable(ApplicationContext context, boolean available) {
        Engine system = context.getBean(Engine.class);
        var endpoint = new KayEndpoint(system, system.inspector(), List.of(), Show.NEVER, Duration.ofMinutes(1));
        await().atMost(Duration.ofMinutes(2)).ignoreExceptions().untilAsserted(() -> {
            assertThat(context.getBean(KayStoreHealthIndicator.class).health().getStatus())
                    .isEqualTo(available ? Status.UP : Status.DOWN);
            assertThat(context.getBean(SimpleMeterRegistry.class).get("kay.store.available").gauge().value())
                    .isEqualTo(available ? 1 : 0);
            assertThat(endpoint.snapshots().commits().store().available()).isEqualTo(available);
        });
    }

    @Test
    void aDirectoryIsImportedOnceAndExportedInsteadOfAStart(@TempDir Path before, @TempDir Path after) {
        var local = bare.withPropertyValues("kay.store.type=directory");
        assertDelivery(local.withPropertyValues("kay.snapshot.directory=" + before), 1);
        var switched = pod.withPropertyValues("kay.snapshot.directory=" + before);
        assertRefused(switched, "Set kay.store.import-from");

        assertDelivery(switched.withPropertyValues("kay.store.import-from=" + before), 2);
        assertDelivery(switched.withPropertyValues("kay.store.import-from=" + before), 3);
        assertRefused(pod.withPropertyValues("kay.store.export-to=" + after), StateExportedException.class.getName());

        assertDelivery(local.withPropertyValues("kay.snapshot.directory=" + after), 4);
    }

    @Test
    void neitherASecondApplicationNorADryRunDisturbsTheOwner() {
        var renamed = pod.withPropertyValues("spring.application.name=bank");
        pod.run(context -> {
            deliver(context);
            assertRefused(renamed, "has the state of the application [shop]");
            assertRefused(pod.withPropertyValues("kay.snapshot.dry-run=true"), "DryRunException");
            assertThat(deliver(context)).isEqualTo(2);
        });

        assertDelivery(renamed.withPropertyValues("kay.store.application=shop"), 3);
    }

    @Test
    void whatIsMissingIsNamed() {
        assertRefused(bare, "Set spring.datasource.url");
        assertRefused(bare.withClassLoader(new FilteredClassLoader(JdbcStore.class)), "io.kay:kay-jdbc");
        assertRefused(bare.withPropertyValues("kay.commits.enabled=false"), "must be true while kay.store.type");
        var h2 = bare.withBean("h2", DataSource.class, () -> new DriverManagerDataSource("jdbc:h2:mem:"));
        assertRefused(h2, "needs PostgreSQL, but the DataSource leads to H2");
        var two = h2.withBean("postgres", DataSource.class, JdbcStoreTests::unpooled);
        assertRefused(two, "Name one in kay.store.jdbc.data-source");
        assertRefused(two.withPropertyValues("kay.store.jdbc.data-source=other"), "use one of [h2, postgres]");

        assertDelivery(two.withPropertyValues("kay.store.jdbc.data-source=postgres"), 1);
    }
}
