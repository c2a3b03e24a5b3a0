package io.kay.cluster;

import static io.kay.cluster.TableOnDisks.copy;
import static io.kay.cluster.TableOnDisks.delete;
import static io.kay.cluster.TableOnDisks.tokens;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.kay.cluster.ClusterDomain.State;
import io.kay.cluster.ClusterEntry.BeginSnapshot;
import io.kay.cluster.ClusterEntry.RollBack;
import io.kay.cluster.hosting.LabelFile;
import io.kay.cluster.table.StateMark;
import io.kay.cluster.table.StoredDomain;
import io.kay.fixtures.Slow;

/** A domain runs only on a directory that has its state. */
class DirectoryVerdictTest {

    @TempDir private Path root;
    private TableOnDisks cluster;

    @BeforeEach
    void create() {
        cluster = new TableOnDisks(root, 0);
    }

    enum Fault {
        MISSING("is missing or empty"),
        EMPTY("is missing or empty"),
        ONLY_THE_LABEL("it has no snapshot and no journal of epoch 2 instead of snapshot 2 and a journal"),
        NO_LABEL("it has no domain.properties"),
        NO_JOURNAL("it has snapshot 2 and no journal"),
        EARLIER_EPOCH("of epoch 1 instead of snapshot 2 and a journal of epoch 2"),
        EARLIER_SNAPSHOT("it has snapshot 1 and a journal of epoch 2 instead of snapshot 2"),
        OTHER_DOMAIN("has the state of domain 2"),
        OTHER_CLUSTER("belongs to another cluster");

        private final String finding;

        Fault(String finding) {
            this.finding = finding;
        }
    }

    /** Domain 1 runs on b in its second epoch. There are copies of three moments. */
    private void live() throws IOException {
        cluster.start("a", "b", "c");
        cluster.snapshot(1);
        cluster.follow();
        cluster.kill("b");
        copy(cluster.folder("b", 1), root.resolve("first"));
        cluster.start("b");
        copy(cluster.folder("b", 1), root.resolve("second"));
        cluster.snapshot(1);
        cluster.follow();
        copy(cluster.folder("b", 1), root.resolve("intact"));
    }

    private Path spoil(String machine, Fault fault) throws IOException {
        Path folder = cluster.folder(machine, 1);
        copy(root.resolve("intact"), folder);
        switch (fault) {
            case MISSING -> delete(folder);
            case EMPTY -> copy(Files.createDirectories(root.resolve("empty")), folder);
            case ONLY_THE_LABEL -> {
                delete(folder);
                copy(root.resolve("intact").resolve(StoredDomain.FILE), folder.resolve(StoredDomain.FILE));
            }
            case NO_LABEL -> delete(folder.resolve(StoredDomain.FILE));
            case NO_JOURNAL -> delete(folder.resolve("journal-1"));
            case EARLIER_EPOCH -> copy(root.resolve("first"), folder);
            case EARLIER_SNAPSHOT -> copy(root.resolve("second"), folder);
            case OTHER_DOMAIN -> copy(cluster.folder("c", 2), folder);
            case OTHER_CLUSTER -> {
                TableOnDisks other = new TableOnDisks(root.resolve("other"), 1000);
                other.start("a", "b", "c");
                copy(other.folder("b", 1), folder);
            }
        }
        return folder;
    }

    private static String named(Path folder) {
        return folder.getParent() + "/" + folder.getFileName();
    }

    @ParameterizedTest
    @EnumSource
    void aStartIsRefusedUntilTheStateIsThere(Fault fault) throws IOException {
        live();
        cluster.kill("b");
        Path folder = spoil("b", fault);

        assertThat(cluster.refusedStart("b")).contains(named(folder), fault.finding, "kay.snapshot.directory");

        copy(root.resolve("intact"), folder);
        cluster.start("b");
        assertThat(cluster.domain(1)).isEqualTo(new ClusterDomain(1, "b", "b", "", 3, 3, State.RUNNING, 1));
    }

    @ParameterizedTest
    @EnumSource
    @Slow
    void aMoveAndAFailoverLeaveTheDomainAsItWasUntilAnyMachineHasTheState(Fault fault) throws IOException {
        live();
        Path folder = spoil("a", fault);
        Map<Path, String> files = TableOnDisks.contents(folder);
        ClusterDomain running = cluster.domain(1);

        cluster.move(1, "a");
        assertThat(cluster.domain(1)).isEqualTo(running);
        assertThat(cluster.table.whyNotMoved(1).orElseThrow()).contains(named(folder), fault.finding);
        assertThat(cluster.table.whyNotRunning(1)).isEmpty();

        cluster.kill("b");
        cluster.failover();
        cluster.failover();
        assertThat(cluster.domain(1)).isEqualTo(running.vacant(false));
        assertThat(cluster.table.whyNotRunning(1).orElseThrow()).contains(named(folder), fault.finding);
        assertThat(TableOnDisks.contents(folder)).isEqualTo(files);

        copy(root.resolve("intact"), cluster.folder("c", 1));
        cluster.failover();
        assertThat(cluster.domain(1)).isEqualTo(new ClusterDomain(1, "b", "c", "", 3, 3, State.RUNNING, 1));
        assertThat(cluster.table.whyNotRunning(1)).isEmpty();
    }

    @Test
    void aMachineWithoutADirectoryOrWithThatOfAnotherIsRefused() throws IOException {
        live();
        cluster.stop("b");

        cluster.mount("", "b");
        assertThat(cluster.refusedStart("b")).contains("Domain 1", "kay.snapshot.directory is not set");
        cluster.mount("c", "b");
        assertThat(cluster.refusedStart("b")).contains("domain-1 is missing or empty (found there: domain-2)");
    }

    @Test
    void aSavedDomainNeedsItsLastSnapshotButNoJournal() throws IOException {
        live();
        cluster.stop("b");
        copy(root.resolve("intact"), cluster.folder("a", 1));
        cluster.move(1, "a");
        assertThat(cluster.table.whyNotMoved(1).orElseThrow()).contains("instead of snapshot 3");

        delete(cluster.folder("b", 1).resolve("journal-1"));
        cluster.start("b");
        assertThat(cluster.domain(1).incarnation()).isEqualTo(2);
    }

    @Test
    void filesThatVanishWhileTheDomainRunsAreMissedAtTheNextStart() throws IOException {
        live();
        delete(cluster.folder("b", 1));
        Files.createDirectory(cluster.folder("b", 1));
        cluster.follow();
        cluster.kill("b");

        assertThat(cluster.refusedStart("b")).contains("Domain 1 has stored its state on b");
    }

    @Test
    void aDomainReturnsOnlyToAMachineThatHasWhatItStoredMeanwhile() throws IOException {
        live();
        cluster.kill("b");
        copy(root.resolve("intact"), cluster.folder("a", 1));
        cluster.failover();

        cluster.mount("unmounted", "b");
        assertThat(cluster.refusedStart("b")).contains("is missing", "To leave the domain on a")
                .doesNotContain("accept-loss");
        cluster.mount("b", "b");
        cluster.start("b");
        cluster.failover();
        assertThat(cluster.domain(1).owner()).isEqualTo("a");
        assertThat(cluster.table.whyNotMoved(1).orElseThrow()).contains("of epoch 2 instead of", "of epoch 3");

        cluster.kill("b");
        cluster.move(1, "a");
        cluster.start("b");
        assertThat(cluster.own("b")).isEqualTo(3);
    }

    @Test
    void aMachineThatCrashesBeforeItsFirstHandlerKeepsItsNumber() throws IOException {
        cluster.join("a", "b", "c");
        cluster.directories("c").label(2, cluster.table);
        cluster.kill("b");
        cluster.kill("c");

        cluster.start("a", "c", "b");

        assertThat(cluster.table.domains().values()).extracting(ClusterDomain::owner).containsExactly("a", "b", "c");
    }

    @Test
    void aNewMachineDoesNotBeginBesideStateThatTheClusterDoesNotKnow() throws IOException {
        live();
        Path folder = spoil("d", Fault.OTHER_CLUSTER);
        assertThat(cluster.refusedStart("d")).contains("another cluster", "move that folder away");

        LabelFile.write(new StoredDomain(1, "d", 1, Map.of(), Map.of()), folder);
        assertThat(cluster.refusedStart("d")).contains("domain-1 has state that this cluster did not store");

        delete(folder.resolve(StoredDomain.FILE));
        folder = Files.move(folder, cluster.folder("d", 3));
        assertThat(cluster.refusedStart("d")).contains("domain-3 has state that this cluster did not store");

        Files.move(folder, folder.resolveSibling("domain-3.old"));
        cluster.start("d");
        assertThat(cluster.own("d")).isEqualTo(3);
    }

    @Test
    void aTableThatIsOlderThanADirectoryIsNotBelieved() throws IOException {
        cluster.start("a", "b", "c");
        cluster.stop("b");
        ClusterTable backup = cluster.table;
        cluster.start("b");
        ClusterTable newest = cluster.table;

        cluster.table = backup;
        assertThat(cluster.refusedStart("b")).contains("has epoch 2, not 1", "move each kay.cluster.directory away");

        cluster.table = newest;
        cluster.start("d");
        cluster.table = backup;
        cluster.kill("a");
        assertThat(cluster.refusedStart("d")).contains("knows a domain that the table lacks");
        assertThat(cluster.refusedStart("a")).contains("knows a domain that the table lacks");
    }

    @Test
    void aTokenGivesUpOneMissingDomainOnItsOwnMachine() throws IOException {
        live();
        cluster.stop("b");
        cluster.mount("new", "b");
        cluster.acceptLoss = tokens(cluster.refusedStart("b"));
        cluster.stop("a");
        cluster.start("a");
        assertThat(cluster.domain(1).state()).isEqualTo(State.SAVED);

        cluster.start("b");
        assertThat(cluster.domain(1).state()).isEqualTo(State.LOST);
        assertThat(cluster.own("b")).isEqualTo(3);

        cluster.stop("b");
        cluster.mount("newer", "b");
        assertThat(cluster.refusedStart("b")).contains("domain-3 is missing");
    }

    @ParameterizedTest
    @EnumSource(names = {"EARLIER_EPOCH", "EARLIER_SNAPSHOT", "NO_LABEL", "ONLY_THE_LABEL"})
    void aTokenResumesFromOneBackupOnceAsAfterACrash(Fault fault) throws IOException {
        live();
        cluster.stop("b");
        spoil("b", fault);
        cluster.acceptLoss = tokens(cluster.refusedStart("b"));
        spoil("b", Fault.MISSING);
        assertThat(cluster.refusedStart("b")).doesNotContain(cluster.acceptLoss);

        spoil("b", fault);
        cluster.start("b");
        assertThat(cluster.domain(1)).isEqualTo(new ClusterDomain(1, "b", "b", "", 3, 3, State.RUNNING, 1));

        cluster.kill("b");
        cluster.start("b");
        cluster.kill("b");
        spoil("b", fault);
        assertThat(cluster.refusedStart("b")).doesNotContain(cluster.acceptLoss);
    }

    @Test
    void aRollbackLowersWhatIsExpectedAndMarksDoNotDisturbItsSnapshot() throws IOException {
        cluster.voters = List.of("a");
        cluster.start("a");
        cluster.apply(BeginSnapshot.after(cluster.table.snapshots()));
        cluster.snapshot(0);
        cluster.follow();
        cluster.apply(new ClusterEntry.SnapshotStep(1, 0, new ClusterSnapshot.Part(ClusterSnapshot.Step.SAVED, 1)));
        Path newer = cluster.snapshot(0);
        cluster.follow();
        cluster.apply(new RollBack("a", cluster.table.machines().get("a").incarnation()));
        delete(newer);
        delete(newer.resolveSibling("journal-1"));

        cluster.start("a");

        assertThat(cluster.table.facts().of(0).mark()).isEqualTo(new StateMark(2, 1, true));
    }
}
