package io.kay.lockers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;

import io.micrometer.core.instrument.MeterRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;
import org.testcontainers.postgresql.PostgreSQLContainer;

import io.kay.ActorSystem;
import io.kay.cluster.Cluster;
import io.kay.fixtures.FreePorts;
import io.kay.fixtures.Slow;

/** A process that never serves leaves the owner of the state alone, with all the beans that kay can make. */
@Testcontainers(disabledWithoutDocker = true)
@Slow
class FailedStartTests {

    @Container private static final PostgreSQLContainer DATABASE = new PostgreSQLContainer("postgres:17");
    private static final AtomicInteger SCHEMAS = new AtomicInteger();
    private static final String NO_WEB = "spring.main.web-application-type=none";
    private static final String TRAINING = "lockers.training=true";

    static {
        DATABASE.setPortBindings(List.of("127.0.0.1::5432"));
    }

    private final String schema = "lockers_" + SCHEMAS.incrementAndGet();
    private final List<ConfigurableApplicationContext> contexts = new ArrayList<>();

    @EnableAutoConfiguration
    static class Station {

        @Bean
        DataSource database() {
            return new DriverManagerDataSource(DATABASE.getJdbcUrl(), DATABASE.getUsername(), DATABASE.getPassword());
        }

        @Bean
        @ConditionalOnProperty(name = "lockers.caretaker", matchIfMissing = true)
        Locker.Caretaker caretaker() {
            return new Locker.Caretaker();
        }

        /** Ends the start where a training run halts: all beans are made, and none has started. */
        @Bean
        @ConditionalOnProperty("lockers.training")
        SmartLifecycle training(MeterRegistry meters, Lockers lockers) {
            return new SmartLifecycle() {
                @Override
                public void start() {
                    meters.forEachMeter(meter -> meter.measure().forEach(one -> one.getValue()));
                    throw new IllegalStateException("The training is over");
                }

                @Override
                public void stop() {}

                @Override
                public boolean isRunning() {
                    return false;
                }

                @Override
                public int getPhase() {
                    return Integer.MIN_VALUE;
                }
            };
        }
    }

    private ConfigurableApplicationContext start(String... more) {
        contexts.add(new SpringApplicationBuilder(Station.class)
                .properties("kay.store.type=jdbc", "kay.commits.enabled=true", "kay.store.jdbc.schema=" + schema,
                        "kay.ask.timeout=2m", "kay.inbox.max-wait=2m", "kay.store.jdbc.timeout=2m", "server.port=0",
                        "server.address=127.0.0.1", "management.endpoints.web.exposure.include=*",
                        "kay.browser.enabled=true", "kay.browser.require-authentication=false",
                        "kay.failures.policy=undo")
                .properties(more)
                .run());
        return contexts.getLast();
    }

    private static String[] pod(String... more) {
        List<String> all = new ArrayList<>(List.of("kay.cluster.enabled=true", "kay.cluster.domains=2",
                "kay.cluster.machine=station", "kay.cluster.detection=2m", "kay.cluster.port=" + FreePorts.two()));
        all.addAll(List.of(more));
        return all.toArray(String[]::new);
    }

    @AfterEach
    void stopAll() {
        contexts.forEach(ConfigurableApplicationContext::close);
    }

    private static int use(ConfigurableApplicationContext context) {
        return context.getBean(ActorSystem.class).ask(new Locker.Rent(1), new Locker.Use()).join();
    }

    private Long number(String query) {
        return new JdbcTemplate(new Station().database()).queryForObject(query.formatted(schema), Long.class);
    }

    @Test
    void theOwnerGoesOnUntilAnotherContextStarts() throws IOException {
        ConfigurableApplicationContext owner = start(NO_WEB);
        assertThat(use(owner)).isEqualTo(1);

        assertThatThrownBy(() -> start(TRAINING)).hasStackTraceContaining("The training is over");
        assertThatThrownBy(() -> start(NO_WEB, "lockers.caretaker=false")).hasStackTraceContaining("Caretaker");
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThatThrownBy(() -> start("server.port=" + taken.getLocalPort()))
                    .hasStackTraceContaining("PortInUseException");
            assertThatThrownBy(() -> start("management.server.address=127.0.0.1",
                    "management.server.port=" + taken.getLocalPort())).hasStackTraceContaining("PortInUseException");
        }
        assertThat(number("select max(epoch) from %s.kay_domain")).isEqualTo(1);
        assertThat(use(owner)).isEqualTo(2);

        ConfigurableApplicationContext next = start();
        assertThat(use(next)).isEqualTo(3);
        assertThat(next.getBean(Lockers.class).query().count().join()).isEqualTo(1);
        assertThat(next.getBean(MeterRegistry.class).get("kay.commits.written").functionCounter().count()).isPositive();
    }

    @Test
    void aPodWhoseStartFailsFoundsNoClusterAndClaimsNoDomain() {
        assertThatThrownBy(() -> start(pod(TRAINING))).hasStackTraceContaining("The training is over");
        assertThatThrownBy(() -> start(pod(NO_WEB, "lockers.caretaker=false"))).hasStackTraceContaining("Caretaker");
        assertThat(number("select count(*) from %s.kay_entry")).isZero();
        assertThat(number("select count(*) from %s.kay_domain")).isZero();

        ConfigurableApplicationContext pod = start(pod("kay.cluster.domains=3"));
        assertThat(use(pod)).isEqualTo(1);
        assertThat(pod.getBean(Cluster.class).domains()).hasSize(3);
        assertThat(pod.getBean(MeterRegistry.class).get("kay.cluster.machines").gauge().value()).isEqualTo(1);
    }
}
