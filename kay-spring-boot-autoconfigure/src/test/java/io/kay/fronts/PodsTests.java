package io.kay.fronts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.sql.DataSource;

import io.micrometer.core.instrument.MeterRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.web.client.RestClient;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;
import org.testcontainers.postgresql.PostgreSQLContainer;

import io.kay.ActorSystem;
import io.kay.Panic;
import io.kay.PanicListener;
import io.kay.cluster.ClusteredSystem;
import io.kay.fixtures.FreePorts;
import io.kay.fixtures.Slow;
import io.kay.spring.boot.autoconfigure.KayAutoConfiguration;
import io.kay.spring.boot.autoconfigure.KayClusterAutoConfiguration;
import io.kay.spring.boot.health.KayClusterHealthIndicator;

/** Applications with {@code kay.cluster.domains} on one PostgreSQL. */
@Slow
@Testcontainers(disabledWithoutDocker = true)
class PodsTests {

    @Container private static final PostgreSQLContainer DATABASE = new PostgreSQLContainer("postgres:17");
    private static final int TILLS = 30;
    private static final List<Panic> PANICS = new CopyOnWriteArrayList<>();

    static {
        DATABASE.setPortBindings(List.of("127.0.0.1::5432"));
    }

    private final List<ConfigurableApplicationContext> pods = new ArrayList<>();

    @EnableAutoConfiguration
    static class Shop {

        @Bean
        DataSource database() {
            return new DriverManagerDataSource(DATABASE.getJdbcUrl(), DATABASE.getUsername(), DATABASE.getPassword());
        }

        @Bean
        InitializingBean firstSales(ActorSystem system) {
            return () -> {
                if (system.restored().isEmpty()) {
                    system.together(() -> IntStream.range(0, TILLS)
                            .forEach(number -> system.send(new Till.Open(number), new Till.Sell())));
                }
            };
        }

        @Bean
        PanicListener panics() {
            return new PanicListener() {
                @Override
                public void onPanic(Panic panic) {
                    PANICS.add(panic);
                }
            };
        }
    }

    private ActorSystem start(String... more) {
        pods.add(new SpringApplicationBuilder(Shop.class)
                .properties("kay.store.type=jdbc", "kay.commits.enabled=true", "kay.cluster.enabled=true",
                        "kay.cluster.domains=3", "kay.cluster.machine=shop-" + UUID.randomUUID(),
                        "kay.cluster.port=" + FreePorts.two(), "kay.cluster.detection=2m", "kay.ask.timeout=2m",
                        "kay.inbox.max-wait=2m", "kay.store.jdbc.timeout=2m", "kay.failures.policy=panic",
                        "kay.panic.scope=instance",
                        "server.port=0", "server.address=127.0.0.1", "management.endpoints.web.exposure.include=kay",
                        "management.endpoint.kay.access=unrestricted", "management.endpoint.kay.timeout=1m")
                .properties(more)
                .run());
        return pods.getLast().getBean(ActorSystem.class);
    }

    @AfterEach
    void stopAll() {
        pods.forEach(ConfigurableApplicationContext::close);
        pods.clear();
    }

    private static void assertSales(ActorSystem system, int each) {
        assertThat(system.collect(system.all(Till.class), new Till.Sales(), Collectors.<Integer>toList()).join())
                .hasSize(TILLS)
                .containsOnly(each);
    }

    @Test
    void threePodsShareTheDomainsAndLeaveThemToTheNext(@TempDir Path export, @TempDir Path raft) {
        String noWeb = "spring.main.web-application-type=none";
        ActorSystem first = start("kay.memory-limit=256MB");
        List.of(first, start(noWeb), start(noWeb)).forEach(pod -> pod.send(pod.all(Till.class), new Till.Sell()));

        assertSales(first, 4);
        assertThat(pods).allSatisfy(pod -> assertThat(pod.getBean(ClusteredSystem.class).systems()).hasSize(1));
        MeterRegistry meters = pods.getFirst().getBean(MeterRegistry.class);
        assertThat(meters.get("kay.memory.limit").gauge().value()).isEqualTo(256 << 20);
        assertThat(meters.get("kay.memory.used").gauge().value()).isBetween(1.0, 64e6);
        assertThat(meters.get("kay.cluster.pods.missing").gauge().value()).isZero();
        assertPanicsAreShownAndResolved(first);
        stopAll();

        assertSales(start(noWeb), 4);
        assertThatThrownBy(() -> start(noWeb, "kay.store.export-to=" + export)).hasStackTraceContaining("exported");
        assertSales(start(noWeb, "kay.store.import-from=" + export, "kay.store.jdbc.schema=imported"), 4);
        assertSales(start(noWeb, "kay.store.type=directory", "kay.snapshot.directory=" + export, "kay.cluster.domains=",
                "kay.cluster.machine=kay-0", "kay.cluster.directory=" + raft), 4);
    }

    private void assertPanicsAreShownAndResolved(ActorSystem system) {
        RestClient kay = RestClient.create("http://127.0.0.1:"
                + pods.getFirst().getEnvironment().getProperty("local.server.port") + "/actuator/kay/");
        assertThat(kay.get().uri("types/Till/find?limit=0").retrieve().body(String.class))
                .contains("\"count\":" + TILLS);
        assertThat(kay.post().uri("snapshots").body(Map.of()).retrieve().body(String.class)).contains("\"instances\"");
        MeterRegistry meters = pods.getFirst().getBean(MeterRegistry.class);
        await().atMost(Duration.ofMinutes(2))
                .until(() -> meters.get("kay.snapshot.taken").functionCounter().count() > 0);
        assertThat(meters.get("kay.commits.written").functionCounter().count()).isPositive();
        system.send(system.all(Till.class), new Till.Jam());
        await().atMost(Duration.ofMinutes(2)).until(() -> PANICS.size() == TILLS);

        assertThat(kay.get().uri("cluster/panics").retrieve().body(String.class))
                .contains(PANICS.stream().map(panic -> "\"number\":" + panic.number() + ",").toList());
        assertThat(pods.getFirst().getBean(KayClusterHealthIndicator.class).health().toString())
                .as("Panics of instances are below kay.panic.health-scope")
                .doesNotContain("panicked");
        long own = system.panics().getFirst().number();
        kay.post().uri("panics/" + own).body(Map.of("action", "skip-message")).retrieve().toBodilessEntity();

        assertThat(pods.stream().mapToLong(pod -> pod.getBean(ActorSystem.class).resume().join()).sum())
                .isEqualTo(TILLS - 1);
    }

    @Test
    void whatDoesNotGoWithFixedDomainsIsRefused() {
        var runner = new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(KayAutoConfiguration.class, KayClusterAutoConfiguration.class))
                .withPropertyValues("kay.packages=io.kay.fronts", "kay.cluster.enabled=true", "kay.cluster.domains=3",
                        "kay.cluster.machine=a");

        Map.of("domains=3", "no database keeps the domains", "domains=63", "must be 1 to 62", "voters=a",
                "the database decides", "discovery.jdbc=true", "find each other in the database")
                .forEach((property, text) -> runner.withPropertyValues("kay.cluster." + property)
                        .run(context -> assertThat(context).getFailure().hasStackTraceContaining(text)));
        assertThatThrownBy(() -> start("kay.cluster.domains=", "kay.store.jdbc.schema=unused",
                "spring.main.web-application-type=none")).hasStackTraceContaining("needs a fixed number of domains");
    }
}
