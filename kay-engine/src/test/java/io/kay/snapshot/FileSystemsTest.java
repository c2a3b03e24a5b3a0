package io.kay.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.LongStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Id;
import io.kay.Snapshot;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.DirectoryProbe;
import io.kay.engine.Engine;
import io.kay.internal.storage.file.Disk;
import io.kay.internal.storage.file.Rollback;
import io.kay.internal.storage.file.SnapshotDirectory;
import io.kay.snapshot.Account.Open;

/** Snapshots on file systems that can do less than a local one of Linux. */
class FileSystemsTest {

    @TempDir private Path directory;
    private final LimitedDisk disk = new LimitedDisk();

    /** Its fields are volatile: set by the test, read by the threads of a system. */
    private static final class LimitedDisk extends Disk {

        private volatile Set<Call> unsupported = Set.of();
        private volatile Predicate<Path> inUse = _ -> false;

        @Override
        public void before(Call call) throws IOException {
            if (unsupported.contains(call)) {
                throw new FileSystemException(null, null, "Operation not permitted");
            }
        }

        @Override
        public void move(Path from, Path to) throws IOException {
            super.move(unused(from), to);
        }

        @Override
        public void deleteIfExists(Path file) throws IOException {
            super.deleteIfExists(unused(file));
        }

        private Path unused(Path file) throws IOException {
            if (inUse.test(file)) {
                throw new AccessDeniedException(file.toString());
            }
            return file;
        }
    }

    private ActorSystemBuilder builder() {
        ActorSystemBuilder builder = Bank.builder(directory, new Account.Teller()).chunkBytes(4096);
        DirectoryProbe.opening(builder, path -> SnapshotDirectory.open(path, disk));
        return builder;
    }

    private static List<Id<Account>> fillChunks(Engine system) {
        List<Id<Account>> all = LongStream.range(0, 500).mapToObj(i -> system.spawn(new Open("x", i))).toList();
        assertWhole(system, all);
        return all;
    }

    private static void assertWhole(Engine system, List<Id<Account>> all) {
        for (int i = 0; i < all.size(); i++) {
            assertThat(Bank.payments(system, all.get(i))).containsExactly((long) i);
        }
    }

    private static void takeSnapshots(Engine system, int count) {
        for (int i = 0; i < count; i++) {
            system.spawn(new Open("x", i));
            system.snapshot().join();
        }
    }

    @Test
    void withoutHardLinksUnchangedChunksAreCopied() {
        disk.unsupported = Set.of(Disk.Call.LINK);
        List<Id<Account>> all;
        try (Engine system = builder().start()) {
            all = fillChunks(system);
            for (int i = 0; i < 3; i++) {
                Snapshot taken = system.snapshot().join();
                assertThat(taken.written()).isEqualTo(taken.bytes());
            }
        }
        try (Engine system = builder().start()) {
            assertWhole(system, all);
        }
    }

    @Test
    void chunksThatCannotBeMappedAreRead() {
        disk.unsupported = Set.of(Disk.Call.MAP);
        List<Id<Account>> all;
        try (Engine system = builder().start()) {
            all = fillChunks(system);
            system.snapshot().join();
        }
        try (Engine system = builder().start()) {
            assertWhole(system, all);
        }
    }

    @Test
    void aSnapshotThatCannotBeRenamedIsSkippedAndRemovedLater() {
        try (Engine system = builder().start()) {
            disk.inUse = path -> SnapshotDirectory.number(path) == 1;
            takeSnapshots(system, 5);
            assertThat(SnapshotDirectory.snapshots(directory)).map(SnapshotDirectory::number)
                    .containsExactly(1L, 4L, 5L);

            disk.inUse = _ -> false;
            takeSnapshots(system, 1);
            assertThat(SnapshotDirectory.snapshots(directory)).map(SnapshotDirectory::number).containsExactly(5L, 6L);
        }
    }

    @Test
    void aFileThatCannotBeDeletedStaysAloneStopsNoStartAndIsRemovedLater() throws IOException {
        Path rest;
        try (Engine system = builder().start()) {
            rest = directory.resolve(system.snapshot().join().name() + SnapshotDirectory.HALF);
            disk.inUse = rest.resolve("manifest")::equals;
            takeSnapshots(system, 2);
            assertThat(disk.list(rest)).containsExactly(rest.resolve("manifest"));
        }
        try (Engine system = builder().start()) {
            disk.inUse = _ -> false;
            takeSnapshots(system, 1);
            assertThat(rest).doesNotExist();
        }
    }

    @Test
    void aLogFileThatCannotBeDeletedKeepsNoOther() {
        disk.inUse = path -> path.endsWith("journal-1");
        try (Engine system = builder().commits(true).start()) {
            takeSnapshots(system, 2);
            assertThat(directory.resolve("journal-1")).exists();
            assertThat(directory.resolve("journal-2")).doesNotExist();
        }
        disk.inUse = _ -> false;
        try (Engine system = builder().commits(true).start()) {
            takeSnapshots(system, 1);
            assertThat(directory.resolve("journal-1")).doesNotExist();
        }
    }

    @Test
    void whatWasRolledBackAndCannotBeDeletedFailsNoPin() throws IOException {
        Path aside = Files.createDirectories(directory.resolve("rolled-back/1"));
        try (SnapshotDirectory opened = SnapshotDirectory.open(directory, disk)) {
            disk.inUse = aside::equals;
            Rollback.pin(opened, Set.of());
            assertThat(aside).exists();

            disk.inUse = _ -> false;
            Rollback.pin(opened, Set.of());
            assertThat(aside).doesNotExist();
        }
    }
}
