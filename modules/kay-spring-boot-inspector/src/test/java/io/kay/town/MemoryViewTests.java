package io.kay.town;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import io.micrometer.core.instrument.MeterRegistry;
import org.junit.jupiter.api.Test;
import org.springframework.boot.health.actuate.endpoint.HealthEndpoint;
import org.springframework.boot.health.actuate.endpoint.StatusAggregator;

import io.kay.Actors;
import io.kay.PanicScope;
import io.kay.fixtures.Slow;
import io.kay.inspect.Inspector;
import io.kay.spring.boot.health.KayHealthIndicator;

@Slow
class MemoryViewTests extends InBrowser {

    @Test
    void theHeaderTheHealthAndTheMetersOfOneProcessShowAFullMemory() throws IOException {
        try (Town town = Town.start("kay.memory-limit=16MB",
                "management.endpoints.web.exposure.include=kay,kayui,health")) {
            browser.open(town.page(""));
            browser.sees("header", "% of 1");
            assertThat(browser.text("header")).doesNotContain("memory full");

            Actors<Car> cars = town.cars();
            assertThatThrownBy(() -> {
                for (int plate = 0;; plate += 1000) {
                    IntStream.range(plate, plate + 1000)
                            .mapToObj(next -> cars.trySpawn(new Car.Start(next)))
                            .toList()
                            .forEach(CompletableFuture::join);
                }
            }).hasMessageContaining("kay.memory-limit");

            browser.sees("header", "memory full");
            browser.assertAccessible("memory-full");
            assertThat(town.context().getBean(HealthEndpoint.class).health().getStatus()).hasToString("DEGRADED");
            assertThat(new KayHealthIndicator(town.context().getBean(Inspector.class), null, PanicScope.TYPE,
                    StatusAggregator.getDefault()).health().getStatus()).hasToString("DOWN");
            MeterRegistry meters = town.context().getBean(MeterRegistry.class);
            assertThat(meters.get("kay.memory.limit").gauge().value()).isEqualTo(16 << 20);
            assertThat(meters.get("kay.memory.used").gauge().value()).isBetween(11e6, 15e6);
        }
    }
}
