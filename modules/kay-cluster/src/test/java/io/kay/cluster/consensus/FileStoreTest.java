package io.kay.cluster.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.cluster.ClusterException;
import io.kay.internal.storage.file.Disk;

class FileStoreTest {

    /** Of a sole voter: a migrated origin, a snapshot, and entries that add and remove b. It never changes. */
    private static final Path STORED = Path.of("src/test/resources/raft/log-1.raft");

    private final MemoryFile file = new MemoryFile();

    @TempDir private Path directory;

    @Test
    void theStoredFileOpensWholeAndIsWhatThisVersionWrites() throws IOException {
        VirtualGroup group = new VirtualGroup("a", 2);
        group.file("a").content = Optional.of(Files.readAllBytes(STORED));
        assertThat(STORED).as("A changed format needs a new version and a new stored file")
                .hasBinaryContent(FileStore.load(group.file("a"), "a", new TextReplica()).encode());

        group.start("a");
        group.commit("a", "new");

        assertThat(group.awaitEqual()).hasSize(99).startsWith("old", "entry 0").endsWith("entry 95", "last", "new");
    }

    private void assertRefused(byte[] content, String machine, TextReplica replica, String... texts) {
        file.content = Optional.of(content);
        assertThatThrownBy(() -> FileStore.load(file, machine, replica)).isInstanceOf(ClusterException.class)
                .hasMessageStartingWith(file.path().toAbsolutePath().toString())
                .hasMessageContainingAll(texts);
        assertThat(file.content).containsSame(content);
    }

    @Test
    void everyChangedByteAndEveryShorterFileIsDamage() throws IOException {
        byte[] whole = Files.readAllBytes(STORED);
        for (int at = 0; at < whole.length; at++) {
            byte[] changed = whole.clone();
            changed[at] ^= 4;
            assertRefused(changed, "a", new TextReplica(), "is damaged", "move this file away");
            assertRefused(Arrays.copyOf(whole, at), "a", new TextReplica(), "is damaged");
        }
    }

    @Test
    void aNewerFileIsRefused() {
        assertRefused(TextReplica.bytes("kayR\0\0\0\2anything"), "a", new TextReplica(), "newer version",
                "Raft log format 2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"old", "entry 93", "last"})
    void aNewerOriginOrSnapshotOrEntryIsRefused(String end) throws IOException {
        TextReplica older = new TextReplica() {
            @Override
            public void requireKnownFormat(Path path, byte[] stored) {
                String text = new String(stored, StandardCharsets.UTF_8);
                if (text.equals(end) || text.contains("\n" + end)) {
                    throw new ClusterException(path + " is newer");
                }
            }
        };
        assertRefused(Files.readAllBytes(STORED), "a", older, "is newer");
    }

    @Test
    void theFileOfAnotherMachineIsRefused() throws IOException {
        assertRefused(Files.readAllBytes(STORED), "b", new TextReplica(), "Raft log of a, not of b");
    }

    @Test
    void onlyWhoHasTheLockWrites() throws IOException {
        Path folder = directory.resolve("new/folder");
        try (LockedRaftFile second = new LockedRaftFile(Disk.REAL, folder, "a")) {
            try (LockedRaftFile first = new LockedRaftFile(Disk.REAL, folder, "a");
                    LockedRaftFile other = new LockedRaftFile(Disk.REAL, folder, "b")) {
                first.lock();
                other.lock();
                first.replace(TextReplica.bytes("first"));

                assertThatThrownBy(second::lock).hasMessageContaining("a.raft is used by another running machine");
                assertThatThrownBy(() -> second.replace(new byte[1])).isInstanceOf(IOException.class);
                assertThat(first.path()).hasContent("first");
            }
            second.lock();
            second.replace(TextReplica.bytes("second"));
            assertThat(second.path()).hasContent("second");
        }
    }

    @Test
    void theFileIsReplacedOnlyByOneThatIsOnDisk() throws IOException {
        List<Disk.Call> calls = new ArrayList<>();
        Set<Disk.Call> failing = new HashSet<>();
        Disk disk = new Disk() {
            @Override
            public void before(Call call) throws IOException {
                calls.add(call);
                if (failing.remove(call)) {
                    throw new IOException("No space left on device");
                }
            }
        };
        try (LockedRaftFile real = new LockedRaftFile(disk, directory, "a")) {
            real.lock();
            real.replace(TextReplica.bytes("old"));
            assertThat(calls).endsWith(Disk.Call.WRITE, Disk.Call.FORCE, Disk.Call.MOVE, Disk.Call.SYNC_DIRECTORY);

            failing.add(Disk.Call.FORCE);
            assertThatThrownBy(() -> real.replace(TextReplica.bytes("failed"))).isInstanceOf(IOException.class);
            assertThat(real.path()).hasContent("old");

            real.replace(TextReplica.bytes("new"));
            assertThat(real.path()).hasContent("new");
        }
    }
}
