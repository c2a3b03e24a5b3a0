package io.kay.spring.boot.actuate.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

import io.micrometer.core.instrument.MeterRegistry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;
import tools.jackson.databind.JsonNode;

import io.kay.Id;
import io.kay.city.RunningCity;
import io.kay.city.RunningCluster;
import io.kay.fixtures.Slow;
import io.kay.inspect.Inspector;
import io.kay.parking.ParkedMessage;
import io.kay.parking.ParkedMessages;
import io.kay.spring.boot.health.KayHealthIndicator;
import io.kay.vault.Safe;

/** Parked messages as an operator sees them. */
@Slow
@Timeout(600)
class ParkedEndpointTests {

    private static final String PARKED = "/actuator/kay/parked";
    private static final String RETRY = "{\"action\": \"retry\"}";
    private static final String DROP = "{\"action\": \"drop\"}";

    private static void crack(RunningCity city, Id<Safe> safe) {
        city.system().send(safe, new Safe.Crack("a secret"));
        city.system().ask(safe, new Safe.Weigh()).join();
    }

    @Test
    void theyAreListedCountedRetriedAndDroppedAndTheSystemStaysUp() throws Exception {
        try (RunningCity city = new RunningCity("kay.packages=io.kay.vault", "kay.failures.park=Safe.Crack",
                "management.endpoint.kay.access=unrestricted")) {
            Id<Safe> safe = EndpointClient.build(city, "s", 1);
            crack(city, safe);
            crack(city, safe);
            JsonNode page = city.json(PARKED + "?limit=1");
            String id = page.at("/parked/0/id").asString();

            assertThat(page.get("total").asInt()).isEqualTo(2);
            assertThat(page.get("parked")).hasSize(1);
            assertThat(city.json(PARKED + "/" + id).toString()).contains(safe.toString(), "weight", "******")
                    .doesNotContain("a secret");
            assertThat(city.json(PARKED + "/classes/Safe.Fill").get("total").asInt()).isZero();
            assertThat(city.context().getBean(MeterRegistry.class).get("kay.messages.parked").gauge().value())
                    .isEqualTo(2);
            Health health = city.context().getBean(KayHealthIndicator.class).health();
            assertThat(health.getStatus()).isEqualTo(Status.UP);
            assertThat(health.getDetails()).containsEntry("parked", 2L);

            assertThat(city.post(PARKED, "{\"action\": \"skip\"}").statusCode()).isEqualTo(400);
            assertThat(city.post(PARKED, "{\"action\": \"drop\", \"class\": \"Fill\"}").statusCode()).isEqualTo(400);
            assertThat(city.post(PARKED + "/types/Sofa", DROP).statusCode()).isEqualTo(404);
            assertThat(city.post(PARKED + "/" + id, DROP).statusCode()).isEqualTo(200);
            assertThat(city.post(PARKED + "/" + id, DROP).statusCode()).isEqualTo(404);
            assertThat(city.post(PARKED + "/classes/Safe.Crack", RETRY).body()).contains("\"messages\":1");
            city.system().ask(safe, new Safe.Weigh()).join();
            assertThat(city.json(PARKED + "/types/Safe").at("/parked/0/attempts").asInt()).isEqualTo(2);
        }
    }

    /** The first machine parks nothing, as in a rolling update. The second shows no values, and allows no changes. */
    @Test
    void oneMachineReachesAllDomainsAndEachAppliesItsOwnRules(@TempDir Path directory) throws Exception {
        try (RunningCluster cluster = new RunningCluster(directory, "kay.packages=io.kay.vault",
                "kay.cluster.detection=1m", "kay.failures.park=${park.${kay.cluster.machine}:Safe.Crack}",
                "park.city-0=", "management.endpoint.kay.show-values=${show.${kay.cluster.machine}:always}",
                "show.city-1=never", "management.endpoint.kay.access=${access.${kay.cluster.machine}:unrestricted}",
                "access.city-1=read-only", "kay.failures.policy=panic")) {
            RunningCity first = cluster.cities().getFirst();
            await().forever().until(() -> first.json(PARKED).get("domains").size() == 3);
            Set<Integer> left = new HashSet<>(
                    cluster.cities().stream().skip(1).map(city -> city.system().domain()).toList());
            for (int n = 0; !left.isEmpty(); n++) {
                Id<Safe> safe = EndpointClient.build(first, "s" + n, n);
                if (left.remove(Id.domain(safe.bits()))) {
                    crack(first, safe);
                }
            }
            ParkedMessages parked = first.context().getBean(ParkedMessages.class);

            assertThat(first.context().getBean(Inspector.class).type("KayParked")).isEmpty();
            assertThat(parked.list(10).join()).hasSize(2)
                    .allMatch(one -> one.message().equals(Optional.of(new Safe.Crack("a secret"))));
            assertThat(first.json(PARKED).toString()).containsOnlyOnce("a secret");
            for (ParkedMessage one : parked.list(10).join()) {
                assertThat(first.json(PARKED + "/" + one.id()).at("/parked/id").asString()).isEqualTo(one.id());
            }

            var refused = first.post(PARKED, DROP);
            assertThat(refused.statusCode()).isEqualTo(403);
            assertThat(refused.body()).contains("applied to 1 messages", "city-1");
            assertThat(parked.drop(_ -> true).join()).isOne();
            assertThat(parked.count().join()).isZero();
        }
    }
}
