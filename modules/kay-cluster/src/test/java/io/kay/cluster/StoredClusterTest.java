package io.kay.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

import io.kay.ActorSystem;
import io.kay.Id;
import io.kay.SnapshotException;
import io.kay.cluster.StoredCluster.Guest;
import io.kay.cluster.hosting.LabelFile;
import io.kay.fixtures.FreePorts;
import io.kay.fixtures.Slow;

/** What a released commit stored of a cluster opens whole. What a newer one stored is refused and stays as it is. */
class StoredClusterTest {

    private static final Path ROOT = Path.of("src", "test", "resources", "stored");
    private static final Path FIRST = ROOT.resolve("135ccb18");
    private static final HexFormat HEX = HexFormat.of();

    @TempDir private Path directory;

    static List<Path> stored() throws IOException {
        try (Stream<Path> all = Files.list(ROOT)) {
            return all.sorted().toList();
        }
    }

    private void copy(Path stored) throws IOException {
        try (Stream<Path> entries = Files.walk(stored)) {
            for (Path entry : entries.toList()) {
                Path target = directory.resolve(stored.relativize(entry));
                if (Files.isDirectory(entry)) {
                    Files.createDirectories(target);
                } else {
                    Files.copy(entry, target);
                }
            }
        }
    }

    @ParameterizedTest
    @MethodSource("stored")
    @Slow
    void everyGuestIsAsItWas(Path stored) throws IOException {
        copy(stored);
        List<String> given = new ArrayList<>(Files.readAllLines(directory.resolve(StoredCluster.GIVEN)));
        assertThat(given).hasSize(StoredCluster.GUESTS);

        for (long charged : List.of(100L, 107L)) {
            int port = FreePorts.two();
            try (ClusteredSystem a = StoredCluster.join(directory, "a", port, port)) {
                a.start();
                try (ClusteredSystem b = StoredCluster.join(directory, "b", FreePorts.two(), port)) {
                    b.start();
                    // The compacted table knows the first snapshot; only the entries after it know the second.
                    assertThat(b.cluster().snapshots().complete().number()).isEqualTo(2);
                    assertGuests(a.system(), given, charged);
                    assertGuests(b.system(), given, charged);

                    for (int i = 0; i < StoredCluster.GUESTS; i++) {
                        Guest.Arrive arrive = new Guest.Arrive("guest " + given.size(), given.size() + charged);
                        given.add(a.system().findOrSpawn(arrive).join().toString());
                    }
                    assertThat(given).doesNotHaveDuplicates();
                    given.forEach(id -> a.system().send(a.system().parse(Guest.class, id), new Guest.Charge(7)));
                    assertGuests(a.system(), given, charged + 7);
                }
            }
        }
    }

    private static void assertGuests(ActorSystem system, List<String> given, long charged) {
        for (int i = 0; i < given.size(); i++) {
            Id<Guest> id = system.parse(Guest.class, given.get(i));
            assertThat(system.ask(id, new Guest.Bill()).join()).as("guest %d", i).isEqualTo(i + charged);
            assertThat(system.find(StoredCluster.guest(i)).join()).contains(id);
        }
        assertThat(system.collect(system.all(Guest.class), new Guest.Bill(), Collectors.counting()).join())
                .isEqualTo(given.size());
    }

    private static List<String> samples(Path stored) throws IOException {
        return Files.readAllLines(stored.resolve(StoredCluster.SAMPLES));
    }

    @ParameterizedTest
    @MethodSource("stored")
    void theTableAndEveryKindOfEntryAreRead(Path stored) throws IOException {
        List<byte[]> samples = samples(stored).stream().map(HEX::parseHex).toList();

        assertThat(ClusterCodec.table(samples.getFirst())).isEqualTo(StoredCluster.TABLE);
        assertThat(samples.stream().skip(1).map(ClusterCodec::entry))
                .containsExactlyElementsOf(StoredCluster.ENTRIES.subList(0, samples.size() - 1));
    }

    private Map<Path, String> contents() throws IOException {
        Map<Path, String> contents = new TreeMap<>();
        try (Stream<Path> entries = Files.walk(directory)) {
            for (Path entry : entries.toList()) {
                contents.put(entry, Files.isDirectory(entry) ? "" : HEX.formatHex(Files.readAllBytes(entry)));
            }
        }
        return contents;
    }

    private void assertRefused(Class<?> exception, Path file, String versions) throws IOException {
        Map<Path, String> before = contents();
        int port = FreePorts.two();

        assertThatThrownBy(() -> StoredCluster.join(directory, "a", port, port).close()).isInstanceOf(exception)
                .hasMessageStartingWith(file + " was written by a newer version of kay")
                .hasMessageContainingAll(versions, "Start the version of kay that wrote it")
                .hasMessageNotContaining("damaged");
        assertThat(contents()).isEqualTo(before);
    }

    /** The offsets are those of the table's version, and of that of the first entry after it. */
    @ParameterizedTest
    @CsvSource({"state_snapshot.raft, 11", "entries.raft, 2096"})
    void aNewerLogOfRaftIsRefused(String name, int versionAt) throws IOException {
        copy(FIRST);
        Path file = directory.resolve("raft/a.log").resolve(name);
        byte[] bytes = Files.readAllBytes(file);
        assertThat(bytes[versionAt]).isEqualTo((byte) 2);
        bytes[versionAt] = 99;
        Files.write(file, bytes);

        assertRefused(ClusterException.class, file,
                "cluster table format 99, but this version reads up to format " + ClusterCodec.VERSION);
    }

    @Test
    void aNewerDomainIsRefusedWhateverElseItSays() throws IOException {
        copy(FIRST);
        Path file = Files.writeString(directory.resolve("a/domain-0/domain.properties"), "format=99\nnumber=zero\n");

        assertRefused(ClusterException.class, file,
                "domain format 99, but this version reads up to format " + LabelFile.VERSION);
    }

    @Test
    void aNewerSnapshotIsRefusedBeforeTheMachineJoins() throws IOException {
        copy(FIRST);
        Path file = Files.writeString(directory.resolve("a/domain-0/2026-12-27T20-58-55-3/manifest"),
                "kay-snapshot 99\n");

        assertRefused(SnapshotException.class, file, "snapshot format 99");
    }

    @Test
    void aReplicaThatMetANewerEntryDoesNotCompactTheLog() {
        List<String> failures = new ArrayList<>();
        TableReplica replica = new TableReplica(_ -> {}, failures::add);
        replica.apply(new byte[] {99});

        assertThat(failures).singleElement().asString().contains("version 99");
        assertThatThrownBy(replica::snapshot).isInstanceOf(IllegalStateException.class);
    }
}
