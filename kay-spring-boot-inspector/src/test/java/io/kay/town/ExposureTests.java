package io.kay.town;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.http.ResponseEntity;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.client.RestClient;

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

    @Test
    void actuatorLinksToThePageWhichNamedOriginsMayEmbed() {
        try (Town town = Town.start("management.endpoint.kayui.frame-ancestors=https://admin.example")) {
            assertThat(get(town.url("/actuator")).getBody()).contains(town.url("/actuator/kayui"));
            assertThat(get(town.url("/actuator/kayui")).getHeaders().getFirst("Content-Security-Policy"))
                    .endsWith("frame-ancestors https://admin.example");
        }
    }
}
