package io.kay.spring.boot.actuate.endpoint;

import static io.kay.spring.boot.actuate.endpoint.EndpointClient.build;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;

import com.example.hot.Printer;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.context.annotation.Bean;
import tools.jackson.databind.JsonNode;

import io.kay.ActorSystem;
import io.kay.Id;
import io.kay.city.RunningCity;
import io.kay.fixtures.Slow;
import io.kay.vault.Safe;

/** The hot, backlogged and large instances of one machine. */
@Timeout(300)
@Slow
class RankingRoutesTests {

    private static final RunningCity CITY = new RunningCity(new Class<?>[] {Secrets.class},
            "kay.packages=io.kay.vault,com.example.hot", "kay.failures.policy=panic", "kay.panic.scope=instance",
            "management.endpoint.kay.show-values=always");

    private final EndpointClient kay = new EndpointClient(CITY);
    private final ActorSystem system = CITY.system();

    static class Secrets {

        @Bean
        SanitizingFunction secrets() {
            return SanitizingFunction.sanitizeValue().ifKeyEquals("Printer.password", "Printer.place.room");
        }
    }

    private static ConditionFactory eventually() {
        return await().atMost(Duration.ofMinutes(1));
    }

    @AfterAll
    static void stop() {
        CITY.close();
    }

    @Test
    void theHotInstanceIsListedWithItsKeyAndItsShareOfTheType() throws Exception {
        Id<Safe> hot = build(CITY, "hot", 1);
        Id<Safe> other = build(CITY, "other", 2);

        eventually().untilAsserted(() -> {
            for (int call = 0; call < 100; call++) {
                system.ask(call % 10 < 7 ? hot : other, new Safe.Weigh()).join();
            }
            JsonNode first = kay.json("hot?limit=1&shared=false").get("instances").path(0);
            assertThat(first.path("key").asString()).isEqualTo("hot");
            assertThat(first.get("id").asString()).isEqualTo(hot.toString());
            assertThat(first.get("share").asDouble()).isBetween(0.65, 0.75);
        });
        assertThat(kay.json("types/Safe/hot").get("unit").asString()).isEqualTo("calls/s");
        assertThat(kay.json("types/Coin/hot").get("instances")).isEmpty();
    }

    @Test
    void aHandlerThatHangsHidesNoBacklogOfOthers() throws Exception {
        Id<Safe> stuck = build(CITY, "stuck", 1);
        Id<Printer> printer = system.findOrSpawn(new Printer.Install(new Printer.Place(1, 1), "")).join();
        system.send(stuck, new Safe.Crack("on purpose"));
        for (int i = 0; i < 5; i++) {
            system.send(stuck, new Safe.Scrap());
        }
        eventually().until(() -> kay.json("backlogged").at("/instances/0/value").asInt(0) == 5);
        CountDownLatch jam = new CountDownLatch(1);
        CountDownLatch jammed = new CountDownLatch(1);
        Printer.JAM.set(() -> {
            jammed.countDown();
            await().forever().until(() -> jam.getCount() == 0);
        });
        try {
            system.send(printer, new Printer.Jam());
            jammed.await();
            system.send(printer, new Printer.Jam());

            eventually().untilAsserted(() -> {
                JsonNode answer = kay.json("backlogged?shared=false");
                assertThat(answer.at("/instances/0").toString())
                        .contains("\"key\":\"stuck\"", "\"value\":5.0", "\"status\":\"PAUSED\"", "oldestMillis");
                assertThat(answer.get("types")).filteredOn(type -> type.get("notCounted").asInt() > 0)
                        .map(type -> type.get("type").asString())
                        .containsExactly("Printer");
            });
        } finally {
            jam.countDown();
        }
    }

    @Test
    void theLargestIsListedButNeitherTheSizeOfAMaskedOrHiddenFieldNorAMaskedPartOfAKey() throws Exception {
        system.send(build(CITY, "large", 1), new Safe.Fill("x".repeat(10_000), 1, Map.of()));
        system.findOrSpawn(new Printer.Install(new Printer.Place(2, 987_654), "p".repeat(50_000))).join();
        system.findOrSpawn(new Printer.Install(new Printer.Place(3, 987_654), "p")).join();

        eventually().untilAsserted(() -> { // a busy partition may not tell a key in time
            JsonNode largest = kay.json("large?limit=1").at("/instances/0");
            JsonNode printers = kay.json("types/Printer/large");

            assertThat(largest.path("key").asString()).isEqualTo("large");
            assertThat(largest.get("value").asInt()).isBetween(20_000, 30_000);
            assertThat(printers.at("/types/0/masked").toString()).isEqualTo("[\"password\",\"token\"]");
            assertThat(printers.get("instances")).hasSizeGreaterThan(1).allSatisfy(row -> {
                assertThat(row.get("value")).isEqualTo(printers.at("/instances/0/value"));
                assertThat(row.path("key").asString()).isEqualTo("******");
            });
        });
    }

    @Test
    void aWrongRequestIsToldWhatWouldBeRight() throws Exception {
        assertThat(kay.answer("hot?limit=101")).startsWith("400").contains("limit must be a number from 1 to 100");
        assertThat(kay.answer("large?where=x")).startsWith("400").contains("it takes limit, shared, seconds");
        assertThat(kay.answer("types/Saef/backlogged")).startsWith("404").contains("Safe");
    }
}
