package io.kay.spring.boot.actuate.endpoint;

import static io.kay.spring.boot.actuate.endpoint.EndpointClient.build;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import tools.jackson.databind.JsonNode;

import io.kay.Id;
import io.kay.city.RunningCity;
import io.kay.city.RunningCluster;
import io.kay.engine.Engine;
import io.kay.fixtures.Slow;
import io.kay.internal.link.DomainCallException;
import io.kay.vault.Coin;
import io.kay.vault.Safe;

/** One machine answers for three. The second masks the pins of locks, and allows no changes. */
@Timeout(600)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Slow
class ClusterRoutesTests {

    private final List<Id<Safe>> safes = new ArrayList<>();
    private RunningCluster cluster;
    private RunningCity first;
    private EndpointClient kay;

    static class Pins {

        @Bean
        SanitizingFunction pins(Environment environment) {
            return SanitizingFunction.sanitizeValue()
                    .ifKeyEndsWith("city-1".equals(environment.getProperty("kay.cluster.machine")) ? ".pin" : ".none");
        }
    }

    @BeforeAll
    void start(@TempDir Path directory) {
        cluster = new RunningCluster(directory, "kay.packages=io.kay.vault", "kay.cluster.detection=1m",
                "spring.main.sources=" + Pins.class.getName(), "management.endpoint.kay.show-values=always",
                "management.endpoint.kay.access=${access.${kay.cluster.machine}:unrestricted}",
                "access.city-1=read-only", "kay.failures.policy=panic");
        first = cluster.cities().getFirst();
        kay = new EndpointClient(first);
        await().atMost(Duration.ofMinutes(2)).until(() -> kay.json("cluster/system").get("domains").size() == 3);
        while (safes.size() < 30 || safes.stream().map(id -> Id.domain(id.bits())).distinct().count() < 3) {
            safes.add(build(first, "s" + safes.size(), safes.size()));
        }
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    private String below(int machine) {
        return "cluster/domains/" + cluster.cities().get(machine).system().domain() + "/";
    }

    private List<Id<Safe>> on(int machine) {
        return safes.stream()
                .filter(id -> Id.domain(id.bits()) == cluster.cities().get(machine).system().domain())
                .toList();
    }

    @Test
    void queriesColumnsAndExportsCoverAllDomainsOrOne() throws Exception {
        List<String> ids = safes.stream().map(Id::toString).toList();
        assertThat(kay.json("types/Safe/find?order=weight&limit=30").findValuesAsString("id"))
                .isEqualTo(ids.subList(0, 30));
        assertThat(kay.json("types/Safe/groups?sum=weight&where=weight < 30").at("/groups/0/sum").asInt())
                .isEqualTo(435);
        assertThat(kay.csv("types/Safe/export.csv", "id")).containsExactlyInAnyOrderElementsOf(ids);
        assertThat(kay.csv("types/Safe/export.csv?order=weight desc", "id")).isEqualTo(ids.reversed());
        try (var stream = kay.open("types/Safe/column/weight/events?to=254")) {
            assertThat(safes.stream().limit(30).map(stream.picture()::of))
                    .isEqualTo(IntStream.rangeClosed(1, 30).boxed().toList());
        }
        assertThat(kay.column("types/Coin/column/serial").header().get("domains")).hasSize(3);
        assertThat(kay.column(below(2) + "types/Safe/column").alive()).isEqualTo(on(2).size());
        assertThat(kay.json(below(2) + "types/Safe/find").get("count").asInt()).isEqualTo(on(2).size());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"system", "pages", "rates", "memory", "flow", "handlers", "due", "dead-letters", "types/Safe",
                    "types/Safe/handlers", "types/Safe/statistics/weight", "types/Safe/top/weight",
                    "types/Safe/partitions/0/queue"})
    void eachDomainAnswersAnyView(String path) throws Exception {
        assertThat(kay.json("cluster/" + path).get("domains")).map(one -> one.get("machine").asString())
                .containsExactlyInAnyOrder("city-0", "city-1", "city-2");
    }

    @Test
    void rankingsAreOneListWithSharesOfTheWholeAndNameAMachineThatLacksThem() throws Exception {
        List<Id<Safe>> ranked = List.of(on(2).getFirst(), on(0).getFirst(), on(1).getFirst());
        await().forever().untilAsserted(() -> {
            for (int call = 0; call < 100; call++) {
                first.system().ask(ranked.get(call % 10 < 7 ? 0 : call % 10 < 9 ? 1 : 2), new Safe.Weigh()).join();
            }
            JsonNode hot = kay.json("hot?limit=3&shared=false");
            assertThat(hot.findValuesAsString("key"))
                    .isEqualTo(ranked.stream().map(id -> "s" + safes.indexOf(id)).toList());
            assertThat(hot.at("/instances/0/share").asDouble()).isBetween(0.65, 0.75);
            assertThat(kay.json(below(2) + "types/Safe/hot").at("/instances/0/share").asDouble(0)).isGreaterThan(0.9);
        });
        assertThat(kay.json("cluster/types/Safe/large?limit=100").get("instances")).hasSameSizeAs(safes);

        cluster.cities()
                .get(1)
                .context()
                .getBean(Engine.class)
                .endpoint()
                .calls()
                .serve(Rankings.NAME,
                        _ -> CompletableFuture
                                .failedFuture(new DomainCallException(DomainCallException.Reason.UNSUPPORTED,
                                        "It lacks the endpoint")));

        JsonNode large = kay.json("large?limit=100");
        assertThat(large.get("instances")).hasSize(safes.size() - on(1).size());
        assertThat(large.get("unanswered").findValuesAsString("machine")).containsExactly("city-1");
    }

    @Test
    void whatOneMachineMasksStaysMaskedOnTheOthers() throws Exception {
        for (String path : List.of("find?where=lock.pin = 1", "groups/lock.pin", "column/lock.pin")) {
            assertThat(kay.answer("types/Safe/" + path)).startsWith("403");
            assertThat(kay.answer(below(2) + "types/Safe/" + path)).startsWith("200");
        }
        assertThat(kay.csv("types/Safe/export.csv?order=weight", "lock.pin"))
                .isEqualTo(safes.stream().map(id -> on(1).contains(id) ? "******" : "" + safes.indexOf(id)).toList());
    }

    @Test
    void anInstanceIsWatchedWhereItLives() throws Exception {
        Id<Safe> safe = on(1).getFirst();
        try (var stream = kay.open("types/Safe/keys/s" + safes.indexOf(safe) + "/events")) {
            assertThat(stream.event("instance").at("/state/lock/pin").asString()).isEqualTo("******");
            first.system().send(safe, new Safe.Fill("far away", safes.indexOf(safe), Map.of()));
            assertThat(stream.event("message").at("/message/text").asString()).isEqualTo("far away");
        }
    }

    @Test
    void aPanicIsResolvedFromAfarIfBothMachinesAllowIt() throws Exception {
        String skip = "{\"action\": \"skip-message\"}";
        first.system().send(on(2).getFirst(), new Safe.Crack("on purpose"));
        await().forever().until(() -> kay.answer(below(2) + "panics/1").startsWith("200"));
        assertThat(kay.json("types/Safe/find").get("count").asInt()).isEqualTo(safes.size());
        assertThat(kay.text("types/Safe/keys/s" + safes.indexOf(on(2).getFirst()))).contains("" + on(2).getFirst());
        for (int n = 0; n < 10; n++) { // some belong to the panicked domain
            assertThat(kay.answer("types/Safe/keys/nobody" + n)).startsWith("404");
        }
        assertThat(kay.answer("types/Coin/keys/nobody")).startsWith("400");

        assertThat(first.post("/actuator/kay/" + below(2) + "panics/1", skip).statusCode()).isEqualTo(200);

        assertThat(cluster.cities().get(2).system().panics()).isEmpty();
        assertThat(first.post("/actuator/kay/" + below(1) + "panics", skip).body()).contains("403", "city-1");
    }
}
