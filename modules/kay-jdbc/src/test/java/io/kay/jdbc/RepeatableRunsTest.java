package io.kay.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.ActorSystem;
import io.kay.SnapshotSettings;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;

/** One seed gives one final state. {@link RepeatablePodsTest} shows the same for pods. */
@Slow
@Promise(page = "docs/simulations.md#get-the-same-result-each-time",
        value = "One seed gives one result on any number of workers and after a restart")
class RepeatableRunsTest {

    private static final long SEED = 42;
    private static final int STEPS = 60;

    private final List<String> expected = Meadow.run(SEED, 1, STEPS);

    @Test
    void sheepAreBornAndDieAndAnotherSeedEndsOtherwise() {
        List<String> sheep = expected.stream().filter(line -> line.startsWith("sheep")).toList();

        assertThat(sheep).hasSizeGreaterThan(Meadow.FIRST_SHEEP).anyMatch(line -> line.endsWith("aged 0"));
        assertThat(sheep.stream().filter(line -> line.endsWith("aged " + STEPS))).hasSizeLessThan(Meadow.FIRST_SHEEP);
        assertThat(Meadow.run(SEED + 1, 1, STEPS)).isNotEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 8})
    void theNumberOfWorkersChangesNothing(int workers) {
        assertThat(Meadow.run(SEED, workers, STEPS)).isEqualTo(expected);
    }

    @Test
    void aRestartFromASnapshotBetweenTwoStepsChangesNothing(@TempDir Path directory) {
        SnapshotSettings snapshots = SnapshotSettings.in(directory).onShutdown(false);
        try (ActorSystem system = Meadow.builder(2).snapshots(snapshots).start()) {
            Meadow meadow = new Meadow(system).populate(SEED).advance(STEPS / 2);
            system.snapshot().join();
            meadow.advance(3); // these are lost, as in a crash
        }

        try (ActorSystem system = Meadow.builder(8).snapshots(snapshots).start()) {
            assertThat(new Meadow(system).advance(STEPS / 2).state()).isEqualTo(expected);
        }
    }
}
