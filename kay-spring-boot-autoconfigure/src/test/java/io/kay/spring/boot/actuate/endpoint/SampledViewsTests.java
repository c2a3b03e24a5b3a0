package io.kay.spring.boot.actuate.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

import io.kay.ActorSystem;
import io.kay.Id;
import io.kay.city.RunningCity;
import io.kay.fixtures.Slow;
import io.kay.parrots.Parrot;

/** The sampled views over HTTP, with values and without. */
@Slow
class SampledViewsTests {

    private static final String KAY = "/actuator/kay/";
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @ParameterizedTest
    @CsvSource({"servlet, always, marker", "reactive, never, ******"})
    void eachViewShowsTheTrafficAndObeysMasking(String stack, String show, String shown) throws Exception {
        try (RunningCity zoo = new RunningCity(new Class<?>[0],
                "kay.packages=io.kay.parrots",
                "spring.main.web-application-type=" + stack, "management.endpoint.kay.show-values=" + show)) {
            ActorSystem system = zoo.system();
            Id<Parrot> parrot = system.findOrSpawn(new Parrot.Hatch("marker 1")).join();
            system.send(system.actors(Parrot.class).key("marker"), new Parrot.Hear("marker"));
            system.timer("marker").sendEvery(Duration.ofMillis(20), parrot, new Parrot.Hear("marker"));
            String watch = "types/Parrot/instances/" + parrot + "/watch?events=4";
            boolean masked = show.equals("never");

            await().atMost(TIMEOUT).untilAsserted(() -> {
                assertTraffic(zoo);
                JsonNode letter = zoo.json(KAY + "dead-letters").at("/groups/0/samples/0");
                assertThat(letter.toString()).contains("\"key\":\"" + shown, "\"words\":\"" + shown);
                assertThat(zoo.json(KAY + watch).get("messages")).anySatisfy(call -> {
                    assertThat(call.at("/sender/kind").asString()).isEqualTo("TIMER");
                    assertThat(call.at("/sent/0/message/words").asString()).isEqualTo(shown);
                    assertThat(call.at("/sent/0/recipient").asString()).isEqualTo(masked ? shown : parrot.toString());
                });
            });
            JsonNode due = zoo.json(KAY + "due");
            assertThat(due.findValuesAsString("name")).containsExactly(Parrot.Hear.class.getName(), "dawn");
            assertThat(due.at("/groups/1/due").toString()).isEqualTo(masked ? "" : "[0,0,0,0,0,0,0,1]");
            if (masked) {
                for (String path : List.of("rates", "flow", "handlers", "due", "dead-letters", watch)) {
                    assertThat(zoo.get(KAY + path).body()).as(path).doesNotContain("marker");
                }
            }
            for (String path : List.of("flow?seconds=61", "handlers?seconds=x", "dead-letters?limit=0")) {
                assertThat(zoo.get(KAY + path).statusCode()).as(path).isEqualTo(400);
            }
            assertThat(zoo.get(KAY + "types/Dodo/handlers").statusCode()).isEqualTo(404);
        }
    }

    private static void assertTraffic(RunningCity zoo) throws Exception {
        assertThat(zoo.json(KAY + "rates").get("types")).filteredOn(type -> type.toString().contains("\"Parrot\""))
                .singleElement()
                .satisfies(parrots -> assertThat(parrots.get("handled")).anyMatch(rate -> rate.asDouble() > 0));
        assertThat(zoo.json(KAY + "flow").get("edges")).anySatisfy(edge -> {
            assertThat(edge.get("from").toString()).isEqualTo("{\"kind\":\"ACTOR\",\"type\":\"Parrot\"}");
            assertThat(edge.get("message").asString()).isEqualTo(Parrot.Repeat.class.getName());
            assertThat(edge.get("perSecond").asDouble()).isPositive();
        });
        assertThat(zoo.json(KAY + "types/Parrot/handlers").findValuesAsString("message"))
                .contains(Parrot.Hear.class.getName(), Parrot.Repeat.class.getName());
    }
}
