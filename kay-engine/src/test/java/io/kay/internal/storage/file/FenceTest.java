package io.kay.internal.storage.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import io.kay.DirectoryInUseException;

/** A successor takes the directory of a system that still runs. */
@DisabledOnOs(OS.WINDOWS)
class FenceTest {

    private Path folder;

    @BeforeEach
    void chooseFolder(@TempDir Path root) {
        folder = root.resolve("domain-0");
    }

    @Test
    void aDeposedOwnerChangesNoFileWhereverItWasFrozen() throws IOException {
        try (SnapshotDirectory former = SnapshotDirectory.open(folder)) {
            var _ = former.fence(1);
            Disk disk = former.disk();
            Path log = Files.writeString(folder.resolve("journal-1"), "log");
            Path ids = Files.writeString(folder.resolve("ids"), "ids");
            try (FileChannel openLog = disk.openOrCreate(log); FileChannel openIds = disk.openOrCreate(ids)) {
                Fence.depose(Disk.REAL, folder, 2);

                disk.write(openLog, ByteBuffer.allocate(8));
                disk.write(openIds, ByteBuffer.allocate(8));
            }
            Path other = folder.resolve("other");
            assertThat(List.<ThrowingCallable>of(() -> disk.create(other), () -> disk.openOrCreate(other),
                    () -> disk.open(log, StandardOpenOption.WRITE), () -> disk.move(ids, log),
                    () -> disk.link(other, log), () -> disk.createDirectories(other)))
                    .allSatisfy(call -> assertThatThrownBy(call).isInstanceOf(IOException.class));
            disk.deleteTree(log);

            assertThatThrownBy(former::look).hasMessageContaining("Another machine has taken over");
            assertThat(Disk.REAL.list(folder)).containsExactlyInAnyOrder(log, ids);
            assertThat(log).hasContent("log");
            assertThat(ids).hasContent("ids");
            SnapshotDirectory.open(folder).close();
        }
    }

    @Test
    void onlyALaterEpochDeposesAndOnlyAnOwnerWithAFence() throws IOException {
        try (SnapshotDirectory owner = SnapshotDirectory.open(folder)) {
            Files.createSymbolicLink(folder.resolveSibling(".domain-0.fence-1-dead-0"), folder);
            Fence.depose(Disk.REAL, folder, 9);
            var _ = owner.fence(2);
            Fence.depose(Disk.REAL, folder, 2);

            assertThatThrownBy(() -> SnapshotDirectory.open(folder)).isInstanceOf(DirectoryInUseException.class);
            owner.requireOwn();
        }
        assertThat(Disk.REAL.list(Objects.requireNonNull(folder.getParent()))).containsExactly(folder);
    }

    @Test
    void aSuccessorThatFreezesWhileItTakesOverIsShutOutToo() throws IOException {
        List<SnapshotDirectory> last = new ArrayList<>();
        Disk freezing = new Disk() {
            @Override
            public void before(Call call) {
                if (call == Call.DELETE && last.isEmpty()) { // it is about to remove the lock file
                    Fence.depose(Disk.REAL, folder, 2);
                    last.add(SnapshotDirectory.open(folder));
                }
            }
        };
        try (SnapshotDirectory former = SnapshotDirectory.open(folder)) {
            var _ = former.fence(1);

            Fence.depose(freezing, folder, 2);

            try (SnapshotDirectory owner = last.getFirst()) {
                assertThat(folder.resolve("lock")).exists();
                owner.requireOwn();
            }
        }
    }
}
