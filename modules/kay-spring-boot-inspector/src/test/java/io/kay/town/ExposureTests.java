package io.kay.town;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.http.ResponseEntity;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.client.RestClient;

import io.kay.fixtures.Slow;

@Slow
class ExposureTests {

    private static ResponseEntity<String> get(String url) {
        return RestClient.create().get().uri(url).retrieve().toEntity(String.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"management.endpoints.web.exposure.include=kay", "management.endpoint.kay.access=none"})
    void thereIsNoPageWithoutBothEndpoints(String property) {
        try (Town town = Town.start(property)) {
            assertThatExceptionOfType(HttpClientErrorException.NotFound.class)
                    .isThrownBy(() -> get(town.url("/actuator/kayui")));
        }
    }

    @ParameterizedTest
    @ExtendWith(OutputCaptureExtension.class)
    @CsvSource({"management.endpoints.web.exposure.include=kay, 1", "management.endpoint.kayui.access=none, 0",
            "management.endpoint.kayui.access=read-only, 0"})
    void anInspectorThatIsNotExposedSaysSoOnce(String property, int times, CapturedOutput output) {
        Town.start(property, "logging.level.io.kay=info").close();

        assertThat(output.getAll().lines().filter(line -> line.contains("kayui is not exposed"))).hasSize(times);
    }

    @Test
    void actuatorLinksToThePageWhichNamedOriginsMayEmbed() {
        try (Town town = Town.start("management.endpoint.kayui.frame-ancestors=https://admin.example")) {
            assertThat(get(town.url("/actuator")).getBody()).contains(town.url("/actuator/kayui"));
            assertThat(get(town.url("/actuator/kayui")).getHeaders().getFirst("Content-Security-Policy"))
                    .endsWith("frame-ancestors https://admin.example");
        }
    }
}
