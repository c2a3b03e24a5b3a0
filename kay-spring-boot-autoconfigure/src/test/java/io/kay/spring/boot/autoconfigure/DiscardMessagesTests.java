package io.kay.spring.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import io.kay.ActorSystem;
import io.kay.SnapshotSettings;
import io.kay.city.City;
import io.kay.earlier.Road;
import io.kay.engine.ActorSystemBuilder;

/** The property that a refusal names lets the application start. */
class DiscardMessagesTests {

    @Test
    void theTimerOfARemovedMessageIsDropped(@TempDir Path directory) {
        try (ActorSystem old =
                new ActorSystemBuilder().actorType(Road.class).snapshots(SnapshotSettings.in(directory)).start()) {
            old.timer("sweep").sendEvery(Duration.ofDays(1), old.all(Road.class), new Road.Sweep());
        }
        ApplicationContextRunner runner = new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(KayAutoConfiguration.class))
                .withUserConfiguration(City.class)
                .withPropertyValues("kay.snapshot.directory=" + directory);

        runner.run(context -> assertThat(context).getFailure()
                .hasMessageContainingAll("\"sweep\"",
                        "add io.kay.earlier.Road.Sweep to kay.snapshot.discard-messages"));
        runner.withPropertyValues("kay.snapshot.discard-messages=io.kay.earlier.Road.Sweep")
                .run(context -> assertThat(context.getBean(ActorSystem.class).timers()).isEmpty());
    }
}
