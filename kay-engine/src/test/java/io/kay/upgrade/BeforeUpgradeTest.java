package io.kay.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.kay.Id;
import io.kay.KayException;
import io.kay.SnapshotException;
import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.KilledJournals;
import io.kay.internal.storage.file.Disk;
import io.kay.internal.storage.file.FaultyDisk;
import io.kay.internal.storage.start.StateLocation;
import io.kay.upgrade.Wallets.Old;
import io.kay.upgrade.Wallets.Purse;
import io.kay.upgrade.Wallets.Renamed;

/** The state from before a start that drops values is kept for its time, and the manual's way back works. */
class BeforeUpgradeTest {

    private enum Way {
        SNAPSHOTS, JOURNAL, COMMITS
    }

    @TempDir private Path directory;
    @AutoClose private final Depot depot = new Depot();

    private ActorSystemBuilder builder(Class<?> version, Way way) {
        return depot.builder(version, directory)
                .commits(way == Way.COMMITS)
                .discardFields(Set.of("Wallet.balance"));
    }

    /** The second wallet is only in the journal or the commits, if there are any. */
    private List<Id<Old>> store(Way way) {
        if (way == Way.JOURNAL) {
            return KilledJournals.unpack("wallets", directory).stream().map(Id::<Old>parse).toList();
        }
        Engine system = depot.start(builder(Old.class, way));
        Id<Old> ann = system.findOrSpawn(new Old.Open("ann", 500)).join();
        system.snapshot().join();
        Id<Old> bob = system.findOrSpawn(new Old.Open("bob", 300)).join();
        if (way == Way.SNAPSHOTS) {
            system.snapshot().join();
        }
        depot.stop(system);
        return List.of(ann, bob);
    }

    private List<Path> copies() throws IOException {
        Path folder = directory.resolve("before-upgrade");
        return Files.exists(folder) ? Disk.REAL.list(folder).stream().sorted().toList() : List.of();
    }

    private void goBack(Path copy) throws IOException {
        for (Path entry : Disk.REAL.list(directory).stream().filter(StateLocation::isState).toList()) {
            Disk.REAL.deleteTree(entry);
        }
        try (Stream<Path> all = Files.walk(copy)) {
            for (Path entry : all.skip(1).toList()) {
                Files.copy(entry, directory.resolve(copy.relativize(entry)));
            }
        }
    }

    private static Object balance(Engine system, Id<Old> id) {
        return system.actors(Old.class).inspect(id).join().orElseThrow().state().getOrDefault("balance", "none");
    }

    @ParameterizedTest
    @EnumSource
    void theOldVersionFindsAllItsValuesAfterManySnapshotsAndGivesOutNoIdAgain(Way way) throws IOException {
        List<Id<Old>> ids = store(way);
        Engine upgraded = depot.start(builder(Renamed.class, way));
        List<Long> given = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            given.add(upgraded.findOrSpawn(new Renamed.Open("new " + i, 1)).join().bits());
            upgraded.snapshot().join();
        }
        depot.stop(upgraded);

        assertThat(copies()).hasSize(1);
        goBack(copies().getFirst());

        Engine system = depot.start(builder(Old.class, way));
        assertThat(ids).extracting(id -> balance(system, id)).containsExactly(500L, 300L);
        for (int i = 0; i < 10; i++) {
            assertThat(system.findOrSpawn(new Old.Open("later " + i, 1)).join().bits()).isNotIn(given);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aVersionThatIsBuiltButNeverStartedDropsNothingAndLeavesNoStaleCopy(Way way) throws IOException {
        List<Id<Old>> ids = new ArrayList<>(store(way));
        builder(Renamed.class, way).build().close();

        Engine old = depot.start(builder(Old.class, way));
        assertThat(ids).extracting(id -> balance(old, id)).containsExactly(500L, 300L);
        ids.add(old.findOrSpawn(new Old.Open("cy", 100)).join());
        if (way != Way.COMMITS) {
            old.snapshot().join();
        }
        depot.stop(old);
        depot.advance(Duration.ofMinutes(1));
        depot.stop(depot.start(builder(Renamed.class, way)));
        goBack(copies().getLast());

        Engine back = depot.start(builder(Old.class, way));
        assertThat(ids).extracting(id -> balance(back, id)).containsExactly(500L, 300L, 100L);
    }

    @Test
    void anIdleSystemDeletesTheCopyAfterSevenDaysAlsoAcrossARestart() throws IOException {
        store(Way.COMMITS);
        Engine first = depot.start(builder(Renamed.class, Way.COMMITS));
        depot.advance(Duration.ofHours(1));
        depot.stop(first);
        depot.advance(Duration.ofDays(7).minusHours(2));

        depot.start(builder(Renamed.class, Way.COMMITS));
        depot.advance(Duration.ofMinutes(59));
        assertThat(copies()).hasSize(1);
        depot.advance(Duration.ofMinutes(2));
        assertThat(directory.resolve("before-upgrade")).doesNotExist();
    }

    @Test
    void zeroKeepsNoCopyAndDeletesThoseThatExist() throws IOException {
        store(Way.SNAPSHOTS);
        depot.stop(depot.start(builder(Renamed.class, Way.SNAPSHOTS)));
        List<Path> first = copies();
        depot.advance(Duration.ofMinutes(1));

        depot.start(builder(Renamed.class, Way.SNAPSHOTS).keepBeforeUpgrade(Duration.ZERO));
        assertThat(copies()).hasSize(1).isEqualTo(first);
        depot.advance(Duration.ofSeconds(2));
        assertThat(copies()).isEmpty();
    }

    @Test
    void aCrashLoopKeepsTheFirstAndTheLatestCopy() throws IOException {
        store(Way.SNAPSHOTS);
        depot.stop(depot.start(builder(Renamed.class, Way.SNAPSHOTS)));
        Path first = copies().getFirst();

        for (int i = 0; i < 4; i++) {
            depot.advance(Duration.ofMinutes(1));
            depot.stop(depot.start(builder(Renamed.class, Way.SNAPSHOTS)));
        }

        assertThat(copies()).hasSize(2).startsWith(first);
    }

    /** After each restore, the old version takes another snapshot with the same number. */
    @Test
    void eachCopyStaysAlthoughRestoresRepeatTheNumbersOfSnapshots() throws IOException {
        store(Way.SNAPSHOTS);
        depot.stop(depot.start(builder(Renamed.class, Way.SNAPSHOTS)));
        List<Id<Old>> added = new ArrayList<>();
        for (int round = 1; round <= 3; round++) {
            goBack(copies().getFirst());
            depot.advance(Duration.ofMinutes(1));
            Engine old = depot.start(builder(Old.class, Way.SNAPSHOTS));
            added.add(old.findOrSpawn(new Old.Open("cy", round)).join());
            old.snapshot().join();
            depot.stop(old);
            depot.stop(depot.start(builder(Renamed.class, Way.SNAPSHOTS)));
        }

        assertThat(copies()).hasSize(4);
        goBack(copies().get(2));
        assertThat(balance(depot.start(builder(Old.class, Way.SNAPSHOTS)), added.get(1))).isEqualTo(2L);
    }

    @Test
    void discardedInstancesAndMessagesAreKeptToo() throws IOException {
        Engine system = depot.start(builder(Old.class, Way.COMMITS));
        system.timer("close")
                .sendAfter(Duration.ofDays(1), system.findOrSpawn(new Old.Open("ann", 0)).join(),
                        new Old.Close());
        depot.stop(system);

        depot.stop(depot.start(depot.builder(Renamed.class, directory, "Close").commits(true)));
        assertThat(copies()).hasSize(1);
        depot.start(builder(Purse.class, Way.COMMITS)
                .snapshots(SnapshotSettings.in(directory).discardTypes(Set.of("Wallet"))));
        assertThat(copies()).hasSize(2);
    }

    @Test
    void aDryRunMakesNoCopy() {
        store(Way.COMMITS);
        var before = Wallets.files(directory);

        assertThat(builder(Renamed.class, Way.COMMITS).dryRun()).contains("Wallet.balance: 2 values dropped");
        assertThat(Wallets.files(directory)).isEqualTo(before);
    }

    @Test
    void noSystemIsBuiltWithoutAWholeCopyWhicheverCallOfTheDiskFails() throws IOException {
        List<Id<Old>> ids = store(Way.COMMITS);
        int refused = 0;
        for (long call = 1; copies().isEmpty(); call++) {
            ActorSystemBuilder builder = builder(Renamed.class, Way.COMMITS);
            new FaultyDisk(call).use(builder);
            try {
                depot.stop(builder.build());
                assertThat(copies()).hasSize(1);
            } catch (KayException e) {
                refused += String.valueOf(e.getMessage()).contains("cannot be kept") ? 1 : 0;
            }
        }

        assertThat(refused).isGreaterThan(5);
        goBack(copies().getFirst());
        assertThat(balance(depot.start(builder(Old.class, Way.COMMITS)), ids.getLast())).isEqualTo(300L);
    }

    @Test
    void whatACrashLeftOfACopyIsRemovedButAFolderWithAnotherNameStays() throws IOException {
        store(Way.COMMITS);
        Files.createDirectories(directory.resolve("before-upgrade/2020-01-01T00-00-00-of-1.part/half"));
        Path mine = Files.createDirectories(directory.resolve("before-upgrade/for-the-audit"));

        depot.start(builder(Old.class, Way.COMMITS).keepBeforeUpgrade(Duration.ZERO));
        depot.advance(Duration.ofMinutes(5));

        assertThat(copies()).containsExactly(mine);
    }

    @Test
    void aFileInThePlaceOfTheFolderRefusesTheStartAndNamesTheWayOut() throws IOException {
        store(Way.COMMITS);
        Files.createFile(directory.resolve("before-upgrade"));

        assertThatThrownBy(builder(Renamed.class, Way.COMMITS)::start).isInstanceOf(SnapshotException.class)
                .hasMessageContainingAll("cannot be kept", "kay.snapshot.keep-before-upgrade=0");
    }
}
