package io.kay.probes;

import static io.kay.probes.Application.PATIENTLY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.availability.LivenessState;

import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.FreePorts;
import io.kay.fixtures.Slow;
import io.kay.spring.boot.autoconfigure.ActorSystemBuilderCustomizer;

/** Readiness and liveness of systems without a database. */
@Slow
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "It moves open files")
class DirectoryProbesTests {

    @TempDir private Path root;

    private Application committing() {
        return new Application(List.of(), "kay.commits.enabled=true",
                "kay.snapshot.directory=" + root.resolve("state"));
    }

    @Test
    void aSystemThatCannotCommitIsNotReadyUntilItCan() throws IOException {
        Application application = committing();
        try (application) {
            PATIENTLY.ignoreExceptions().until(() -> application.add(1) > 0);
            Files.move(root.resolve("state"), root.resolve("away"));
            var _ = application.system.ask(new Tally.Open(1), new Tally.Add());
            application.awaitLiveButNotReady();

            Files.move(root.resolve("away"), root.resolve("state"));

            application.awaitReady();
        }
        assertThat(application.states).as("Not even at its stop").doesNotContain(LivenessState.BROKEN);
    }

    @Test
    void aSystemThatHasLostItsDirectoryIsNotLive() throws IOException {
        try (Application application = committing()) {
            PATIENTLY.ignoreExceptions().until(() -> application.add(1) > 0);
            Files.delete(root.resolve("state/lock"));
            try (Engine _ = new ActorSystemBuilder().workers(1)
                    .actorType(Tally.class)
                    .actorType(Slip.class)
                    .commits(true)
                    .snapshots(SnapshotSettings.in(root.resolve("state")))
                    .start()) {
                assertThat(catchThrowable(() -> application.add(1))).isNotNull();

                application.awaitNeitherLiveNorReady();
            }
        }
    }

    @Test
    void aSystemWhoseWorkersHaveDiedIsNotLive() {
        ActorSystemBuilderCustomizer dying = builder -> builder.threads(_ -> new Thread(() -> {}));
        try (Application application = new Application(List.of(dying), "kay.shutdown.drain-timeout=1ms")) {
            application.awaitNeitherLiveNorReady();
        }
    }

    @Test
    void aSystemThatWasStoppedIsNotLiveAloneOrInACluster() {
        for (String clustered : List.of("false", "true")) {
            try (Application application = new Application(List.of(), "kay.cluster.enabled=" + clustered,
                    "kay.cluster.machine=a", "kay.cluster.port=" + FreePorts.two(), "kay.cluster.directory=" + root)) {
                application.awaitReady();

                var _ = application.system.stop(Duration.ZERO);

                application.awaitNeitherLiveNorReady();
            }
        }
    }
}
