package io.kay.internal.row;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.kay.Id;
import io.kay.KeyedSpawning;
import io.kay.SnapshotException;
import io.kay.SnapshotSettings;
import io.kay.Timer;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.Slow;
import io.kay.internal.storage.file.FastDisk;
import io.kay.simulation.Simulation;

/** Instances and timers come back from commits. No system here takes a snapshot when it stops. */
class CommittedStateTest {

    private static final Version<?> ROWS = new Version<>(Lorry.InRows.class, Lorry.InRows.Build::new);
    private static final Version<?> COLUMNS = new Version<>(Lorry.InColumns.class, Lorry.InColumns.Build::new);

    @TempDir Path directory;

    private record Version<A extends Lorry.Fleet>(Class<A> type, Function<String, KeyedSpawning<A>> birth) {

        List<Id<A>> findOrSpawn(Engine system, int from, int to) {
            List<CompletableFuture<Id<A>>> ids =
                    IntStream.range(from, to).mapToObj(i -> system.findOrSpawn(birth.apply("B " + i))).toList();
            return ids.stream().map(CompletableFuture::join).toList();
        }

        /** Returns once all of it is handled. */
        List<Id<A>> work(Engine system, int lorries) {
            findOrSpawn(system, 0, lorries);
            system.send(system.all(type), new Lorry.Drive(lorries));
            system.send(system.all(type), new Lorry.Scrap(lorries));
            return findOrSpawn(system, 0, lorries);
        }
    }

    private Engine start(Class<?> type) {
        return FastDisk.use(Simulation.inOrder().drive(new ActorSystemBuilder()))
                .actorType(type)
                .chunkBytes(16 << 10)
                .snapshots(SnapshotSettings.in(directory).onShutdown(false))
                .commits(true)
                .start();
    }

    @ParameterizedTest(name = "columns before: {0}, after: {1}")
    @CsvSource({"false, false", "true, true", "false, true", "true, false"})
    @Slow
    void commitsAreAppliedBeforeAConversionAndAreInTheNextSnapshot(boolean columnsBefore, boolean columnsAfter) {
        Version<?> before = columnsBefore ? COLUMNS : ROWS;
        Version<?> after = columnsAfter ? COLUMNS : ROWS;
        Object ids;
        Map<String, Map<String, Object>> expected;
        try (Engine system = start(before.type)) {
            before.work(system, 300);
            system.snapshot().join();
            ids = before.work(system, Columns.ROWS + 50);
            expected = ColumnsTest.withoutCompanions(ColumnsTest.states(system));
        }
        for (int starts = 0; starts < 2; starts++) {
            try (Engine system = start(after.type)) {
                assertThat(ColumnsTest.states(system)).isEqualTo(expected);
                assertThat(after.findOrSpawn(system, 0, Columns.ROWS + 50)).isEqualTo(ids);
            }
        }
    }

    @Test
    void aTypeWhoseInstancesAreOnlyInCommitsIsNotDroppedSilently() {
        try (Engine system = start(ROWS.type)) {
            system.snapshot().join();
            ROWS.findOrSpawn(system, 0, 3);
        }

        assertThatThrownBy(() -> start(ColumnsTest.Parcel.class)).isInstanceOf(SnapshotException.class)
                .hasMessageContaining("3 instances of Lorry");
    }

    @Test
    void timersKeepTheirNamesAndThoseThatEndedStayAway() {
        List<String> expected;
        try (Engine system = start(ROWS.type)) {
            Id<Lorry.InRows> lorry = system.findOrSpawn(new Lorry.InRows.Build("B")).join();
            List<Timer> timers = new ArrayList<>();
            for (int i = 0; i < 200; i++) {
                timers.add(system.sendAfter(Duration.ofDays(1), lorry, new Lorry.Drive(i)));
                if (i == 50) {
                    system.snapshot().join();
                }
            }
            timers.subList(10, 190).forEach(Timer::cancel); // enough for a compaction
            system.timer("daily").sendEvery(Duration.ofDays(1), lorry, new Lorry.Drive(0));
            expected = names(system);
        }

        try (Engine system = start(ROWS.type)) {
            assertThat(names(system)).hasSize(21).isEqualTo(expected);
        }
    }

    private static List<String> names(Engine system) {
        List<String> names = new ArrayList<>();
        system.timers().forEach(timer -> names.add(timer.name()));
        return names;
    }
}
