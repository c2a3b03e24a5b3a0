package io.kay.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Id;
import io.kay.SnapshotSettings;
import io.kay.engine.Engine;
import io.kay.fixtures.Slow;
import io.kay.internal.memory.ChunkPart;
import io.kay.internal.storage.file.Disk;
import io.kay.internal.storage.file.FaultyDisk;
import io.kay.internal.storage.file.SnapshotDirectory;
import io.kay.internal.storage.file.SpareFiles;
import io.kay.internal.storage.image.AtCut;
import io.kay.internal.storage.save.Snapshots;
import io.kay.snapshot.Account.Open;
import io.kay.snapshot.Account.Pay;

class SpareFilesTest {

    private static final int CHUNK_BYTES = 4096;

    @TempDir private Path directory;

    private final List<Id<Account>> accounts = new ArrayList<>();
    private Engine system;
    private Path spare;

    @BeforeEach
    void start() {
        spare = directory.resolve("spare.part");
        system = Bank.builder(directory, new Account.Teller())
                .snapshots(SnapshotSettings.in(directory))
                .chunkBytes(CHUNK_BYTES)
                .start();
        LongStream.range(0, 1000).forEach(i -> accounts.add(system.spawn(new Open("owner", i))));
        accounts.forEach(account -> Bank.payments(system, account));
    }

    @AfterEach
    void stop() {
        system.close();
    }

    /** Changes all accounts between the cut of the next snapshot and its end. */
    private void prepareLastWhileAllChange() {
        Snapshots snapshots = system.snapshots().orElseThrow();
        snapshots.atCut(new AtCut() {

            @Override
            public void cut(long number) {}

            @Override
            public void complete(long number) {
                if (number == 1) {
                    system.send(system.all(Account.class), new Pay(7));
                    accounts.forEach(account -> Bank.payments(system, account));
                }
            }
        });
        snapshots.prepareLast().join();
    }

    private void assertThatAllResume() {
        assertThat(spare).doesNotExist();
        try (Engine next = Bank.start(directory)) {
            for (int i = 0; i < accounts.size(); i++) {
                assertThat(Bank.payments(next, accounts.get(i))).containsExactly((long) i, 7L);
            }
        }
    }

    @Test
    @Slow
    void theLastSnapshotOverwritesThem() throws IOException {
        prepareLastWhileAllChange();
        Path file = Disk.REAL.list(spare).getFirst();
        Path otherName = Files.createLink(directory.resolve("witness"), file);
        assertThat(Files.readAllBytes(file)).containsOnly(0);

        system.close();

        Path saved = SnapshotDirectory.snapshots(directory).getLast().resolve(file.getFileName());
        assertThat(Files.isSameFile(otherName, saved)).isTrue();
        assertThatAllResume();
    }

    @Test
    @Slow
    void theLastSnapshotDoesWithoutThem() throws IOException {
        prepareLastWhileAllChange();
        Disk.REAL.deleteTree(spare);

        system.close();

        assertThatAllResume();
    }

    @Test
    void chunksThatDoNotChangeGetNone() {
        system.snapshots().orElseThrow().prepareLast().join();

        assertThat(spare).doesNotExist();
    }

    @Test
    void thoseOfADeadProcessAreRemoved() throws IOException {
        system.close();
        Files.createFile(Files.createDirectory(spare).resolve("chunk"));

        Bank.start(directory).close();

        assertThat(spare).doesNotExist();
    }

    @Test
    void theyDoNotBringBackADirectoryThatHasVanished() throws IOException {
        Path volume = directory.resolve("volume");
        try (SnapshotDirectory other = SnapshotDirectory.open(volume)) {
            Files.move(volume, directory.resolve("away"));

            new SpareFiles(other).create(List.of(new ChunkPart("chunk", CHUNK_BYTES, 1, true)));

            assertThat(volume).doesNotExist();
        }
    }

    @Test
    void whicheverCallFailsAFileIsWholeOrNotUsed() throws IOException {
        ChunkPart chunk = new ChunkPart("chunk", Disk.PIECE + 1, 1, true);
        FaultyDisk healthy = new FaultyDisk(0);
        try (SnapshotDirectory _ = SnapshotDirectory.open(directory.resolve("opened"), healthy)) {
            assertThat(healthy.calls()).isPositive();
        }
        boolean failed = true;
        for (long call = healthy.calls() + 1; failed; call++) {
            FaultyDisk disk = new FaultyDisk(call);
            try (SnapshotDirectory other = SnapshotDirectory.open(directory.resolve("call-" + call), disk)) {
                SpareFiles spares = new SpareFiles(other);

                spares.create(List.of(chunk));

                failed = disk.failed() != null;
                Path file = spares.take(chunk);
                assertThat(file == null ? 0 : Files.size(file)).isEqualTo(failed ? 0 : chunk.capacity());
            }
        }
    }
}
