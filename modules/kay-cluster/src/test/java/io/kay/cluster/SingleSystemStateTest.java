package io.kay.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.DirectoryInUseException;
import io.kay.SnapshotException;
import io.kay.SnapshotSettings;
import io.kay.cluster.hosting.LabelFile;
import io.kay.cluster.hosting.SingleSystemImport;
import io.kay.cluster.hosting.SingleSystemState;
import io.kay.cluster.table.StateMark;
import io.kay.cluster.table.StoredDomain;
import io.kay.engine.Engine;
import io.kay.fixtures.Slow;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.storage.file.Disk;
import io.kay.internal.storage.start.StateLocation;

/** The files of a single system become the folder of a domain, and a single system continues in an only domain. */
@Slow
class SingleSystemStateTest {

    private static final Path RELEASED = Path.of("src", "test", "resources", "stored", "135ccb18");
    private static final Path JOURNALS = Path.of("src", "test", "resources", "journals");
    private static final String PASSBOOK = ActorTypeDefinitions.of(Passbook.class).name();
    private static final String LEDGER = ActorTypeDefinitions.of(Ledger.class).name();
    private static final AgreedNumbers NAMES = new AgreedNumbers(Map.of(PASSBOOK, AgreedNumbers.ANY), Map.of());

    private final Passbooks books = new Passbooks();
    @TempDir private Path root;

    private static SingleSystemState state(Path directory) {
        return new SingleSystemState(directory, NAMES, Disk.REAL);
    }

    private SingleSystemImport importing(String machine) {
        return new SingleSystemImport(state(root),
                ClusterSettings.of(machine, List.of("a", "b", "c"), "127.0.0.1", 7400,
                        Discovery.seeds(List.of("127.0.0.1:7401")), root.resolve("raft")));
    }

    private static void label(Path folder, int number, StoredDomain.Other... others) {
        LabelFile.write(new StoredDomain(number, "a", 1, Map.of(PASSBOOK, 1), Map.of(), 7, "a",
                new StateMark(1, 1, true), 1, List.of(others)), folder);
    }

    private static StoredDomain.Other other(int number, boolean lost) {
        return new StoredDomain.Other(number, "b", 1, 1, 1, lost);
    }

    private void assertRefusedAlone(Path directory, String reason) throws IOException {
        Map<Path, Integer> before = FileTrees.contents(root);
        assertThatThrownBy(Passbooks.builder(directory)::build).isInstanceOf(SnapshotException.class)
                .hasMessageContaining(reason);
        assertThat(FileTrees.contents(root)).isEqualTo(before);
    }

    @ParameterizedTest(name = "in \"{0}\", domain {1}, snapshot: {2}")
    @CsvSource({"'', 0, true", "'', 77, false", "domain-0, 0, false", "domain-0, 77, true"})
    void theFolderGetsTheNumberInTheIds(String place, int domain, boolean snapshot) throws IOException {
        Path source = root.resolve(place);
        books.runAlone(
                Passbooks.builder(source).snapshots(SnapshotSettings.in(source).onShutdown(snapshot)).domain(domain));
        Path foreign = Files.createFile(root.resolve("notes.txt"));

        state(root).convert("b");
        state(root).convert("c");

        Path folder = root.resolve("domain-" + domain);
        assertThat(Disk.REAL.list(root)).containsExactlyInAnyOrder(folder, foreign, root.resolve("lock"));
        assertThat(LabelFile.read(folder))
                .contains(new StoredDomain(domain, "b", 0, Map.of(PASSBOOK, 1), Map.of()));
        books.runAlone(Passbooks.builder(root).domain(domain));
    }

    /** The commit 54462f15 ran one round of {@link Passbooks} as domain 77, and saved no snapshot. */
    @Test
    void aJournalAloneGivesTheNumberOfTheFolder() throws IOException {
        FileTrees.copy(JOURNALS.resolve("no-snapshot"), root);

        state(root).convert("b");

        assertThat(LabelFile.read(root.resolve("domain-77")))
                .contains(new StoredDomain(77, "b", 0, Map.of(PASSBOOK, 1), Map.of()));
        try (Engine system = Passbooks.builder(root).domain(77).start()) {
            assertThat(Passbooks.readAll(system)).flatMap(Passbook.Entries::deposits)
                    .containsExactlyInAnyOrder(1L, 2L, 3L, 4L, 5L, 6L, 7L, 8L, 9L, 10L, 11L, 12L);
        }
    }

    @Test
    void theCopiesFromBeforeUpgradesMoveToTheDomainThatWillDeleteThem() throws IOException {
        books.runAlone(Passbooks.builder(root));
        Files.createDirectories(root.resolve("before-upgrade/2026-03-01T10-00-00-of-1"));

        state(root).convert("a");

        assertThat(root.resolve("domain-0/before-upgrade/2026-03-01T10-00-00-of-1")).isDirectory();
    }

    /** The commit 54462f15 ran with ledgers, then with passbooks, and then also with customers but saved no snapshot. */
    @Test
    void theLabelHasRetiredNumbersAndThoseThatOnlyTheJournalKnows() throws IOException {
        FileTrees.copy(JOURNALS.resolve("numbers"), root);

        state(root).convert("a");

        assertThat(LabelFile.read(root.resolve("domain-0")).orElseThrow().types())
                .isEqualTo(Map.of("retired-1", 1, PASSBOOK, 2, ActorTypeDefinitions.of(Customer.class).name(), 3));
    }

    /** From one call on, nothing reaches the disk, as after a crash. */
    private static final class DyingDisk extends Disk {

        private int callsLeft;

        DyingDisk(int calls) {
            callsLeft = calls;
        }

        @Override
        public void before(Call call) throws IOException {
            if (callsLeft-- <= 0) {
                throw new IOException("gone");
            }
        }
    }

    @Test
    void anotherMachineContinuesAfterAFailureAtAnyStep(@TempDir Path original) throws IOException {
        books.runAlone(Passbooks.builder(original));
        books.runAlone(Passbooks.builder(original).snapshots(SnapshotSettings.in(original).onShutdown(false)));
        Files.delete(original.resolve("lock"));
        DyingDisk counter = new DyingDisk(Integer.MAX_VALUE);
        new SingleSystemState(FileTrees.copy(original, root), NAMES, counter).convert("a");
        int halfWay = 0;

        for (int calls = 0; calls < Integer.MAX_VALUE - counter.callsLeft; calls++) {
            Disk.REAL.deleteTree(root);
            SingleSystemState dying =
                    new SingleSystemState(FileTrees.copy(original, root), NAMES, new DyingDisk(calls));
            assertThatThrownBy(() -> dying.convert("a")).hasMessageContaining("gone");
            if (Files.exists(root.resolve(StateLocation.IMPORTING))) {
                assertRefusedAlone(root, "A cluster was interrupted");
                halfWay++;
            } else {
                Path alone = StateLocation.ofSingleSystem(SnapshotSettings.in(root)).directory();
                assertThat(FileTrees.contents(alone)).containsAllEntriesOf(FileTrees.contents(original));
            }

            state(root).convert("b");

            assertThat(FileTrees.contents(root.resolve("domain-0"))).containsAllEntriesOf(FileTrees.contents(original));
            assertThat(LabelFile.read(root.resolve("domain-0"))).map(StoredDomain::home).contains("b");
        }
        assertThat(halfWay).isGreaterThan(3);
    }

    @Test
    void onlyAVoterThatKnowsTheClusterToBeNewMovesTheFiles() {
        books.runAlone(Passbooks.builder(root));
        SingleSystemImport voter = importing("b");
        SingleSystemImport follower = importing("d");

        for (SingleSystemImport waiting : List.of(follower, follower, voter)) {
            ClusterEntry instead = waiting.step(ClusterTable.EMPTY).orElseThrow();
            assertThat(ClusterTable.EMPTY.apply(instead)).isEqualTo(new ClusterTable.Outcome(ClusterTable.EMPTY, ""));
            assertThat(state(root).find()).contains(root);
        }

        assertThat(voter.step(ClusterTable.EMPTY)).isEmpty();
        assertThat(follower.step(ClusterTable.EMPTY)).isEmpty();
        assertThat(LabelFile.read(root.resolve("domain-0"))).map(StoredDomain::home).contains("b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "domain-0"})
    void aClusterThatHasBegunRefusesTheStateAndLeavesIt(String place) throws IOException {
        books.runAlone(Passbooks.builder(root.resolve(place)));
        Map<Path, Integer> before = FileTrees.contents(root);
        SingleSystemImport late = importing("b");

        assertThat(late.step(ClusterTable.EMPTY)).isPresent();
        assertThatThrownBy(() -> late.step(StoredCluster.TABLE)).hasMessageContaining("has begun without it");
        assertThat(FileTrees.contents(root)).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "domain-0"})
    void aSingleSystemThatStillRunsKeepsItsFiles(String place) {
        try (Engine system = Passbooks.builder(root.resolve(place)).start()) {
            books.payAndAudit(system);
            SingleSystemImport early = importing("a");

            assertThatThrownBy(() -> IntStream.range(0, 1000)
                    .forEach(_ -> assertThat(early.step(ClusterTable.EMPTY)).isPresent()))
                    .isInstanceOf(DirectoryInUseException.class);
            assertThat(state(root).find()).contains(root.resolve(place));
        }
    }

    @Test
    void aNumberThatNoDomainCanHaveIsRefused() {
        books.runAlone(Passbooks.builder(root).domain(9000));

        assertThatThrownBy(() -> state(root).convert("a")).hasMessageContaining("the number 9000");
        books.runAlone(Passbooks.builder(root).domain(9000));
    }

    @Test
    void stateBothAtTheTopAndInADomainIsRefusedEitherWay() throws IOException {
        books.runAlone(Passbooks.builder(root));
        FileTrees.copy(RELEASED.resolve("a"), root);

        assertRefusedAlone(root, "two states");
        assertThatThrownBy(() -> importing("a")).hasMessageContaining("two states");
    }

    @Test
    void aClusterIsNotFoundedInTheFolderOfADomain() throws IOException {
        FileTrees.copy(RELEASED.resolve("b/domain-1"), root);

        assertThatThrownBy(() -> importing("a")).hasMessageContaining("belong in a folder domain-1");
    }

    @Test
    void aDomainThatHasLostItsLabelIsNoSingleSystem() throws IOException {
        FileTrees.copy(RELEASED.resolve("a"), root);
        Files.delete(root.resolve("domain-0").resolve(StoredDomain.FILE));

        assertRefusedAlone(root, "the domains [0, 1]");
        assertThatThrownBy(() -> state(root).convert("a")).hasMessageContaining("the other domains [1]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "domain-0"})
    void theWayBackIsRefusedWhileAnotherDomainLivesOnAnyDisk(String pointedAt) throws IOException {
        Path folder = root.resolve("domain-0");
        books.runAlone(Passbooks.builder(folder));

        label(folder, 0, other(3, false));
        assertRefusedAlone(root.resolve(pointedAt), "the domains [0, 3]");

        label(folder, 0);
        label(root.resolve("domain-3"), 3, other(0, false));
        assertRefusedAlone(root.resolve(pointedAt), "the domains [0, 3]");

        label(folder, 0, other(3, true));
        books.runAlone(Passbooks.builder(root.resolve(pointedAt)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "domain-0"})
    void aLabelOfTheFirstFormatLeavesTheOtherDomainsToTheSnapshot(String pointedAt) throws IOException {
        FileTrees.copy(RELEASED.resolve("a"), root);
        assertRefusedAlone(root.resolve(pointedAt), "the domains [0, 1]");

        for (Path entry : Disk.REAL.list(root.resolve("domain-0"))) {
            if (StateLocation.isState(entry)) {
                Disk.REAL.deleteTree(entry);
            }
        }
        assertRefusedAlone(root.resolve(pointedAt), "does not tell whether there are others");
    }

    @Test
    void aDryRunMayLookAtOneDomainOfSeveral() {
        Path folder = root.resolve("domain-0");
        books.runAlone(Passbooks.builder(folder));
        label(folder, 0, other(3, false));

        assertThat(Passbooks.builder(folder).dryRun()).contains("Passbook: 12 instances unchanged");
    }

    @Test
    void anEmptiedOrNewerDomainDoesNotStartAlone() throws IOException {
        label(root.resolve("domain-0"), 0);
        assertRefusedAlone(root, "has neither a snapshot nor a journal");

        Files.writeString(root.resolve("domain-0").resolve(StoredDomain.FILE), "format=99");
        assertRefusedAlone(root, "reads up to format " + LabelFile.VERSION);
    }

    @Test
    void aTypeThatWasAddedAloneKeepsItsNumberInTheCluster() {
        books.runAlone(Passbooks.builder(root));
        state(root).convert("a");
        books.runAlone(Passbooks.builder(root).actorType(Ledger.class));

        assertThat(state(root).namesToJoin().types()).isEqualTo(Map.of(PASSBOOK, AgreedNumbers.ANY, LEDGER, 2));
    }
}
