package io.kay.spring.boot.actuate.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import javax.sql.DataSource;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.jdbc.DataSourceBuilder;
import org.springframework.context.annotation.Bean;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;
import org.testcontainers.postgresql.PostgreSQLContainer;

import io.kay.Id;
import io.kay.city.RunningCity;
import io.kay.cluster.ClusteredSystem;
import io.kay.engine.Engine;
import io.kay.fixtures.FreePorts;
import io.kay.fixtures.Slow;
import io.kay.parking.ParkedMessages;
import io.kay.vault.Safe;

/** Parked messages in a rolling update of pods, of which only one has {@code kay.failures.park}. */
@Slow
@Timeout(600)
@Testcontainers(disabledWithoutDocker = true)
class ParkedOnPodsTests {

    @Container private static final PostgreSQLContainer DATABASE = new PostgreSQLContainer("postgres:17");

    static {
        DATABASE.setPortBindings(List.of("127.0.0.1::5432"));
    }

    static class Connected {

        @Bean
        DataSource database() {
            return DataSourceBuilder.create()
                    .url(DATABASE.getJdbcUrl())
                    .username(DATABASE.getUsername())
                    .password(DATABASE.getPassword())
                    .build();
        }
    }

    private static RunningCity pod(String name, String park) {
        return new RunningCity(new Class<?>[] {Connected.class}, "kay.packages=io.kay.vault", "kay.workers=1",
                "kay.failures.park=" + park, "kay.store.type=jdbc", "kay.store.jdbc.timeout=1m",
                "kay.commits.enabled=true",
                "kay.cluster.enabled=true", "kay.cluster.domains=2", "kay.cluster.machine=" + name,
                "kay.cluster.host=127.0.0.1", "kay.cluster.port=" + FreePorts.two(), "kay.cluster.detection=1m",
                "management.endpoint.kay.show-values=always", "management.endpoint.kay.access=unrestricted");
    }

    @Test
    void aFrontWithoutTheSettingReachesWhatAnotherPodHasParkedAlsoAfterThatHasLeft() throws Exception {
        try (RunningCity first = pod("pod-a", "")) {
            List<Id<Safe>> safes =
                    IntStream.range(0, 20).mapToObj(n -> EndpointClient.build(first, "s" + n, n)).toList();
            ParkedMessages parked = first.context().getBean(ParkedMessages.class);
            try (RunningCity second = pod("pod-b", "Safe.Fill")) {
                List<Engine> moved = await().forever()
                        .until(second.context().getBean(ClusteredSystem.class)::systems, systems -> !systems.isEmpty());
                Id<Safe> safe = safes.stream()
                        .filter(id -> Id.domain(id.bits()) == moved.getFirst().domain())
                        .findFirst()
                        .orElseThrow();
                first.system().send(safe, new Safe.Fill("a", 77, Map.of()));
                first.system().send(safe, new Safe.Fill("b", 78, Map.of()));
                await().forever().until(() -> parked.count().join() == 2);
                assertThat(first.json("/actuator/kay/parked").toString()).contains("77", "78");
                assertThat(first.post("/actuator/kay/parked/" + parked.list(2).join().getLast().id(),
                        "{\"action\": \"drop\"}").statusCode()).isEqualTo(200);

                second.context().close();
                assertThat(parked.retry(message -> message.is(Safe.Fill.class)).join()).isOne();
                assertThat(first.system().ask(safe, new Safe.Weigh()).join()).isEqualTo(77);
                assertThat(parked.count().join()).isZero();
            }
        }
    }
}
