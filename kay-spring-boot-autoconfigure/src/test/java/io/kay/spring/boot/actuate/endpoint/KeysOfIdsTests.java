package io.kay.spring.boot.actuate.endpoint;

import static io.kay.spring.boot.actuate.endpoint.EndpointClient.build;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.example.keys.Seat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.context.annotation.Bean;
import tools.jackson.databind.JsonNode;

import io.kay.Id;
import io.kay.city.RunningCity;
import io.kay.city.RunningCluster;
import io.kay.depot.Crate;
import io.kay.depot.Device;
import io.kay.fixtures.Slow;
import io.kay.vault.Coin;
import io.kay.vault.Safe;

@Timeout(600)
class KeysOfIdsTests {

    static class Names {

        @Bean
        SanitizingFunction names() {
            return SanitizingFunction.sanitizeValue().ifKeyEquals("Safe.name");
        }
    }

    private static String keysOf(Stream<? extends Id<?>> ids) {
        return ids.map(Id::toString).collect(Collectors.joining(",", "keys?ids=", ""));
    }

    @Test
    void onlyKeysThatMayBeSeenAreToldAlsoDuringAPanic() throws Exception {
        try (RunningCity city = new RunningCity(new Class<?>[] {Names.class}, "kay.packages=io.kay.depot,io.kay.vault",
                "management.endpoint.kay.show-values=always", "kay.failures.policy=panic")) {
            EndpointClient kay = new EndpointClient(city);
            Id<Device> device = city.system().findOrSpawn(new Device.Install("SN 1", 30)).join();
            Id<Crate> crate = city.system().findOrSpawn(new Crate.Deliver(Long.MAX_VALUE)).join();
            Id<Safe> masked = build(city, "secret", 1);
            Id<Coin> keyless = city.system().spawn(new Coin.Mint(1));
            Id<Device> dead = city.system().findOrSpawn(new Device.Install("SN 2", 30)).join();
            city.system().send(dead, new Device.Scrap());
            assertThat(city.system().actors(Device.class).find("SN 2").join()).isEmpty();
            city.system().send(device, new Device.Break());
            await().forever().until(city.system()::isPanicked);

            assertThat(kay.text(keysOf(Stream.of(device, crate, masked, keyless, dead, device.in(9), Id.none(),
                    city.system().actors(Device.class).all()))))
                    .isEqualTo("{\"keys\":{\"%s\":\"SN 1\",\"%s\":%d},\"unanswered\":[]}", device, crate,
                            Long.MAX_VALUE);
            assertThat(kay.json("access").get("keys").toString()).contains("\"Device\":\"serial\"")
                    .doesNotContain("Coin");
            assertThat(kay.answer("keys")).startsWith("400").contains("ids is missing");
            assertThat(kay.answer("keys?ids=SN1")).startsWith("400").contains("Not an id");
            assertThat(kay.answer(keysOf(Collections.nCopies(101, device).stream()))).startsWith("400")
                    .contains("101 ids", "at most 100");
        }
    }

    @Test
    @Slow
    void aStuckHandlerHoldsUpOnlyTheKeysOfItsPartition() throws Exception {
        try (RunningCity city = new RunningCity("kay.packages=io.kay.depot,com.example.keys", "kay.workers=2",
                "management.endpoint.kay.timeout=300ms", "management.endpoint.kay.show-values=always")) {
            EndpointClient kay = new EndpointClient(city);
            Id<Device> device = city.system().findOrSpawn(new Device.Install("SN 1", 30)).join();
            Id<Seat> seat = city.system().findOrSpawn(new Seat.Mount(new Seat.Place(3, 14))).join();
            String both = keysOf(Stream.of(seat, device));
            city.system().send(seat, new Seat.Sit());
            try {
                await().forever().until(Seat.LEAVE::hasQueuedThreads);
                await().atMost(Duration.ofMinutes(1))
                        .untilAsserted(() -> assertThat(kay.text(both))
                                .startsWith("{\"keys\":{\"" + device + "\":\"SN 1\"},")
                                .contains("did not answer", "Seat.sit"));
            } finally {
                Seat.LEAVE.release();
            }
            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(kay.text(both)).contains(seat + "\":{\"row\":3,\"number\":14}"));
            assertThat(kay.text("types/Seat/export.csv?fields=id&seconds=60")).isEqualTo("id\r\n\"" + seat + "\"\r\n");
        }
    }

    @Test
    @Slow
    void eachDomainMasksForItselfAndOneThatCannotAnswerIsNamed(@TempDir Path directory) throws Exception {
        try (RunningCluster cluster = new RunningCluster(directory, "kay.packages=io.kay.vault",
                "kay.cluster.detection=1m", "show.city-1=never", "access.city-2=none",
                "management.endpoint.kay.show-values=${show.${kay.cluster.machine}:always}",
                "management.endpoint.kay.access=${access.${kay.cluster.machine}:read-only}")) {
            RunningCity first = cluster.cities().getFirst();
            EndpointClient kay = new EndpointClient(first);
            await().atMost(Duration.ofMinutes(2)).until(() -> kay.json("cluster").get("domains").size() == 3);
            Map<Integer, Id<Safe>> safes = new HashMap<>();
            for (int n = 0; safes.size() < 3; n++) {
                Id<Safe> safe = build(first, "s" + n, n);
                safes.put(Id.domain(safe.bits()), safe);
            }

            JsonNode answer = kay.json(keysOf(safes.values().stream()));

            assertThat(answer.get("keys").propertyNames())
                    .containsExactly(String.valueOf(safes.get(first.system().domain())));
            assertThat(answer.get("unanswered").findValuesAsString("machine")).containsExactly("city-2");
        }
    }
}
