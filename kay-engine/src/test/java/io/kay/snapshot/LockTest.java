package io.kay.snapshot;

import static io.kay.snapshot.Bank.payments;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Id;
import io.kay.JournalException;
import io.kay.SnapshotException;
import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.DirectoryProbe;
import io.kay.engine.Engine;
import io.kay.fixtures.Jvm;
import io.kay.fixtures.Slow;
import io.kay.internal.storage.file.Disk;
import io.kay.internal.storage.file.SnapshotDirectory;
import io.kay.snapshot.Account.Open;
import io.kay.snapshot.Account.Pay;

/** A directory belongs to one system at a time, whatever happens to the lock file. */
class LockTest {

    @TempDir private Path directory;

    private Path lock() {
        return directory.resolve("lock");
    }

    private ActorSystemBuilder committing() {
        return Bank.builder(directory, new Account.Teller()).commits(true);
    }

    private Engine committingOn(Disk disk) {
        ActorSystemBuilder builder = committing();
        DirectoryProbe.opening(builder, path -> SnapshotDirectory.open(path, disk));
        return builder.start();
    }

    /** A disk that does not tell for a while that the lock is gone. */
    private static final class Silent extends Disk {

        /** Volatile: set by the test, read by the threads of a system. */
        private volatile boolean silent;

        @Override
        public BasicFileAttributes attributes(Path file) throws IOException {
            if (silent && file.endsWith("lock")) {
                throw new IOException("The disk says nothing on purpose");
            }
            return super.attributes(file);
        }
    }

    @Test
    void aRemovedLockIsNoticedAndTakenAgain() throws IOException {
        Id<Account> ann;
        try (Engine system = Bank.start(directory)) {
            ann = system.spawn(new Open("Ann", 1));
            system.snapshot().join();
            Files.delete(lock());

            assertThatThrownBy(() -> system.snapshot().join()).hasRootCauseInstanceOf(SnapshotException.class)
                    .hasMessageContaining(lock() + " was removed or replaced while the system was running")
                    .hasMessageContaining("It was locked again");

            assertThat(system.snapshots().orElseThrow().failure()).as("what health shows").isPresent();
            assertThatThrownBy(() -> Bank.start(directory)).isInstanceOf(SnapshotException.class)
                    .hasMessageContaining("is used by another running system");
            system.send(ann, new Pay(2));
            system.snapshot().join();
            assertThat(system.snapshots().orElseThrow().failure()).isEmpty();
        }
        try (Engine system = Bank.start(directory)) {
            assertThat(payments(system, ann)).containsExactly(1L, 2L);
        }
    }

    @Test
    void theLastSnapshotIsTakenAlthoughTheLockWasRemoved() throws IOException {
        Id<Account> ann;
        try (Engine system = Bank.builder(directory, new Account.Teller())
                .snapshots(SnapshotSettings.in(directory))
                .start()) {
            ann = system.spawn(new Open("Ann", 1));
            Files.delete(lock());
        }
        try (Engine system = Bank.start(directory)) {
            assertThat(payments(system, ann)).containsExactly(1L);
        }
    }

    /** Two systems wrote into one directory, and the state of one of them was lost. */
    @Test
    @Slow
    void whenAnotherSystemCameInThroughARemovedLockTheFirstWritesNoMore() throws IOException {
        Id<Account> ann;
        Silent disk = new Silent();
        try (Engine first = committingOn(disk)) {
            ann = first.spawn(new Open("Ann", 1));
            first.snapshot().join();
            first.send(ann, new Pay(2));
            disk.silent = true; // else the first might lock the directory again before the second comes
            Files.delete(lock());
            try (Engine second = committing().start()) {
                disk.silent = false;
                assertThat(payments(second, ann)).containsExactly(1L, 2L);
                assertThatThrownBy(() -> first.snapshot().join()).hasRootCauseInstanceOf(SnapshotException.class)
                        .hasMessageContaining("the directory is used by another running system, process ")
                        .hasMessageContaining("no longer writes there");
                assertThatThrownBy(() -> first.send(ann, new Pay(99))).isInstanceOf(JournalException.class);
                assertThat(first.snapshots().orElseThrow().commits().orElseThrow().problem()).isNotNull();
                second.send(ann, new Pay(3));
                second.snapshot().join();
                second.send(ann, new Pay(4));
            }
            assertThatThrownBy(() -> first.snapshot().join()).hasMessageContaining("no longer writes there");
        }
        try (Engine third = committing().start()) {
            assertThat(payments(third, ann)).containsExactly(1L, 2L, 3L, 4L);
        }
    }

    @Test
    void anotherSystemThatCameAndWentIsNoticedByWhatItWrote() throws IOException {
        try (Engine first = Bank.start(directory)) {
            first.spawn(new Open("Ann", 1));
            first.snapshot().join();
            Files.delete(lock());
            try (Engine second = Bank.start(directory)) {
                second.snapshot().join();
            }

            assertThatThrownBy(() -> first.snapshot().join()).hasRootCauseInstanceOf(SnapshotException.class)
                    .hasMessageContaining("another system has written snapshot 2 since");
        }
    }

    @Test
    void aSystemWithCommitsNoticesARemovedLockAtItsNextCommit() throws IOException {
        try (Engine system = committing().start()) {
            Files.delete(lock());

            system.spawn(new Open("Bob", 1));
            assertThat(lock()).exists();
            assertThatThrownBy(() -> Bank.start(directory)).isInstanceOf(SnapshotException.class);
            system.spawn(new Open("Ann", 1));
        }
    }

    /** To open and close a locked file a second time releases the lock of the whole process. */
    @Test
    void aSecondTryInTheSameProcessDoesNotUnlockTheDirectoryForOthers() throws Exception {
        try (Engine first = Bank.start(directory)) {
            assertThatThrownBy(() -> Bank.start(directory)).isInstanceOf(SnapshotException.class)
                    .hasMessageContaining("is used by another running system, process "
                            + ProcessHandle.current().pid() + ";");

            Process other = launch(OtherProcess.class);

            String said = new String(other.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(other.waitFor()).as(said).isEqualTo(OtherProcess.REFUSED);
            assertThat(said).contains("is used by another running system, process " + ProcessHandle.current().pid());
            first.snapshot().join();
        }
    }

    private Process launch(Class<?> main) throws IOException {
        return Jvm.quick()
                .main(main, directory.toString())
                .redirectErrorStream(true)
                .start();
    }

    private void assertExit(Class<?> main, int status) throws Exception {
        Process other = launch(main);
        String said = other.inputReader().readAllAsString();
        assertThat(other.waitFor()).as(said).isEqualTo(status);
    }

    @Test
    @Slow
    @EnabledOnOs(OS.LINUX)
    void aBackupFromInsideLetsNoOtherProcessInUntilTheSystemStops() throws Exception {
        try (Engine first = Bank.start(directory)) {
            Files.copy(lock(), directory.resolve("backup"));

            assertExit(OtherProcess.class, OtherProcess.REFUSED);
            first.snapshot().join();
        }
        assertExit(OtherProcess.class, 0);
    }

    @Test
    @Slow
    void afterATakeoverTheFirstSystemAcknowledgesNothingAndDamagesNothing() throws Exception {
        Id<Account> ann;
        try (Engine first = committing().start()) {
            ann = first.spawn(new Open("Ann", 1));
            Files.writeString(lock(), ""); // drops the lock and hides its owner, as from another container
            assertExit(Payer.class, 0);

            assertThatThrownBy(() -> first.send(ann, new Pay(99))).isInstanceOf(JournalException.class);
            assertThatThrownBy(() -> first.snapshot().join()).hasMessageContaining("has taken the directory since");
        }
        try (Engine third = committing().start()) {
            assertThat(payments(third, ann)).containsExactly(1L, 2L);
        }
    }

    @Test
    void aReplacedLockThatNamesAnotherOwnerIsNotTakenAgainEvenIfThePidIsTheSame() throws IOException {
        try (Engine first = Bank.start(directory)) {
            Files.delete(lock());
            Files.writeString(lock(), ProcessHandle.current().pid() + " 0123");

            assertThatThrownBy(() -> first.snapshot().join()).hasMessageContaining("has taken the directory since");
        }
    }

    @Test
    void aSystemThatCannotSeeItsLockAcknowledgesNothingBesideItsSuccessor() throws IOException {
        Id<Account> ann;
        Silent disk = new Silent();
        try (Engine first = committingOn(disk)) {
            ann = first.spawn(new Open("Ann", 1));
            disk.silent = true;
            Files.delete(lock());
            try (Engine second = committing().start()) {
                CompletableFuture<Void> paid = payUnacknowledged(first, ann, 99);
                disk.silent = false;
                assertThatThrownBy(paid::join).hasMessageContaining("no longer writes there");
                second.send(ann, new Pay(2));
            }
        }
        try (Engine third = committing().start()) {
            assertThat(payments(third, ann)).containsExactly(1L, 2L);
        }
    }

    @Test
    void aSystemAcknowledgesAgainOnceItSeesItsLock() throws IOException {
        Silent disk = new Silent();
        try (Engine system = committingOn(disk)) {
            Id<Account> ann = system.spawn(new Open("Ann", 1));
            disk.silent = true;
            CompletableFuture<Void> paid = payUnacknowledged(system, ann, 2);

            disk.silent = false;

            paid.join();
            assertThat(payments(system, ann)).containsExactly(1L, 2L);
        }
    }

    /** Returns when the commit has failed, and also the snapshot that was to take its place. */
    private static CompletableFuture<Void> payUnacknowledged(Engine system, Id<Account> to, long amount) {
        CompletableFuture<Void> paid =
                CompletableFuture.runAsync(() -> system.send(to, new Pay(amount)), Thread.ofPlatform()::start);
        await().atMost(Duration.ofSeconds(30))
                .until(() -> paid.isDone() || system.snapshots().orElseThrow().failure().isPresent());
        assertThat(paid).isNotDone();
        assertThat(system.snapshots().orElseThrow().failure().toString()).contains("cannot be checked and may be lost");
        return paid;
    }

    /** Pays to all accounts, and leaves only commits. */
    static final class Payer {

        public static void main(String[] args) {
            try (Engine system = Bank.builder(Path.of(args[0]), new Account.Teller())
                    .commits(true)
                    .start()) {
                system.send(system.all(Account.class), new Pay(2));
            }
        }
    }

    /** Tries to open the directory. */
    static final class OtherProcess {

        static final int REFUSED = 7;

        public static void main(String[] args) {
            try (SnapshotDirectory opened = SnapshotDirectory.open(Path.of(args[0]))) {
                System.out.println("Opened " + opened.path());
            } catch (SnapshotException e) {
                System.out.println(e.getMessage());
                System.exit(REFUSED);
            }
        }
    }

    @Test
    @Slow
    void aThreadThatWasInterruptedCanStartASystem() throws IOException {
        Thread.currentThread().interrupt();
        try (Engine system = committing().start()) {
            assertThat(Thread.interrupted()).isTrue();
            Id<Account> ann = system.spawn(new Open("Ann", 1));
            system.snapshot().join();
            system.send(ann, new Pay(2));
        }
        Thread.currentThread().interrupt();
        try (Engine system = committing().start()) {
            assertThat(Thread.interrupted()).isTrue();
            assertThat(system.actors(Account.class).count()).isEqualTo(1);
        }
        try (Stream<Path> files = Files.list(directory)) {
            assertThat(files.filter(file -> file.toString().endsWith(".part"))).isEmpty();
        }
    }
}
