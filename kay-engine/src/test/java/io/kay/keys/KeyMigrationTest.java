package io.kay.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.SnapshotException;
import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.Slow;
import io.kay.keys.Versions.Named;
import io.kay.keys.Versions.Nameless;
import io.kay.keys.Versions.Renamed;

/** Another version of a program continues with the instances of an earlier one. */
class KeyMigrationTest {

    private static final int MANY = 3000;

    @TempDir private Path directory;

    private Engine start(Class<?> version, int partitions) {
        return new ActorSystemBuilder().partitions(partitions)
                .actorType(version)
                .snapshots(SnapshotSettings.in(directory))
                .start();
    }

    @Test
    @Slow
    void instancesAreFoundAfterTheirKeyWasRenamed() {
        Map<String, Id<Named>> before = new HashMap<>();
        try (Engine system = start(Named.class, 2)) {
            for (int i = 0; i < MANY; i++) {
                String name = "meter " + i;
                before.put(name, system.findOrSpawn(new Named.Place(name)).join());
            }
            system.stop(Duration.ofSeconds(20));
        }

        try (Engine system = start(Renamed.class, 2)) {
            assertThat(before).allSatisfy((name, id) -> assertThat(
                    system.find(new KeyAddress<>(Renamed.class, name)).join().orElseThrow().bits())
                    .isEqualTo(id.bits()));
        }
    }

    @Test
    void aStateBecomesAKeyIfThereIsOnePartition() {
        try (Engine system = start(Nameless.class, 1)) {
            system.spawn(new Nameless.Place("A"));
            system.spawn(new Nameless.Place("B"));
            system.stop(Duration.ofSeconds(20));
        }

        try (Engine system = start(Named.class, 1)) {
            assertThat(system.find(new KeyAddress<>(Named.class, "B")).join()).contains(new Id<>(Id.bits(0, 1, 1, 1)));
        }
    }

    @Test
    void twoInstancesWithOneKeyAreRefused() {
        Id<?> one;
        Id<?> other;
        try (Engine system = start(Nameless.class, 1)) {
            one = system.spawn(new Nameless.Place("A"));
            other = system.spawn(new Nameless.Place("A"));
            system.stop(Duration.ofSeconds(20));
        }

        assertThatThrownBy(() -> start(Named.class, 1)).isInstanceOf(SnapshotException.class)
                .hasMessageContaining("Meter " + one + " and " + other + " have the same key");
    }

    @Test
    void anInstanceInTheWrongPartitionIsRefused() {
        try (Engine system = start(Nameless.class, 4)) {
            for (int i = 0; i < 100; i++) {
                system.spawn(new Nameless.Place("meter " + i));
            }
            system.stop(Duration.ofSeconds(20));
        }

        assertThatThrownBy(() -> start(Named.class, 4)).isInstanceOf(SnapshotException.class)
                .hasMessageContaining("cannot be found by it, because it was born without the key");
    }
}
