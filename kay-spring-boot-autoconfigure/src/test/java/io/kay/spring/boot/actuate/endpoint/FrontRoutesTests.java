package io.kay.spring.boot.actuate.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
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
import io.kay.fixtures.FreePorts;
import io.kay.fixtures.Slow;
import io.kay.vault.Safe;

/** The endpoint of a pod, whose own system has no instances, beside a second pod. */
@Timeout(600)
@Testcontainers(disabledWithoutDocker = true)
@Slow
class FrontRoutesTests {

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

    private static RunningCity pod(String name) {
        return new RunningCity(new Class<?>[] {Connected.class}, "kay.packages=io.kay.vault", "kay.workers=1",
                "kay.store.type=jdbc", "kay.store.jdbc.timeout=1m", "kay.commits.enabled=true",
                "kay.cluster.enabled=true", "kay.cluster.domains=2", "kay.cluster.machine=" + name,
                "kay.cluster.host=127.0.0.1", "kay.cluster.port=" + FreePorts.two(), "kay.cluster.detection=1m",
                "management.endpoint.kay.show-values=always", "management.endpoint.kay.access=unrestricted",
                "kay.failures.policy=panic");
    }

    @Test
    void aFrontAnswersForItsPodAndForAllDomainsAlsoAfterAMove() throws Exception {
        try (RunningCity first = pod("pod-a")) {
            EndpointClient kay = new EndpointClient(first);
            List<Id<Safe>> safes =
                    IntStream.range(0, 40).mapToObj(n -> EndpointClient.build(first, "s" + n, n)).toList();
            await().forever().until(() -> kay.json("system").get("instances").asInt() == 40);
            assertThat(kay.json("types/Safe").at("/counters/instances").asInt()).isEqualTo(40);

            try (RunningCity second = pod("pod-b")) {
                for (String view : List.of("cluster/pages", "cluster/system", "types/Safe/top/weight")) {
                    await().forever()
                            .until(() -> kay.json(view).get("domains").findValuesAsString("machine"),
                                    machines -> machines.containsAll(List.of("pod-a", "pod-b")));
                }
                assertThat(kay.csv("types/Safe/export.csv?order=weight", "id"))
                        .isEqualTo(safes.stream().map(Id::toString).toList());
                assertThat(kay.csv("types/Safe/export.csv", "id")).hasSize(40);
                assertThat(safes.stream().map(kay.column("types/Safe/column/weight?to=254")::of))
                        .isEqualTo(IntStream.rangeClosed(1, 40).boxed().toList());

                int moved = second.context().getBean(ClusteredSystem.class).systems().getFirst().domain();
                Id<Safe> safe = safes.stream().filter(id -> Id.domain(id.bits()) == moved).findFirst().orElseThrow();
                try (var stream = kay.open("types/Safe/keys/s" + safes.indexOf(safe) + "/events")) {
                    assertThat(stream.event("instance").get("id").asString()).isEqualTo(safe.toString());
                    first.system().send(safe, new Safe.Crack("on purpose"));
                    assertThat(stream.event("message").get("outcome").asString()).isEqualTo("PANICKED");
                    await().forever().until(() -> kay.text("panics").contains("on purpose"));
                    for (String which : List.of("instances/" + safe, "keys/s" + safes.indexOf(safe))) {
                        assertThat(kay.json("types/Safe/" + which + "/diagnosis").get("summary").asString())
                                .startsWith("It is stuck because its handler threw");
                    }
                    assertThat(first.post("/actuator/kay/cluster/domains/" + moved + "/panics/1",
                            "{\"action\": \"skip-message\"}").statusCode()).isEqualTo(200);
                    assertThat(stream.event("message").get("type").asString()).isEqualTo("the resolution of panic 1");
                    second.context().close();
                    assertThat(stream.event("end").get("end").asString()).isEqualTo("STOPPED");
                }
                await().forever().until(() -> kay.answer("types/Safe/instances/" + safe).startsWith("200"));
            }
        }
    }
}
