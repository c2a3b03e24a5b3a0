package com.example.telemetry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.http.MediaType;
import org.springframework.test.web.servlet.client.RestTestClient;

import io.kay.ActorSystem;
import io.kay.PanicScope;

/** The paths of the application, as a client sees them. Each test has devices of its own. */
@Timeout(300)
@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
        properties = {"telemetry.devices=0", "kay.snapshot.directory=", "kay.snapshot.interval=0",
                "kay.commits.enabled=false",
                "kay.ask.timeout=4m", "spring.mvc.async.request-timeout=4m"})
class DeviceControllerTests {

    private final String address;
    private final RestTestClient client;

    DeviceControllerTests(@LocalServerPort int port) {
        this.address = "http://localhost:" + port;
        this.client = RestTestClient.bindToServer().baseUrl(address).build();
    }

    private RestTestClient.BodyContentSpec post(String serial, double celsius) {
        return client.post()
                .uri("/devices/{serial}/readings", serial)
                .body(Map.of("celsius", celsius))
                .exchangeSuccessfully()
                .expectBody();
    }

    @Test
    void theFirstReadingInstallsItsDevice() {
        post("OSLO-1", 20).json("""
                {"serial": "OSLO-1", "limit": 60, "readings": 1, "celsius": 20, "alert": false}""");
        post("OSLO-1", 21).json("""
                {"serial": "OSLO-1", "readings": 2, "celsius": 21}""");
        client.get().uri("/devices/OSLO-1").exchangeSuccessfully().expectBody().json("""
                {"serial": "OSLO-1", "readings": 2, "celsius": 21}""");
    }

    @Test
    void aDeviceMayHaveALimitOfItsOwn() {
        client.put().uri("/devices/LIMA-1").body(Map.of("celsius", 30)).exchangeSuccessfully().expectBody().json("""
                {"serial": "LIMA-1", "limit": 30, "readings": 0, "alert": false}""");

        post("LIMA-1", 31).json("{\"alert\": true}");
        post("LIMA-1", 29).json("{\"alert\": true}");
        post("LIMA-1", 28).json("{\"alert\": false}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"NaN\"", "NaN", "\"Infinity\"", "\"-INF\"", "1e999", "1e308", "-273.16", "null", "\"\""})
    void whatIsNoTemperatureIsRefused(String celsius) {
        Stream.of(client.post().uri("/devices/BERLIN-1/readings"), client.put().uri("/devices/BERLIN-1"),
                client.put().uri("/limit"))
                .forEach(request -> request.contentType(MediaType.APPLICATION_JSON)
                        .body("{\"celsius\": " + celsius + "}")
                        .exchange()
                        .expectStatus()
                        .isBadRequest()
                        .expectBody(String.class)
                        .value(body -> assertThat(body).contains("celsius must be a number from -273.15 to 1000000")));

        client.get().uri("/devices/BERLIN-1").exchange().expectStatus().isNotFound();
    }

    @Test
    void whatNobodyInstalledIsNotFound() {
        client.get().uri("/devices/OSLO-404").exchange().expectStatus().isNotFound();
        client.get().uri("/devices/a-name-that-is-longer-than-any-key").exchange().expectStatus().isNotFound();
        client.get().uri("/sites/NOWHERE").exchange().expectStatus().isNotFound();
    }

    /** The controller lets no serial number without a site pass, but other code might. */
    @Test
    void aHandlerThatThrowsStopsNoOtherDevice(@Autowired ActorSystem system) {
        system.send(Device.installed("NOSITE"), system.actors(Device.class).message(device -> device.reading(20)));

        await().atMost(Duration.ofMinutes(4)).until(system::panics, panics -> !panics.isEmpty());
        post("OSLO-2", 20).json("{\"readings\": 1}");
        assertThat(system.panics()).allMatch(panic -> panic.scope() == PanicScope.INSTANCE);
        client.get().uri("/actuator/health").exchangeSuccessfully();
    }

    /** The answer begins with the first alert, so the device gets hot and cold until the client has heard of it. */
    @Test
    void whoListensHearsOfAlerts() {
        HttpClient http = HttpClient.newHttpClient();
        try {
            CompletableFuture<HttpResponse<Stream<String>>> answer = http
                    .sendAsync(HttpRequest.newBuilder(URI.create(address + "/alerts")).build(), BodyHandlers.ofLines());
            await().atMost(Duration.ofMinutes(4)).until(() -> {
                post("TOKYO-1", 70);
                post("TOKYO-1", 20);
                return answer.isDone();
            });

            assertThat(answer.join().body().filter(line -> line.contains("\"hot\":true")).findFirst())
                    .contains("data: {\"serial\":\"TOKYO-1\",\"celsius\":70.0,\"hot\":true}");
        } finally {
            http.shutdownNow();
        }
    }
}
