package com.example.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.client.RestClient;

/** A panel of Grafana whose meter does not exist only says that it has no data. */
@Timeout(300)
@Tag("slow")
class DashboardTests {

    private static final Pattern METER = Pattern.compile("\\bkay_\\w+");

    @TempDir private Path data;

    private String meters() {
        try (ConfigurableApplicationContext application = SpringApplication.run(TelemetryApplication.class,
                "--server.port=0", "--kay.snapshot.directory=" + data, "--telemetry.devices=1")) {
            String port = application.getEnvironment().getRequiredProperty("local.server.port");
            return Objects.requireNonNull(RestClient.create("http://localhost:" + port)
                    .get()
                    .uri("/actuator/prometheus")
                    .retrieve()
                    .body(String.class));
        }
    }

    @Test
    void theApplicationHasAllMetersOfTheDashboard() throws IOException {
        String dashboard = Files.readString(Path.of("grafana/dashboards/kay.json"));

        assertThat(METER.matcher(dashboard).results().map(MatchResult::group).distinct()).hasSizeGreaterThan(10)
                .isSubsetOf(METER.matcher(meters()).results().map(MatchResult::group).toList());
    }
}
