package io.kay.erasure;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.SnapshotSettings;
import io.kay.engine.Engine;
import io.kay.erasure.ErasureTest.Way;
import io.kay.fixtures.Promise;
import io.kay.simulation.MachineClock;
import io.kay.simulation.Simulation;

/** With commits, erased values leave the files of a quiet system although no interval is set. */
@Promise(page = "docs/personal-data.md#erase-data",
        value = "With commits, erased values leave all files although no interval of snapshots is set")
class DailyErasureTest {

    private final Simulation simulation = Simulation.inOrder();

    @TempDir private Path directory;

    private Engine start(Way way, SnapshotSettings settings) {
        return new MachineClock(simulation).drive(ErasureTest.builder(way, settings)).start();
    }

    private void pass(Duration time) {
        long end = simulation.time() + time.toNanos();
        do {
            for (int steps = 0; simulation.step(); steps++) {
                assertThat(steps).as("steps without rest").isLessThan(10_000);
            }
        } while (simulation.moveToTimer(end));
    }

    @Test
    void anErasedValueIsGoneAfterTwoDays() {
        try (Engine system = start(Way.COMMITS, SnapshotSettings.in(directory))) {
            String key = Mark.KEY.text(20);
            var _ = system.trySpawn(new Patient.Admit(key, false));
            var _ = system.trySpawn(new Patient.Admit("stays", true));
            pass(Duration.ofHours(71).plusMinutes(1));
            assertThat(Mark.in(directory)).containsAll(ErasureTest.FIELDS).contains(Mark.KEY);

            system.send(ErasureTest.patient(key), new Patient.Die());
            pass(Duration.ofDays(2));

            assertThat(Mark.in(directory)).containsExactly(Mark.STAYS);
        }
    }

    @Test
    void anIntervalReplacesTheDailySnapshot() {
        assertNoSnapshotInThreeDays(Way.COMMITS, SnapshotSettings.in(directory).interval(Duration.ofDays(7)));
    }

    /** The snapshot of a simulation could fall between the parts of a step. */
    @Test
    void snapshotsAloneComeOnlyOnRequest() {
        assertNoSnapshotInThreeDays(Way.SNAPSHOTS, SnapshotSettings.in(directory));
    }

    private void assertNoSnapshotInThreeDays(Way way, SnapshotSettings settings) {
        try (Engine system = start(way, settings)) {
            var _ = system.trySpawn(new Patient.Admit("stays", true));
            pass(Duration.ofSeconds(5));
            long before = system.snapshots().orElseThrow().taken();

            pass(Duration.ofDays(3));

            assertThat(system.snapshots().orElseThrow().taken()).isEqualTo(before);
        }
    }
}
