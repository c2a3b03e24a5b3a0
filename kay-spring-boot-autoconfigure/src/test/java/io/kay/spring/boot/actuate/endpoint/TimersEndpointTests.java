package io.kay.spring.boot.actuate.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;

import io.micrometer.core.instrument.MeterRegistry;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.Show;
import tools.jackson.databind.JsonNode;

import io.kay.Id;
import io.kay.NamedTimer;
import io.kay.city.RunningCity;
import io.kay.fixtures.Slow;
import io.kay.till.Till;

/** Timers, alarms and handles as an operator sees them. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Slow
class TimersEndpointTests {

    private static final String TIMERS = "/actuator/kay/timers";
    private static final String CANCEL = "{\"action\": \"cancel\"}";
    private static final Duration DAY = Duration.ofDays(1);

    private RunningCity shop;
    private Id<Till> till;

    @BeforeAll
    void start() {
        shop = new RunningCity("kay.packages=io.kay.till", "management.endpoint.kay.show-values=always",
                "management.endpoint.kay.access=unrestricted");
        till = shop.system().trySpawn(new Till.Open()).join();
    }

    @BeforeEach
    void setThreeTimers() {
        shop.system().timers().forEach(NamedTimer::cancel);
        shop.system().timer("report").sendEvery(DAY, till, new Till.Ring(1));
        shop.system().timer("cart/ann ä").sendAfter(DAY, till, new Till.Ring(2));
        shop.system().sendAfter(DAY, till, new Till.Ring(3));
    }

    @AfterAll
    void stop() {
        shop.close();
    }

    private double meter(String name) {
        return shop.context().getBean(MeterRegistry.class).get(name).gauge().value();
    }

    @Test
    void timersAreListedInPages() throws Exception {
        JsonNode first = shop.json(TIMERS + "?limit=2");
        JsonNode last = shop.json(TIMERS + "?limit=2&cursor=" + first.get("next").asString());
        JsonNode report = shop.json(TIMERS + "/report");

        assertThat(first.get("total").asInt()).isEqualTo(3);
        assertThat(first.findValuesAsString("name")).containsExactly("cart/ann ä", "report");
        assertThat(last.findValuesAsString("name")).singleElement().asString().startsWith("#");
        assertThat(last.has("next")).isFalse();
        assertThat(report.toString()).contains("PT24H", till.toString(), Till.Ring.class.getName(),
                shop.system().timer("report").pending().orElseThrow().due().toString());
    }

    @Test
    void eachListedTimerCanBeCancelled() throws Exception {
        assertThat(meter("kay.timers")).isEqualTo(3);
        assertThat(meter("kay.timers.bytes")).isPositive();

        for (String name : shop.json(TIMERS).findValuesAsString("name")) {
            String path = new URI(null, null, TIMERS + "/" + name, null).toASCIIString();
            assertThat(shop.post(path, CANCEL).statusCode()).as(path).isEqualTo(200);
            assertThat(shop.post(path, CANCEL).statusCode()).as(path).isEqualTo(404);
        }

        assertThat(shop.system().timers()).isEmpty();
        assertThat(meter("kay.timers")).isZero();
    }

    @Test
    void aBadRequestChangesNothing() throws Exception {
        for (String rest : List.of("?limit=1001", "?cursor=-1", "/" + "x".repeat(201))) {
            assertThat(shop.get(TIMERS + rest).statusCode()).as(rest).isEqualTo(400);
        }
        assertThat(shop.post(TIMERS + "/report", "{}").statusCode()).isEqualTo(400);
        assertThat(shop.post(TIMERS + "/%230-999-999-999", CANCEL).statusCode()).isEqualTo(404);
        assertThat(shop.json(TIMERS + "?cursor=999999999").get("timers")).isEmpty();
        assertThat(shop.system().timers()).hasSize(3);
    }

    @Test
    void chosenNamesAreMaskedLikeValues() {
        KayEndpointWebExtension masked =
                new KayEndpointWebExtension(shop.context().getBean(KayEndpoint.class), Show.NEVER, Set.of());

        assertThat(masked.find(SecurityContext.NONE, new String[] {"timers"}, null, null, null, null, null, null, null,
                null).getBody()).asString().contains("name=******", "name=#").doesNotContain("ann", "report");
    }

    @Test
    void anInstanceShowsItsAlarmsAndHandles() throws Exception {
        String path = "/actuator/kay/types/Till/instances/" + till;
        assertThat(shop.get(path).body()).contains("\"closing\":\"not set\"", "\"waiting\":\"Answer[none]\"");

        var _ = shop.system().ask(till, new Till.Close(Instant.parse("2999-01-01T00:00:00Z")));

        await().untilAsserted(() -> assertThat(shop.get(path).body())
                .contains("\"closing\":\"2999-01-01T00:00:00Z\"", "\"waiting\":\"Answer[ask "));
    }
}
