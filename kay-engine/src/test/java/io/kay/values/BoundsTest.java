package io.kay.values;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Actor;
import io.kay.Id;
import io.kay.IntList;
import io.kay.ListFullException;
import io.kay.RecordList;
import io.kay.SnapshotException;
import io.kay.SnapshotSettings;
import io.kay.Spawning;
import io.kay.annotation.ActorType;
import io.kay.annotation.MaxLength;
import io.kay.annotation.Spawn;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.internal.storage.file.SnapshotDirectory;
import io.kay.simulation.Simulation;

class BoundsTest {

    private static final List<Object> LEAKED = new ArrayList<>();

    @TempDir Path directory;

    record Open(int stops) implements Spawning<Wide> {}

    @ActorType(name = "Bus", layout = ActorType.Layout.COLUMNS)
    abstract static class Wide implements Actor<Wide> {

        @MaxLength(5)
        abstract IntList route();

        @MaxLength(5)
        abstract RecordList<Twins.Stop> stops();

        abstract BigDecimal fare();

        abstract void fare(BigDecimal value);

        @Spawn
        void open(Open open) {
            for (int i = 0; i < open.stops(); i++) {
                route().add(-i);
                stops().add(new Twins.Stop(i, "s" + i));
            }
            fare(new BigDecimal("2.50"));
            leak(route());
        }
    }

    @ActorType(name = "Bus")
    abstract static class Unbounded implements Actor<Unbounded> {

        abstract IntList route();

        abstract RecordList<Twins.Stop> stops();

        abstract BigDecimal fare();

        abstract void fare(BigDecimal value);
    }

    @ActorType(name = "Bus")
    abstract static class Exact implements Actor<Exact> {

        @MaxLength(3)
        abstract IntList route();

        @MaxLength(3)
        abstract RecordList<Twins.Stop> stops();

        abstract BigDecimal fare();

        abstract void fare(BigDecimal value);
    }

    @ActorType(name = "Bus")
    abstract static class Narrow implements Actor<Narrow> {

        @MaxLength(2)
        abstract IntList route();

        @MaxLength(2)
        abstract RecordList<Twins.Stop> stops();

        abstract BigDecimal fare();

        abstract void fare(BigDecimal value);
    }

    private static void leak(Object view) {
        LEAKED.add(view);
    }

    private Engine start(Class<?> type) {
        return Simulation.inOrder()
                .drive(new ActorSystemBuilder().actorType(type).snapshots(SnapshotSettings.in(directory)))
                .start();
    }

    private Map<Path, String> files() throws IOException {
        Map<Path, String> contents = new TreeMap<>();
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path file : all.filter(Files::isRegularFile).filter(path -> !path.endsWith("lock")).toList()) {
                contents.put(file, HexFormat.of().formatHex(Files.readAllBytes(file)));
            }
        }
        return contents;
    }

    @Test
    void aBoundMayComeChangeAndGoUnlessAStoredListIsLonger() throws IOException {
        Id<Wide> bus;
        try (Engine system = start(Wide.class)) {
            bus = system.trySpawn(new Open(3)).join();
        }
        for (Class<?> version : List.of(Exact.class, Unbounded.class, Wide.class)) {
            Map<Path, String> before = files();
            assertThatThrownBy(() -> start(Narrow.class)).isInstanceOf(SnapshotException.class)
                    .hasMessageContaining("Bus " + bus + ": route has 3 elements, but @MaxLength declares 2. Raise");
            assertThat(files()).isEqualTo(before);
            try (Engine system = start(version)) {
                assertThat(system.inspector().instance(bus).join().orElseThrow().state()).hasToString(
                        "{route=[0, -1, -2], stops=[{at=0, name=s0}, {at=1, name=s1}, {at=2, name=s2}], fare=2.50}");
            }
        }
    }

    @Test
    void smallValuesTakeNoTail() throws IOException {
        try (Engine system = start(Wide.class)) {
            system.trySpawn(new Open(5)).join();
        }
        assertThat(SnapshotDirectory.snapshots(directory).getLast().resolve("manifest")).content()
                .containsPattern("field fare DECIMAL \\d+ 8 ")
                .doesNotContain("tails");
    }

    @Test
    void aBirthBeyondTheBoundIsRefusedAndAViewEndsWithItsHandler() {
        try (Engine system = start(Wide.class)) {
            assertThatThrownBy(system.trySpawn(new Open(6))::join).hasRootCauseInstanceOf(ListFullException.class);
            assertThat(system.panics()).isEmpty();
            system.trySpawn(new Open(1)).join();
            assertThatThrownBy(((IntList) LEAKED.removeLast())::clear)
                    .hasMessageContaining("route: this view was obtained");
        }
    }
}
