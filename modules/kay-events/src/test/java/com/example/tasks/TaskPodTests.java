package com.example.tasks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.LongStream;
import javax.sql.DataSource;

import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.SmartLifecycle;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.postgresql.PostgreSQLContainer;

import io.kay.ActorSystem;
import io.kay.Id;
import io.kay.events.KaySchedule;
import io.kay.events.runtime.Kind;
import io.kay.events.task.OpenTask;
import io.kay.fixtures.FreePorts;
import io.kay.fixtures.Slow;
import io.kay.query.Query;
import io.kay.spring.boot.autoconfigure.KayClusterAutoConfiguration;
import io.kay.spring.boot.autoconfigure.KayStoreAutoConfiguration;

/** Tasks and schedules on pods with several domains, in one process. */
@Slow
class TaskPodTests {

    private static final int ORDERS = 40;

    record Ticker(List<Instant> times) {

        @KaySchedule(name = "tick", cron = "* * * * * *", missed = KaySchedule.Missed.RUN_EACH)
        void tick(Instant due) {
            times.add(due);
        }
    }

    /** Ends the start when all beans are made. */
    static class Broken implements SmartLifecycle {
        @Override
        public void start() {
            throw new IllegalStateException("Broken");
        }

        @Override
        public void stop() {}

        @Override
        public boolean isRunning() {
            return false;
        }

        @Override
        public int getPhase() {
            return 0;
        }
    }

    private final Provider provider = new Provider();
    private final Ticker ticker = new Ticker(new CopyOnWriteArrayList<>());

    private ApplicationContextRunner pod(String name, DataSource database) {
        return Apps.withoutCommits("com.example.tasks")
                .withConfiguration(
                        AutoConfigurations.of(KayStoreAutoConfiguration.class, KayClusterAutoConfiguration.class))
                .withBean(DataSource.class, () -> database)
                .withBean(Provider.class, () -> provider)
                .withBean(Ticker.class, () -> ticker)
                .withPropertyValues("kay.store.type=jdbc", "kay.commits.enabled=true", "kay.cluster.enabled=true",
                        "kay.cluster.domains=4", "kay.cluster.machine=" + name, "kay.cluster.port=" + FreePorts.two(),
                        "kay.cluster.host=127.0.0.1", "kay.cluster.detection=2m", "kay.ask.timeout=2m",
                        "kay.store.jdbc.timeout=2m", "kay.store.jdbc.schema=kay", "attempts=2");
    }

    @Test
    void aFailedStartClaimsNothingAndWorkFollowsItsDomainToAnotherPod() {
        assumeTrue(DockerClientFactory.instance().isDockerAvailable(), "Needs Docker");
        try (PostgreSQLContainer server = new PostgreSQLContainer("postgres:17")) {
            server.setPortBindings(List.of("127.0.0.1::5432"));
            server.start();
            DataSource database =
                    new DriverManagerDataSource(server.getJdbcUrl(), server.getUsername(), server.getPassword());
            pod("broken", database).withBean(Broken.class).run(context -> assertThat(context).hasFailed());
            assertThat(new JdbcTemplate(database).queryForList("select 1 from kay.kay_domain")).isEmpty();

            CountDownLatch moved = new CountDownLatch(1);
            provider.reaction = task -> {
                moved.await();
                return new Order.Charged(task.invoice());
            };
            pod("first", database).run(first -> {
                ActorSystem system = first.getBean(ActorSystem.class);
                LongStream.range(0, ORDERS)
                        .forEach(n -> system.send(new Order.Open(n), new Order.Pay(List.of("" + n))));
                await().atMost(Duration.ofMinutes(1))
                        .until(() -> provider.calls.size() >= 3 && !ticker.times().isEmpty());
                assertThat(Apps.operated(first, Kind.TASK).backlogs().getFirst().waiting()).isEqualTo(ORDERS);
                assertThat(domains(system, OpenTask.class)).isEqualTo(domains(system, Order.class));
                assertThat(provider.calls).as("calls of one pod with four domains").hasSize(3);

                pod("second", database).run(_ -> {
                    await().atMost(Duration.ofMinutes(2)).until(() -> provider.calls.size() >= 6);
                    moved.countDown();
                    for (long n = 0; n < ORDERS; n++) {
                        Order.Open order = new Order.Open(n);
                        assertThat(await().atMost(Duration.ofMinutes(1))
                                .ignoreExceptions()
                                .until(() -> system.ask(order, new Order.Heard()).join(), heard -> !heard.isEmpty()))
                                .containsExactly("charged " + n);
                    }
                });
                Instant alone = Instant.now();
                await().atMost(Duration.ofMinutes(1)).until(() -> ticker.times().getLast().isAfter(alone));
            });
        }
        assertThat(provider.charges).hasSize(ORDERS);
        List<Instant> seconds = ticker.times().stream().distinct().toList();
        assertThat(seconds.getLast()).isEqualTo(seconds.getFirst().plusSeconds(seconds.size() - 1));
        assertThat(seconds).isSorted();
    }

    private static List<Integer> domains(ActorSystem system, Class<?> type) {
        return Query.from(system.actors(type)).ids().join().stream().map(id -> Id.domain(id.bits())).sorted().toList();
    }
}
