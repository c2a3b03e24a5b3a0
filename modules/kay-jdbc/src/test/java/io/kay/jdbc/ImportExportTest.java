package io.kay.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.Id;
import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.internal.storage.file.Disk;
import io.kay.internal.storage.file.SnapshotDirectory;
import io.kay.internal.storage.start.StateLocation;
import io.kay.remote.ClaimedDomain;

@Slow
class ImportExportTest extends StoreFixture {

    private static final Path OF_ENGINE = Path.of("../../kay-engine/src/test/resources/stored");
    private static final Path OF_CLUSTER = Path.of("../kay-cluster/src/test/resources/stored/135ccb18");

    private Path source() {
        return temp.resolve("source");
    }

    private Path target() {
        return temp.resolve("target");
    }

    private ActorSystemBuilder inSource() {
        return tallies().snapshots(SnapshotSettings.in(source()).onShutdown(false));
    }

    private void copyToSource(Path stored) throws IOException {
        for (Path file : files(stored)) {
            Path copy = source().resolve(stored.relativize(file));
            Files.createDirectories(copy.getParent());
            Files.copy(file, copy);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"snapshot", "commits"})
    @Promise(page = "docs/backups.md",
            value = "A backup opens as it was, also after it has gone into the database and back")
    void aDirectoryGoesIntoTheDatabaseAndBack(String kind) {
        Id<Tally> id;
        long expected;
        try (Engine before = inSource().commits(kind.equals("commits")).start()) {
            id = fill(before, 5_000).getFirst();
            if (kind.equals("snapshot")) {
                before.snapshot().join();
            } else {
                add(before, id, 10);
            }
            expected = total(before);
        }

        assertThat(store().importFrom(source())).isTrue();
        assertThat(total(start(store()))).isEqualTo(expected);
        Engine running = start(store());
        add(running, id, 100);
        store().exportTo(target());

        assertThat(total(closing(tallies().snapshots(SnapshotSettings.in(target())).start())))
                .isEqualTo(expected + 100)
                .isEqualTo(total(running));
    }

    /** The commit 54462f15 began tallies with 1 to 100, took a snapshot or none, and added 10 to the last tally. */
    @ParameterizedTest
    @ValueSource(strings = {"alone", "after-snapshot"})
    void anImportedJournalIsReplayedOnce(String kind) throws IOException {
        copyToSource(Path.of("src/test/resources/stored/journal", kind));

        assertThat(store().importFrom(source())).isTrue();
        assertThat(total(start(store()))).isEqualTo(5060);
        assertThat(total(start(store()))).isEqualTo(5060);
        store().exportTo(target());

        assertThat(total(closing(tallies().snapshots(SnapshotSettings.in(target())).start()))).isEqualTo(5060);
    }

    static List<Path> stored() throws IOException {
        try (Stream<Path> all = Files.walk(OF_ENGINE, 2)) {
            return all.filter(path -> StateLocation.hasState(path) || !StateLocation.domainFolders(path).isEmpty())
                    .toList();
        }
    }

    /** The engine's tests open these very bytes. */
    @ParameterizedTest
    @MethodSource("stored")
    void whatEarlierVersionsStoredComesBackByteForByte(Path stored) throws IOException {
        copyToSource(stored);

        assertComesBack(store(database, settings().domains(3)));
    }

    private void assertComesBack(JdbcStore store) throws IOException {
        store.importFrom(source());
        store.exportTo(target());

        List<Path> expected = new ArrayList<>(files(source()));
        expected.removeIf(file -> file.toString().endsWith(".txt") || (SnapshotDirectory.number(file.getParent()) > 0
                && !SnapshotDirectory.snapshots(file.getParent().getParent()).getLast().equals(file.getParent())));
        assertThat(files(target())).hasSameSizeAs(expected).isNotEmpty();
        for (Path file : expected) {
            assertThat(Files.mismatch(file, target().resolve(source().relativize(file)))).as("%s", file).isNegative();
        }
    }

    @Test
    void aClusterIsImportedWholeOrNotAtAll() throws IOException {
        JdbcStore store = store(database, settings().domains(2));
        copyToSource(OF_CLUSTER.resolve("a"));
        assertRefused(() -> store.importFrom(source()), "domains [0, 1]", "Copy the folders");
        copyToSource(OF_CLUSTER.resolve("b"));
        assertRefused(() -> store().importFrom(source()), "kay.cluster.domains=2");

        assertComesBack(store);

        assertThat(store.domains()).containsExactly(0, 1);
        assertThat(store.label(1)).hasValue(Files.readString(source().resolve("domain-1/domain.properties")));
        try (ClaimedDomain claim = store.claim(1, 1)) {
            claim.saveLabel("newer");
        }
        assertThat(store.label(1)).hasValue("newer");
    }

    @Test
    void anImportHappensOnceAndReplacesNothing() throws IOException {
        JdbcStore store = store();
        assertRefused(() -> store.importFrom(source()), "neither a snapshot nor a journal");
        try (Engine running = inSource().commits(true).start()) {
            fill(running, 1);
            assertRefused(() -> store.importFrom(source()), "running system");
        }
        assertThat(store.importFrom(source())).isTrue();
        assertThat(store.importFrom(source())).isFalse();

        inSource().commits(true).start().close();
        assertRefused(() -> store.importFrom(source()), "has another state");

        Disk.REAL.deleteTree(source());
        assertThat(store.importFrom(source())).isFalse();
    }

    @Test
    void aDamagedDirectoryIsNotImported() throws IOException {
        copyToSource(OF_ENGINE.resolve("commits/format-4"));
        Files.delete(source().resolve("journal-1"));
        JdbcStore store = store();

        assertRefused(() -> store.importFrom(source()), "journal-1 is missing");
    }

    @Test
    void anExportOverwritesNothingAndLeavesNothingIfItFails() {
        JdbcStore store = store();
        assertRefused(() -> store.exportTo(target()), "no state to export");
        try (Engine system = start(store)) {
            fill(system, 1);
        }
        assertRefused(() -> store.exportTo(temp), "is not empty");

        sql("update kay_file set body = ''");
        assertRefused(() -> store.exportTo(target()), "is damaged");
        assertThat(target()).isEmptyDirectory();
    }
}
