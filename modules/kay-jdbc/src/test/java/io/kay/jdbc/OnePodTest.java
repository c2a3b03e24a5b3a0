package io.kay.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import io.kay.Id;
import io.kay.engine.Engine;
import io.kay.fixtures.Slow;
import io.kay.internal.storage.file.Disk;
import io.kay.internal.storage.file.IdFile;
import io.kay.internal.storage.file.SnapshotDirectory;
import io.kay.remote.ClaimedDomain;

@Slow
class OnePodTest extends StoreFixture {

    @Test
    void theNextPodHasAllThatWasAcknowledgedAfterAStopAndAfterACrash() {
        Engine first = start(store());
        assertThat(first.restored()).isEmpty();
        Id<Tally> id = fill(first, 10_000).getFirst();
        first.close();

        JdbcStore crashing = store();
        Engine second = start(crashing);
        add(second, id, 10);
        second.snapshot().join();
        add(second, id, 100);
        crashing.close();

        Engine third = start(store());
        assertThat(third.restoreReport()).anyMatch(line -> line.contains("commits after the snapshot"));
        assertThat(total(third)).isEqualTo(50_005_110);
    }

    @Test
    void aSpawnBeforeTheStartIsDurable() {
        Id<Tally> id = closing(tallies().commits(true).store(store()).build()).spawn(new Tally.Begin(7));

        assertThat(read(start(store()), id)).isEqualTo(7);
    }

    @Test
    void theIdsGivenOutAreKnownToTheNextPod() {
        Id<Tally> id = start(store()).spawn(new Tally.Begin(1));

        try (SnapshotDirectory copy = SnapshotDirectory.open(store().prefetch(0))) {
            IdFile.Contents noted = IdFile.open(copy).before().orElseThrow();
            assertThat(noted.whole()).isTrue();
            assertThat(noted.types().values()).anyMatch(type -> type.slots() > 0);
        }
        assertThat(fill(start(store()), 1000)).doesNotContain(id);
    }

    @Test
    void readsWriteNothing() {
        Engine system = start(store());
        Id<Tally> id = fill(system, 1).getFirst();
        system.snapshot().join();
        var before = contents();

        IntStream.range(0, 20).forEach(_ -> assertThat(read(system, id)).isOne());

        assertThat(contents()).isEqualTo(before);
    }

    @Test
    void aSnapshotUploadsOnlyWhatHasChangedAndTheTablesStayBounded() {
        Engine system = start(store());
        List<Id<Tally>> ids = fill(system, 30_000);
        system.snapshot().join();
        long pieces = count("kay_piece");
        assertThat(pieces).isGreaterThan(20);

        for (int round = 0; round < 10; round++) {
            List<String> before = contents().get("kay_piece");
            add(system, ids.get(round * 2500), 1);
            system.snapshot().join();

            assertThat(contents().get("kay_piece")).hasSize((int) pieces)
                    .filteredOn(row -> !before.contains(row))
                    .as("a chunk, the common file and the manifest")
                    .hasSize(3);
            assertThat(count("kay_log")).isOne();
        }
    }

    @Test
    void snapshotsAndDownloadsBesideCommitsLoseNothing() {
        Engine system = start(store());
        List<Id<Tally>> ids = fill(system, 10_000);
        AtomicBoolean running = new AtomicBoolean(true);
        var added = CompletableFuture.supplyAsync(() -> {
            int count = 0;
            while (running.get()) {
                add(system, ids.get(count++ * 37 % ids.size()), 1);
            }
            return count;
        }, Thread::startVirtualThread);
        JdbcStore next = store();
        for (int round = 0; round < 10; round++) {
            var snapshot = system.snapshot();
            next.prefetch(0);
            snapshot.join();
        }
        running.set(false);
        long expected = 50_005_000L + added.join();

        assertThat(total(start(next))).isEqualTo(expected);
    }

    @Test
    void aStaleOrDamagedCacheIsUsedOnlyWhereItIsRight() throws IOException {
        JdbcStoreSettings kept = settings();
        JdbcStore store = store(database, kept);
        Engine first = start(store);
        Id<Tally> id = fill(first, 10_000).getFirst();
        first.close();
        store.close();
        try (Engine elsewhere = start(store())) {
            add(elsewhere, id, 5);
        }
        List<Path> cached = files(kept.cache()).stream().sorted().toList();
        List<Path> intact = new ArrayList<>();
        for (int i = 0; i < cached.size(); i++) {
            if (i % 2 == 0) {
                Files.write(cached.get(i), new byte[] {1, 2, 3}, StandardOpenOption.WRITE);
            } else {
                intact.add(Files.createLink(temp.resolve("link-" + i), cached.get(i)));
            }
        }

        assertThat(total(start(store(database, kept)))).isEqualTo(50_005_005);

        int reused = 0;
        for (Path file : files(kept.cache())) {
            for (Path link : intact) {
                reused += Files.isSameFile(file, link) ? 1 : 0;
            }
        }
        assertThat(reused).isPositive();
    }

    @Test
    void theCacheMayBeWipedWhileTheSystemRuns() throws IOException {
        JdbcStoreSettings settings = settings();
        Engine system = start(store(database, settings));
        Id<Tally> id = fill(system, 10_000).getFirst();
        system.snapshot().join();

        Disk.REAL.deleteTree(settings.cache());

        assertThat(add(system, id, 1)).isEqualTo(2);
        assertThatThrownBy(system.snapshot()::join).hasMessageContaining("the next one writes everything again");
        system.snapshot().join();
        assertThat(total(start(store()))).isEqualTo(50_005_001);
    }

    @Test
    void aCacheThatIsWipedDuringTheStartDoesNotPassForAnEmptyDomain() throws IOException {
        fill(start(store()), 1);
        ClaimedDomain claim = store().claim(0, 0);
        Disk.REAL.deleteTree(claim.directory());

        assertRefused(() -> tallies().commits(true).launcher(it -> it.claimed(claim)).build(),
                "was wiped during the start");
    }

    @Test
    void storesMayShareTheirPlaceForCaches() {
        JdbcStoreSettings shared = settings();
        Engine one = start(store(database, shared));
        fill(one, 10_000);
        one.snapshot().join();

        assertThat(start(store(database, shared.schema("Other-" + schema))).restored()).isEmpty();

        assertThat(one.snapshot().join().instances()).isEqualTo(10_000);
    }
}
