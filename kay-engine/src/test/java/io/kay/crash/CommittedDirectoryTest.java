package io.kay.crash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.kay.CommitStatistics;
import io.kay.Id;
import io.kay.JournalException;
import io.kay.KayException;
import io.kay.SnapshotException;
import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.DirectoryProbe;
import io.kay.engine.Engine;
import io.kay.fixtures.KilledJournals;
import io.kay.fixtures.Slow;
import io.kay.internal.storage.file.Copies;
import io.kay.internal.storage.file.Disk;
import io.kay.internal.storage.file.SnapshotDirectory;
import io.kay.simulation.Simulation;

/** A directory with commits through starts, stops, switches and failures. A copy between two steps stands for a kill. */
@Slow
class CommittedDirectoryTest {

    @TempDir Path root;

    private final BrokenDisk disk = new BrokenDisk();
    private Simulation simulation = Simulation.inOrder();
    private int generation;

    enum Way {
        SNAPSHOTS, COMMITS
    }

    /** Fails all calls of one kind, and never waits. */
    private static final class BrokenDisk extends Disk {

        final AtomicLong calls = new AtomicLong();
        volatile Disk.@Nullable Call failing;
        volatile long usable = UNKNOWN_SPACE;

        @Override
        public void before(Disk.Call call) throws IOException {
            calls.incrementAndGet();
            if (call == failing) {
                throw new IOException("No space left on device");
            }
        }

        @Override
        public void force(FileChannel file) throws IOException {
            before(Disk.Call.FORCE);
        }

        @Override
        public void forceData(FileChannel file) throws IOException {
            before(Disk.Call.FORCE);
        }

        @Override
        public void syncDirectory(Path directory) throws IOException {
            before(Disk.Call.SYNC_DIRECTORY);
        }

        @Override
        public long usableBytes(Path directory) {
            return usable;
        }
    }

    private Path directory() {
        return root.resolve("generation-" + generation);
    }

    private ActorSystemBuilder builder(Way way) {
        simulation = Simulation.inOrder();
        ActorSystemBuilder builder = simulation.drive(new ActorSystemBuilder().workers(2)
                .actorType(Account.class)
                .actorType(Loan.class)
                .snapshots(SnapshotSettings.in(directory()))
                .commits(way == Way.COMMITS));
        DirectoryProbe.opening(builder, path -> SnapshotDirectory.open(path, disk));
        return builder;
    }

    /** The next system gets the directory as it is now. */
    private void kill() throws IOException {
        Path from = directory();
        generation++;
        Files.createDirectory(directory());
        for (Path entry : Disk.REAL.list(from)) {
            Path to = directory().resolve(entry.getFileName());
            if (SnapshotDirectory.number(entry) > 0) {
                Copies.copy(entry, Files.createDirectory(to));
            } else if (entry.endsWith("ids")) {
                Files.copy(entry, to);
            }
        }
        for (int number = 50; number > 0; number--) {
            String name = SnapshotDirectory.journal(number);
            if (Files.exists(from.resolve(name))) {
                Files.copy(from.resolve(name), directory().resolve(name));
            }
        }
    }

    private void pass(int seconds) {
        long end = simulation.time() + TimeUnit.SECONDS.toNanos(seconds);
        for (int steps = 0; simulation.step() || simulation.moveToTimer(end); steps++) {
            assertThat(steps).isLessThan(100_000);
        }
    }

    private List<Path> logFiles() throws IOException {
        return Disk.REAL.list(directory())
                .stream()
                .filter(p -> SnapshotDirectory.journalNumber(p).isPresent())
                .toList();
    }

    private static CommitStatistics statistics(Engine system) {
        return system.snapshots().orElseThrow().commits().orElseThrow();
    }

    private static String notes(Engine system, Id<Account> account) {
        return system.ask(account, new Account.Tell()).join().split(" ", -1)[2].substring(1);
    }

    private String notesAfterRestart(Id<Account> account) {
        try (Engine system = builder(Way.COMMITS).start()) {
            return notes(system, account);
        }
    }

    /** An account whose note 1 is only in the log of a killed system. */
    private Id<Account> killedAfterOneNote() throws IOException {
        try (Engine system = builder(Way.COMMITS).start()) {
            Id<Account> account = system.spawn(new Account.Open(0, 0));
            system.ask(account, new Account.Confirm(1)).join();
            kill();
            return account;
        }
    }

    @Test
    void anIdleSystemAndItsReadsLeaveTheDiskAlone() {
        try (Engine system = builder(Way.COMMITS).start()) {
            Id<Account> account = system.spawn(new Account.Open(0, 0));
            system.send(account, new Account.Note(1));
            pass(5);
            long calls = disk.calls.get();
            assertThat(notes(system, account)).isEqualTo("1");
            pass(600);
            assertThat(disk.calls).hasValue(calls);
        }
    }

    @Test
    void aStartThatCommitsNothingLeavesAFirstStart() throws IOException {
        try (Engine _ = builder(Way.COMMITS).start()) {
            pass(5);
            kill();
        }
        try (Engine system = builder(Way.COMMITS).start()) {
            assertThat(system.restored()).isEmpty();
        }
    }

    @Test
    void whatIsSentBeforeTheStartIsDurable() throws IOException {
        Id<Account> account = killedAfterOneNote();
        try (Engine system = builder(Way.COMMITS).build()) {
            system.send(account, new Account.Note(2));
            kill();
        }
        try (Engine system = builder(Way.COMMITS).build()) {
            system.send(account, new Account.Note(3));
            system.start();
            system.send(account, new Account.Note(4));
            kill();
        }
        assertThat(notesAfterRestart(account)).isEqualTo("1,2,3,4");
    }

    @ParameterizedTest
    @EnumSource
    void aDirectorySwitchesInBothDirectionsAfterKillsAndStops(Way other) throws IOException {
        Id<Account> account = killedAfterOneNote();
        StringBuilder expected = new StringBuilder("1");
        List<Way> ways = List.of(other, other, Way.COMMITS, other, Way.COMMITS, other, Way.COMMITS);
        for (int i = 0; i < ways.size(); i++) {
            try (Engine system = builder(ways.get(i)).start()) {
                assertThat(notes(system, account)).isEqualTo(expected.toString());
                system.send(account, new Account.Note(i));
                if (i < 3) {
                    kill();
                }
                if (i >= 3 || ways.get(i) != Way.SNAPSHOTS) {
                    expected.append(',').append(i);
                }
            }
        }
        assertThat(logFiles()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"WRITE", "FORCE"})
    void aFailingDiskRefusesNewWorkAndTheSystemRecoversByItself(Disk.Call call) throws IOException {
        Id<Account> account = killedAfterOneNote();
        try (Engine system = builder(Way.COMMITS).askTimeout(Duration.ofMinutes(5)).start()) {
            disk.failing = call;
            CompletableFuture<Long> held = system.ask(account, new Account.Confirm(2));
            pass(20);
            assertThat(held).isNotDone();
            assertThat(statistics(system).problem()).hasMessageContaining("No space left");
            assertThatThrownBy(() -> system.send(account, new Account.Note(-1))).isInstanceOf(JournalException.class)
                    .hasMessageContaining("was not sent");
            assertThat(logFiles()).hasSizeLessThan(3);

            disk.failing = null;
            pass(3);
            assertThat(held).isCompletedWithValue(2L);
            assertThat(statistics(system).problem()).isNull();
            system.send(account, new Account.Note(3));
            kill();
        }
        assertThat(notesAfterRestart(account)).isEqualTo("1,2,3");
    }

    @Test
    void aLogThatIsRemovedOrTruncatedInUseIsReplacedByASnapshot() throws IOException {
        Id<Account> account = killedAfterOneNote();
        try (Engine system = builder(Way.COMMITS).start()) {
            Files.delete(logFiles().getFirst());
            system.ask(account, new Account.Confirm(2)).join();
            Files.write(logFiles().getFirst(), new byte[0]);
            system.ask(account, new Account.Confirm(3)).join();
            kill();
        }
        assertThat(notesAfterRestart(account)).isEqualTo("1,2,3");
    }

    @Test
    void commitsDoNotDependOnASnapshotThatFails() throws IOException {
        Id<Account> account = killedAfterOneNote();
        try (Engine system = builder(Way.COMMITS).start()) {
            disk.failing = Disk.Call.MOVE;
            system.send(account, new Account.Note(2));
            assertThat(system.snapshot()).isCompletedExceptionally();
            system.send(account, new Account.Note(3));
            disk.failing = null;
            kill();
        }
        assertThat(notesAfterRestart(account)).isEqualTo("1,2,3");
    }

    @Test
    void aStartWhoseSnapshotFailsLosesNothingOfAJournal() throws IOException {
        Id<Account> account = Id.parse(KilledJournals.unpack("one-note", directory()).getFirst());
        for (int start = 0; start < 2; start++) {
            try (Engine system = builder(Way.COMMITS).build()) {
                disk.failing = Disk.Call.MOVE;
                system.start();
                assertThat(statistics(system).problem()).isNotNull();
                disk.failing = null;
                kill();
            }
        }
        assertThat(notesAfterRestart(account)).isEqualTo("1");
    }

    @Test
    void snapshotsKeepTheLogWithinItsBudgetAndWithinTheDisk() throws IOException {
        try (Engine system = builder(Way.COMMITS).build()) {
            Id<Account> account = system.spawn(new Account.Open(0, 0));
            Account.Memo memo = new Account.Memo(0, "x".repeat(1 << 20));
            disk.usable = 4 << 20;
            for (int i = 0; i < 8; i++) { // unread before the start, so each is in a commit
                system.send(account, memo);
                assertThat(statistics(system).logBytes()).isLessThan(6 << 20);
            }
            assertThat(statistics(system).written()).isGreaterThan(7 << 20);
            pass(1);
            assertThat(logFiles()).hasSize(1);
        }
    }

    @Test
    void aFullMemoryRefusesNewWorkAndLosesNothing() throws IOException {
        Id<Account> account = killedAfterOneNote();
        AtomicLong paid = new AtomicLong();
        try (Engine system = builder(Way.COMMITS).chunkBytes(4096).memoryLimit(2 << 20).inboxTotal(2 << 20).build()) {
            assertThatThrownBy(() -> {
                for (int i = 0; i < 100_000; i++) {
                    system.send(account, new Account.Deposit(1));
                    paid.incrementAndGet();
                }
            }).hasMessageContaining("kay.memory-limit");
            disk.failing = Disk.Call.FORCE;
            system.start();
            pass(3);
            disk.failing = null;
            pass(3);
            system.send(account, new Account.Deposit(1));
            kill();
        }
        try (Engine system = builder(Way.COMMITS).start()) {
            assertThat(system.ask(account, new Account.HowMuchMore()).join()).isEqualTo(paid.get() + 1);
        }
    }

    @Test
    void aMissingLogIsRefusedUntilItIsGivenUp() throws IOException {
        Id<Account> account = killedAfterOneNote();
        Disk.REAL.deleteAll(logFiles());
        Path consent = SnapshotDirectory.snapshots(directory()).getLast().resolve("without-log");
        for (Way way : Way.values()) {
            assertThatThrownBy(builder(way)::start).hasMessageContainingAll("is missing", consent.toString());
        }
        Files.createFile(consent);
        assertThat(notesAfterRestart(account)).isEmpty();
    }

    @Test
    void aLogWithoutItsSnapshotIsRefused() throws IOException {
        killedAfterOneNote();
        Disk.REAL.deleteTree(SnapshotDirectory.snapshots(directory()).getLast());
        assertThatThrownBy(builder(Way.COMMITS)::start).hasMessageContaining("continues a snapshot");
    }

    @Test
    void aDryRunAppliesTheLogAndLeavesIt() throws IOException {
        Id<Account> account = killedAfterOneNote();
        List<Path> files = logFiles();
        assertThat(builder(Way.COMMITS).dryRun()).anyMatch(line -> line.contains("commits after the snapshot"));
        assertThat(logFiles()).isEqualTo(files);
        assertThat(notesAfterRestart(account)).isEqualTo("1");
    }

    @Test
    void aStopWithoutASnapshotCommitsWhatWasHandled() {
        try (Engine system =
                builder(Way.COMMITS).snapshots(SnapshotSettings.in(directory()).onShutdown(false)).build()) {
            system.spawn(new Account.Open(0, 0));
            system.start();
            system.stop(Duration.ofMinutes(1));
        }
        assertThat(builder(Way.COMMITS).dryRun()).contains("Account: 1 instances unchanged");
    }

    @Test
    void aFenceThatThrowsEndsAllAcknowledgementsAndSnapshots() throws IOException {
        Id<Account> account = killedAfterOneNote();
        try (Engine system = builder(Way.COMMITS).start()) {
            Objects.requireNonNull(system.snapshots().orElseThrow().committer()).fence(() -> {
                throw new SnapshotException("deposed");
            });
            assertThatThrownBy(() -> system.send(account, new Account.Note(2))).isInstanceOf(KayException.class);
            assertThatThrownBy(() -> system.send(account, new Account.Note(3))).hasMessageContaining("deposed");
            assertThat(system.snapshot()).isCompletedExceptionally();
        }
    }

    /** Its snapshot has an unread birth. Its log has the instance, two notes and a timer for a third. */
    @Test
    void theStoredLogOfFormat4OpensWhole() throws IOException {
        Copies.copy(Path.of("src/test/resources/stored/commits/format-4"), Files.createDirectory(directory()));
        try (Engine system = builder(Way.COMMITS).start()) {
            pass(120);
            assertThat(system.collect(system.all(Account.class), new Account.Tell(), Collectors.joining()).join())
                    .endsWith(" 7 =1,2,3 =");
        }
    }

    @Test
    void commitsNeedADirectory() {
        assertThatThrownBy(builder(Way.COMMITS).snapshots(null)::build).hasMessageContaining("kay.snapshot.directory");
    }
}
