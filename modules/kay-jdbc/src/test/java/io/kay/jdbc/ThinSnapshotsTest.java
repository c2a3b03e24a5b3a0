package io.kay.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import io.kay.Actors;
import io.kay.Id;
import io.kay.SnapshotSettings;
import io.kay.cluster.ClusteredSystem;
import io.kay.engine.Engine;
import io.kay.fixtures.CrashImage;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;
import io.kay.internal.storage.file.CommitLogReader;
import io.kay.internal.storage.file.Disk;
import io.kay.jdbc.ShardKeysTest.Unplaced;
import io.kay.plain.Calls;
import io.kay.query.Query;

/** A takeover and a move keep the stored instances and their log, instead of saving them again. */
@Slow
@Promise(page = "docs/pods.md#add-stop-and-lose-pods", value = "A takeover and a move upload no instances")
class ThinSnapshotsTest extends StoreFixture {

    private static final Path STORED = Path.of("src/test/resources/stored/thin/format-6");

    private final Map<Shelf.Code, Long> expected = new HashMap<>();
    private final Set<Id<Shelf>> ids = new HashSet<>();

    private Engine takeOver() {
        return closing(Shelves.builder().store(store()).start());
    }

    private void change(Engine system, RandomGenerator random, int changes) {
        Actors<Shelf> shelves = system.actors(Shelf.class);
        List<CompletableFuture<Id<Shelf>>> births = new ArrayList<>();
        system.together(
                () -> random.ints(changes, 0, 1500).mapToObj(i -> new Shelf.Code("item" + i, i)).forEach(code -> {
                    if (!expected.containsKey(code)) {
                        births.add(shelves.trySpawn(Calls.birth(Shelf.class, code)));
                    }
                    if (random.nextInt(4) == 0) {
                        shelves.send(code, Shelf::remove);
                        expected.remove(code);
                    } else {
                        long amount = random.nextInt();
                        shelves.send(code, shelf -> shelf.add(amount));
                        expected.merge(code, amount, Long::sum);
                    }
                }));
        assertThat(births).as("no id is given out twice").allMatch(birth -> ids.add(birth.join()));
    }

    private void assertWhole(Engine system) {
        Actors<Shelf> shelves = system.actors(Shelf.class);
        Map<Shelf.Code, CompletableFuture<Long>> found = new HashMap<>();
        expected.keySet().forEach(code -> found.put(code, shelves.ask(shelves.key(code), Shelf::sum)));
        expected.forEach((code, sum) -> assertThat(found.get(code).join()).as("%s", code).isEqualTo(sum));
        assertThat(Query.from(shelves).count().join()).isEqualTo(expected.size());
    }

    private List<String> pieces() {
        return sql("select domain || ' ' || hash from kay_piece");
    }

    @Test
    void aTakeoverUploadsNoInstancesAndTheNextSnapshotEndsTheLog() {
        Engine first = start(store());
        List<Id<Tally>> tallies = fill(first, 30_000);
        first.snapshot().join();
        IntStream.range(0, 100).forEach(i -> add(first, tallies.get(i * 300), 1));
        List<String> before = pieces();

        Engine second = start(store());

        assertThat(add(second, tallies.getFirst(), 1)).isEqualTo(3);
        assertThat(pieces()).filteredOn(piece -> !before.contains(piece))
                .as("the manifest, and the file thin")
                .hasSize(2);
        assertThat(second.snapshot().join().instances()).isEqualTo(30_000);
        assertThat(count("kay_log")).isOne();
        assertThat(total(start(store()))).isEqualTo(450_015_101);
    }

    @Test
    void anyOrderOfTakeoversMovesAndSnapshotsKeepsAll() {
        Seeds.of(ThinSnapshotsTest.class, 1, 2).forEach(seed -> {
            SplittableRandom random = new SplittableRandom(seed);
            for (int run = 0; run < 8; run++) {
                try (JdbcStore store = store()) {
                    Engine system = closing(Shelves.builder().store(store).start());
                    assertWhole(system);
                    change(system, random, random.nextInt(3000));
                    if (random.nextInt(4) == 0) {
                        system.snapshot().join();
                        change(system, random, random.nextInt(300));
                    }
                    if (random.nextBoolean()) {
                        system.snapshots().orElseThrow().requireLast();
                        system.close();
                        assertThat(system.snapshots().orElseThrow().failures()).isZero();
                    }
                }
            }
        });
    }

    @Test
    void aConvertedTypeIsSavedAnewBesideOneThatIsKept() throws IOException {
        Engine old = closing(Shelves.builder(Unplaced.class).store(store()).start());
        for (int depot = 0; depot < 5; depot++) {
            old.trySpawn(new Unplaced.Open(new Unplaced.Code("tea", depot))).join();
            old.actors(Depot.class).of(1).hear();
        }

        for (long run = 1; run <= 3; run++) {
            Engine system = takeOver();
            assertThat(system.actors(Shelf.class).existing(Shelves.TEA).add(1)).isEqualTo(run);
            assertThat(system.actors(Depot.class).of(1).heard()).isEqualTo(5);
            assertThat(files(store().prefetch(0))).anyMatch(file -> file.endsWith("thin"));
        }
    }

    @Test
    void aMoveUploadsNoInstances() {
        ClusteredSystem first = closing(Shelves.pod(store(database, settings().domains(Shelves.DOMAINS))));
        change(first.system(), new SplittableRandom(1), 6000);
        first.system().snapshot().join();
        change(first.system(), new SplittableRandom(2), 1000);
        List<String> before = pieces();

        ClusteredSystem second = closing(Shelves.pod(store(database, settings().domains(Shelves.DOMAINS))));
        first.close();

        assertWhole(second.system());
        assertThat(before).filteredOn(Predicate.not(pieces()::contains))
                .as("only the manifests are replaced")
                .hasSize(Shelves.DOMAINS);
    }

    @Test
    void aMoveWhoseCacheWasWipedEndsWithAFullSnapshot() throws IOException {
        JdbcStoreSettings settings = settings();
        Engine system = closing(Shelves.builder().store(store(database, settings)).start());
        change(system, new SplittableRandom(1), 20);
        Disk.REAL.deleteTree(settings.cache());

        system.snapshots().orElseThrow().requireLast();
        system.close();

        assertThat(system.snapshots().orElseThrow().closed().join()).isTrue();
        assertWhole(takeOver());
    }

    /** {@code -Dkay.stored.write=true} writes the stored export. */
    @Test
    void anExportOpensButNotWithoutItsLog() throws IOException {
        Engine first = takeOver();
        Shelf shelf = first.actors(Shelf.class).of(Shelves.TEA);
        shelf.add(1);
        first.snapshot().join();
        shelf.add(20);
        takeOver().actors(Shelf.class).of(Shelves.TEA).add(300);
        store().exportTo(temp.resolve("export"));
        if (Boolean.getBoolean("kay.stored.write")) {
            CrashImage.copy(temp.resolve("export"), STORED);
        }

        Path copy = temp.resolve("copy");
        for (Path export : List.of(temp.resolve("export"), STORED)) {
            CrashImage.copy(export, copy);
            assertThat(files(copy)).anyMatch(file -> file.endsWith("thin"));
            try (Engine opened = Shelves.builder().snapshots(SnapshotSettings.in(copy)).start()) {
                assertThat(opened.actors(Shelf.class).of(Shelves.TEA).sum()).isEqualTo(321);
            }
        }

        CrashImage.copy(STORED, copy);
        for (Path file : files(copy)) {
            if (file.getFileName().toString().startsWith("journal")) {
                Files.delete(file);
            } else if (file.endsWith("thin")) {
                Files.createFile(file.resolveSibling(CommitLogReader.WITHOUT_LOG));
            }
        }
        assertThatThrownBy(Shelves.builder().snapshots(SnapshotSettings.in(copy))::start)
                .hasMessageContaining("is incomplete without");
    }
}
