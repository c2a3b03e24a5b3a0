package io.kay.crash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.Id;
import io.kay.SnapshotSettings;
import io.kay.commits.CommitException;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.DirectoryProbe;
import io.kay.engine.Engine;
import io.kay.fixtures.CrashImage;
import io.kay.fixtures.KilledJournals;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.internal.storage.file.Disk;
import io.kay.internal.storage.file.FastDisk;
import io.kay.internal.storage.file.LogFile;
import io.kay.internal.storage.file.SnapshotDirectory;

/**
 * A start replays the journal that it finds, replaces it by a snapshot, and only then handles anything new.
 *
 * <p>In the journals of transfers, accounts refused to pay more than they had. So their balances tell whether the
 * replay keeps the order of the run.
 */
@Slow
@Promise(page = "docs/upgrading.md",
        value = "A start replays the journal of an earlier release whole, also if it is killed")
class StartFromJournalTest {

    @TempDir private Path root;

    private static ActorSystemBuilder builder(Path directory, boolean commits) {
        return new ActorSystemBuilder().workers(2)
                .partitions(2)
                .askTimeout(Duration.ofMinutes(1))
                .actorType(Account.class)
                .actorType(Loan.class)
                .snapshots(SnapshotSettings.in(directory).onShutdown(false))
                .commits(commits);
    }

    private Map<Id<Account>, Long> unpackBalances(String journal) {
        return KilledJournals.unpack(journal, root)
                .stream()
                .map(line -> line.split(" ", -1))
                .collect(Collectors.toMap(parts -> Id.parse(parts[0]), parts -> Long.valueOf(parts[1])));
    }

    private static void assertBalances(Engine system, Map<Id<Account>, Long> balances, long added) {
        assertThat(balances).hasSize(8)
                .allSatisfy((account, more) -> assertThat(system.ask(account, new Account.HowMuchMore()).join())
                        .isEqualTo(more + added));
    }

    /** The journal has a birth, a note, a broadcast and a question. The first account is from the snapshot. */
    private static void assertNotes(Engine system, List<String> ids) {
        assertThat(system.collect(system.all(Account.class), new Account.Tell(), Collectors.toList()).join())
                .containsExactlyInAnyOrder(ids.get(0) + " 1 =2,4 =5", ids.get(1) + " 3 =6 =5");
    }

    @ParameterizedTest
    @CsvSource({"transfers-answered, false", "transfers-answered, true", "transfers-at-rest, false"})
    void whatFollowedAnAnswerOrARestFollowsItAgain(String journal, boolean commits) {
        Map<Id<Account>, Long> balances = unpackBalances(journal);

        try (Engine system = builder(root, commits).start()) {
            assertBalances(system, balances, 0);
        }
    }

    @Test
    void whatIsSentBeforeTheStartWaitsForTheJournal() {
        Map<Id<Account>, Long> balances = unpackBalances("transfers-answered");

        try (Engine system = builder(root, false).build()) {
            balances.keySet().forEach(account -> system.send(account, new Account.Deposit(1)));
            system.start();
            assertBalances(system, balances, 1);
        }
    }

    @Test
    void withCommitsItIsRefusedAsNothingCouldKeepIt() {
        List<String> ids = KilledJournals.unpack("notes-always", root);

        try (Engine system = builder(root, true).build()) {
            assertThatThrownBy(() -> system.send(Id.<Account>parse(ids.getFirst()), new Account.Note(7)))
                    .isInstanceOf(CommitException.class)
                    .hasMessageContainingAll("was not sent", "Send after the start");
            system.start();
            assertNotes(system, ids);
        }
    }

    @ParameterizedTest
    @CsvSource({"notes-always, false", "notes-always, true", "notes-interval, false", "notes-off, true"})
    void whenTheStartReturnsASnapshotHasReplacedTheJournal(String journal, boolean commits) throws IOException {
        Path state = root.resolve("state");
        Path killed = root.resolve("killed");
        List<String> ids = KilledJournals.unpack(journal, state);

        try (Engine _ = builder(state, commits).start()) {
            CrashImage.copy(state, killed);
        }

        for (Path file : LogFile.list(Disk.REAL, killed)) {
            assertThat(LogFile.hasCommits(file)).as("%s has commits", file).isTrue();
        }
        try (Engine next = builder(killed, commits).start()) {
            assertThat(next.restored().orElseThrow().instances()).isEqualTo(2);
            assertNotes(next, ids);
        }
    }

    /** Before each call to the file system, the directory is copied as a kill would leave it. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStartThatIsKilledAnywhereLosesNothingAndRepeatsNothing(boolean commits) {
        Path state = root.resolve("state");
        List<String> ids = KilledJournals.unpack("notes-always", state);
        List<Path> killed = new CopyOnWriteArrayList<>();
        Disk disk = new Disk() {
            @Override
            public synchronized void before(Call call) {
                killed.add(root.resolve("killed-" + killed.size()));
                CrashImage.copy(state, killed.getLast());
            }
        };
        ActorSystemBuilder builder = builder(state, commits);
        DirectoryProbe.opening(builder, path -> SnapshotDirectory.open(path, disk));

        builder.start().close();

        assertThat(killed).hasSizeGreaterThan(10).allSatisfy(directory -> {
            try (Engine next = FastDisk.use(builder(directory, commits)).start()) {
                assertNotes(next, ids);
            }
        });
    }
}
