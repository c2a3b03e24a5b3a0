package io.kay.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.ActorSystem;
import io.kay.fixtures.FreePorts;
import io.kay.fixtures.Slow;

/** Each test follows the steps of one procedure in the runbook of {@code docs/cluster.md}. */
@Slow
class RunbookTest {

    private final Passbooks books = new Passbooks();
    @TempDir private Path directory;

    private Path moveAway(Path path) throws IOException {
        return Files.move(path, path.resolveSibling(path.getFileName() + ".away"));
    }

    @Test
    void growAndShrink() {
        try (PassbookCluster machines = new PassbookCluster(directory, true, "a")) {
            machines.start("a");
            books.payAndAudit(machines.system("a"));

            machines.start("b", "c");
            machines.cluster("a").changeVoters(List.of("a", "b", "c"));
            machines.awaitVoters("a", "b", "c");
            machines.configureVoters("a", "b", "c");
            books.payAndAudit(machines.system("b"));

            machines.cluster("c").changeVoters(List.of("c"));
            machines.awaitVoters("c");
            machines.configureVoters("c");
            for (String leaving : List.of("a", "b")) {
                machines.cluster("c").drain(leaving);
                machines.stop(leaving);
            }
            books.payAndAudit(machines.system("c"));

            machines.stop("c");
            machines.start("c");
            books.payAndAudit(machines.system("c"));
        }
    }

    @Test
    void shrinkWithoutSharedStorage() throws IOException {
        try (PassbookCluster machines = new PassbookCluster(directory, false, "a")) {
            machines.start("a");
            machines.start("b");
            books.payAndAudit(machines.system("b"));

            machines.stop("b");
            FileTrees.copy(machines.state("b").resolve("domain-1"), machines.state("a").resolve("domain-1"));
            machines.cluster("a").drain("b");

            books.payAndAudit(machines.system("a"));
        }
    }

    @Test
    void replaceAVoterUnderItsName() throws IOException {
        try (PassbookCluster machines = new PassbookCluster(directory, false, "a", "b", "c")) {
            machines.start("a", "b", "c");
            books.payAndAudit(machines.system("a"));

            for (String replaced : List.of("a", "b")) { // the second needs the vote of the first
                machines.stop(replaced);
                moveAway(machines.raft(replaced));
                machines.start(replaced);
                machines.awaitVoters("a", "b", "c");
                books.payAndAudit(machines.system(replaced));
            }
        }
    }

    @Test
    void replaceAVoterByAnotherName() {
        try (PassbookCluster machines = new PassbookCluster(directory, true, "a", "b", "c")) {
            machines.start("a", "b", "c");
            books.payAndAudit(machines.system("a"));
            machines.stop("c");

            machines.start("d");
            machines.cluster("a").changeVoters(List.of("a", "b", "d"));
            machines.awaitVoters("a", "b", "d");
            machines.configureVoters("a", "b", "d");
            machines.cluster("a").drain("c");

            machines.stop("a");
            machines.cluster("d").drain("a"); // needs the vote of d
            books.payAndAudit(machines.system("d"));
        }
    }

    @Test
    void lostVolume() throws IOException {
        try (PassbookCluster machines = new PassbookCluster(directory, false, "a")) {
            machines.start("a");
            machines.start("b");
            books.payAndAudit(machines.system("b"));
            machines.stop("b");

            Path volume = moveAway(machines.state("b"));
            assertThatThrownBy(() -> machines.start("b")).hasMessageContaining("domain-1 is missing");
            Files.move(volume, machines.state("b"));
            machines.start("b");
            books.payAndAudit(machines.system("b"));
            machines.stop("b");

            moveAway(machines.state("b"));
            machines.cluster("a").giveUp(1);
            books.lose(1);
            machines.start("b");
            books.payAndAudit(machines.system("b"));
        }
    }

    @Test
    void lostVolumeWithAnOlderBackup() throws IOException {
        try (PassbookCluster machines = new PassbookCluster(directory, false, "a")) {
            machines.start("a");
            machines.start("b");
            books.payAndAudit(machines.system("b"));
            machines.stop("b");
            Path backup = FileTrees.copy(machines.state("b"), directory.resolve("backup"));
            machines.start("b");
            ActorSystem later = machines.system("b");
            later.send(later.here(Passbook.class), new Passbook.Pay(-1));
            assertThat(Passbooks.readAll(machines.system("a"))).anyMatch(book -> book.deposits().contains(-1L));
            machines.stop("b");
            moveAway(machines.state("b"));

            FileTrees.copy(backup, machines.state("b"));
            String refusal = assertThatThrownBy(() -> machines.start("b")).hasMessageContaining("is older")
                    .actual()
                    .getMessage();
            machines.startAccepting("b", refusal.replaceAll(".*accept-loss=([\\w-]+).*", "$1"));

            books.payAndAudit(machines.system("a"));
            books.payAndAudit(machines.system("b"));
        }
    }

    @Test
    void lostMajority() throws IOException {
        try (PassbookCluster machines = new PassbookCluster(directory, false, "a", "b", "c")) {
            machines.start("a", "b", "c");
            books.payAndAudit(machines.system("a"));
            machines.start("d");
            books.payAndAudit(machines.system("d"));
            machines.stop("b", "c");

            machines.stop("a", "d");
            for (String name : List.of("a", "b", "c", "d")) {
                moveAway(machines.raft(name));
            }
            machines.start("a", "b", "c", "d");

            books.payAndAudit(machines.system("b"));
        }
    }

    /** Its steps are in {@code UPGRADING.md}. The upgrade of the application is {@link RollingUpgradeIT}. */
    @Test
    void upgradeOfKay() throws IOException {
        Path released = Path.of("src", "test", "resources", "stored", "135ccb18");
        FileTrees.copy(released, directory);

        assertThat(billsOfStoredGuests()).isEqualTo(2676);
        assertThat(FileTrees.contents(directory.resolve("raft")))
                .containsAllEntriesOf(FileTrees.contents(released.resolve("raft")));

        // The table of the old log would refuse the domains, which have gone on since.
        moveAway(directory.resolve("raft/a.raft"));
        moveAway(directory.resolve("raft/b.raft"));
        assertThat(billsOfStoredGuests()).isEqualTo(2676);
    }

    private long billsOfStoredGuests() {
        int port = FreePorts.two();
        try (ClusteredSystem a = StoredCluster.join(directory, "a", port, port)) {
            a.start();
            try (ClusteredSystem b = StoredCluster.join(directory, "b", FreePorts.two(), port)) {
                b.start();
                return IntStream.range(0, StoredCluster.GUESTS)
                        .mapToLong(guest -> Passbooks
                                .answer(() -> a.system()
                                        .ask(StoredCluster.guest(guest), new StoredCluster.Guest.Bill())))
                        .sum();
            }
        }
    }
}
