package io.kay.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.cluster.consensus.NetworkConsensus;
import io.kay.cluster.former.OldRaftLog;
import io.kay.fixtures.FreePorts;
import io.kay.fixtures.Slow;
import io.kay.internal.storage.file.Disk;

/**
 * The logs were written by 135ccb18, with the voters a, b and c. Beside each lies the table that its machine had in
 * memory at the end. In {@code stopped}, c left first. In {@code compacted}, c caught up by a snapshot of the leader.
 */
class OldRaftLogTest {

    private static final Path STORED = Path.of("src", "test", "resources", "jgroups-raft");
    /** In the logs of {@code killed}: where the sixth and last entry, c's {@code Up}, begins and ends. */
    private static final int LAST_ENTRY = 434;
    private static final int END = 489;

    @TempDir private Path directory;

    private OldRaftLog read(String machine) {
        return OldRaftLog.read(directory, machine).orElseThrow();
    }

    private void commitIndex(long index) throws IOException {
        Path file = directory.resolve("a.log/metadata.raft");
        Files.write(file, ByteBuffer.wrap(Files.readAllBytes(file)).putLong(0, index).array());
    }

    @ParameterizedTest
    @CsvSource({"stopped, a, 9", "stopped, b, 9", "stopped, c, 7", "killed, a, 6", "killed, b, 6", "killed, c, 6",
            "compacted, a, 28", "compacted, b, 28", "compacted, c, 28"})
    void aLogGivesTheTableThatItsMachineHadAndStaysAsItIs(String kind, String machine, long index) throws IOException {
        FileTrees.copy(STORED.resolve(kind), directory);
        ClusterTable live = ClusterCodec.table(Files.readAllBytes(directory.resolve(machine + ".table")));

        OldRaftLog log = read(machine);

        assertThat(log).isEqualTo(new OldRaftLog(2, index, live, ""));
        assertThat(ClusterCodec.table(log.snapshot())).isEqualTo(live);
        assertThat(FileTrees.contents(directory)).isEqualTo(FileTrees.contents(STORED.resolve(kind)));
    }

    @Test
    void entriesBeyondTheCommitIndexCount() throws IOException {
        FileTrees.copy(STORED.resolve("killed"), directory);
        commitIndex(3);

        assertThat(read("a")).isEqualTo(read("b"));
    }

    @ParameterizedTest(name = "zeros follow: {0}")
    @ValueSource(booleans = {false, true})
    void aTornLastEntryHasNoEffect(boolean zeros) throws IOException {
        FileTrees.copy(STORED.resolve("killed"), directory);
        commitIndex(5);
        Path file = directory.resolve("a.log/entries.raft");
        byte[] whole = Files.readAllBytes(file);

        for (int end = LAST_ENTRY; end < END; end++) {
            Files.write(file, Arrays.copyOf(Arrays.copyOf(whole, end), zeros ? whole.length : end));

            assertThat(read("a").damage()).isEmpty();
            assertThat(read("a").table().version()).as("torn at %d", end).isEqualTo(5);
        }
    }

    @Test
    void aLogThatLacksACommittedEntryIsNotIntact() throws IOException {
        FileTrees.copy(STORED.resolve("killed"), directory);
        Path file = directory.resolve("a.log/entries.raft");
        Files.write(file, Arrays.copyOf(Files.readAllBytes(file), END - 1));

        assertThat(read("a").intact()).isFalse();
        assertThat(read("a").damage()).endsWith("a.log is damaged: it ends with entry 5 of 6");
    }

    @ParameterizedTest
    @ValueSource(strings = {"entries.raft", "metadata.raft", "state_snapshot.raft"})
    void aLogThatLacksAFileIsNotIntact(String file) throws IOException {
        FileTrees.copy(STORED.resolve("compacted"), directory);
        Files.delete(directory.resolve("a.log").resolve(file));

        assertThat(read("a").damage()).contains(file);
    }

    @Test
    void aMachineThatNeverHadAnEntryHasNoLog() throws IOException {
        assertThat(OldRaftLog.read(directory, "a")).isEmpty();

        Path folder = Files.createDirectory(directory.resolve("a.log"));
        Files.createFile(folder.resolve("entries.raft"));
        Files.write(folder.resolve("metadata.raft"), new byte[16]);
        assertThat(OldRaftLog.read(directory, "a")).isEmpty();
    }

    @Test
    void aRetiredLogIsKeptButNeverReadAgain() throws IOException {
        FileTrees.copy(STORED.resolve("killed"), directory);

        OldRaftLog.retire(directory, "a");

        assertThat(OldRaftLog.read(directory, "a")).isEmpty();
        assertThat(read("b").intact()).isTrue();
        assertThat(FileTrees.contents(directory)).containsAllEntriesOf(FileTrees.contents(STORED.resolve("killed")));
    }

    @Slow
    @ParameterizedTest
    @ValueSource(strings = {"stopped", "compacted"})
    void threeVotersContinueWithTheNewestTableAlthoughOneHasLostItsLog(String kind) throws IOException {
        FileTrees.copy(STORED.resolve(kind), directory);
        ClusterTable newest = ClusterCodec.table(Files.readAllBytes(directory.resolve("b.table")));
        Disk.REAL.deleteTree(directory.resolve("a.log"));
        Map<String, Integer> ports = Map.of("a", FreePorts.two(), "b", FreePorts.two(), "c", FreePorts.two());
        Discovery seeds = Discovery.seeds(ports.values().stream().map(port -> "127.0.0.1:" + (port + 1)).toList());
        List<Consensus> voters = new ArrayList<>();
        List<TableReplica> replicas = new ArrayList<>();
        try {
            for (String name : newest.voters()) {
                voters.add(new NetworkConsensus(
                        ClusterSettings.of(name, newest.voters(), "127.0.0.1", ports.get(name), seeds, directory),
                        ports.get(name)));
                replicas.add(new TableReplica(_ -> {}, _ -> {}));
                voters.getLast().start(replicas.getLast());
            }

            await().atMost(Duration.ofMinutes(2))
                    .untilAsserted(() -> assertThat(replicas).map(TableReplica::table).containsOnly(newest));
        } finally {
            voters.forEach(Consensus::close);
        }
    }
}
