package io.kay.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.cluster.HostEntry.Arrive;
import io.kay.cluster.HostEntry.Blocked;
import io.kay.cluster.HostEntry.CallOff;
import io.kay.cluster.HostEntry.Ready;
import io.kay.cluster.HostEntry.Released;
import io.kay.cluster.HostEntry.Stored;
import io.kay.cluster.OperatorEntry.Assign;
import io.kay.cluster.OperatorEntry.ChangeVoters;
import io.kay.cluster.OperatorEntry.Drain;
import io.kay.cluster.OperatorEntry.GiveUp;
import io.kay.cluster.PodEntry.DeadLinks;
import io.kay.cluster.PodEntry.Enter;
import io.kay.cluster.hosting.LabelFile;
import io.kay.cluster.table.DomainFacts;
import io.kay.cluster.table.DomainFacts.Knowledge;
import io.kay.cluster.table.DomainFacts.Transfer;
import io.kay.cluster.table.DomainFolder;
import io.kay.cluster.table.StateMark;
import io.kay.cluster.table.StoredDomain;
import io.kay.cluster.table.StoredDomain.Other;

/** The formats of the table and of a domain's label, against files that never change. */
class ClusterFormatsTest {

    private static final Path ROOT = Path.of("src", "test", "resources", "formats");
    private static final String ADVICE = "A changed format needs a new number, and a new file by the main method";

    private static final AgreedNumbers NUMBERS = new AgreedNumbers(Map.of("Größe", 2), Map.of("Painted", 3));
    private static final StateMark MARK = new StateMark(4, 5, true);
    private static final StoredDomain LABEL =
            new StoredDomain(1, "b", 6, NUMBERS.types(), NUMBERS.traits(), -7, "a", MARK, 8,
                    List.of(new Other(0, "c d", 9, 10, 11, false), new Other(12, "e", 13, 14, 15, true)));
    private static final Arrive ARRIVE = new Arrive("a", -16, "host", 7800, List.of("a", "b", "c"), NUMBERS, "/state",
            List.of(new DomainFolder(1, Optional.of(LABEL), 17, true), new DomainFolder(2, Optional.empty(), 0, false)),
            "token", 18);
    private static final List<ClusterEntry> ENTRIES = Stream.concat(StoredCluster.ENTRIES.stream(),
            Stream.of(ARRIVE, new Stored(19, MARK), new Released(20, 21, "a", true, MARK), new Ready(22, 23, "b"),
                    new Blocked(24, 25, "locked"), new CallOff(26, 27, "c", "missing"), new Assign(28, 29, "a"),
                    new ChangeVoters(List.of("a"), List.of("b")), new Drain("c"), new GiveUp(30, 31)))
            .toList();

    private static final List<ClusterEntry> OF_PODS = List.of(
            new Enter("a", 32, "host", 7400, NUMBERS, new TreeMap<>(Map.of(3, 1, 4, 2)), 33, false),
            new Enter("b", 34, "other", 7401, NUMBERS, new TreeMap<>(Map.of(3, 1, 4, 2)), 35, false),
            new ClusterEntry.Remove("b", 34, false),
            new Enter("b", 34, "other", 7401, NUMBERS, new TreeMap<>(Map.of(3, 1, 4, 2)), 35, true),
            new DeadLinks("a", 32, List.of("b")));

    @TempDir private Path directory;

    private static ClusterTable table() {
        SortedMap<Integer, DomainFacts> domains = new TreeMap<>();
        for (String knowledge : List.of("NEW", "UNRECORDED", "REBUILT", "RECORDED")) {
            int i = domains.size();
            domains.put(i, new DomainFacts("m0", Knowledge.valueOf(knowledge), MARK, "locked",
                    new Transfer(i == 0, i == 1, "m1", "missing")));
        }
        return StoredCluster.TABLE.with(new ClusterFacts(-32, true, new TreeMap<>(Map.of("a", ARRIVE)), domains,
                Set.of("m2"), new VoterSettings(List.of("m0"), new TreeMap<>(Map.of("m1", List.of("m2"))))));
    }

    /** In hexadecimal, one in a line: the table, then the entries. */
    private static List<String> written(ClusterTable table, List<ClusterEntry> entries) {
        return Stream.concat(Stream.of(ClusterCodec.write(table)), entries.stream().map(ClusterCodec::write))
                .map(HexFormat.of()::formatHex)
                .toList();
    }

    private static Stream<Class<?>> kinds(Class<?> type) {
        return type.isSealed() ? Stream.of(type.getPermittedSubclasses()).flatMap(ClusterFormatsTest::kinds)
                : Stream.of(type);
    }

    private static List<String> properties(Path folder) throws IOException {
        return Files.readAllLines(folder.resolve(StoredDomain.FILE))
                .stream()
                .filter(line -> !line.startsWith("#"))
                .toList();
    }

    private static List<byte[]> samples(String file) throws IOException {
        return Files.readAllLines(ROOT.resolve(file)).stream().map(HexFormat.of()::parseHex).toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4, 5})
    void theStoredFilesAreRead(int version) throws IOException {
        List<byte[]> samples = samples("table-" + version + ".txt");

        assertThat(ClusterCodec.table(samples.getFirst())).isEqualTo(table());
        assertThat(samples.stream().skip(1).map(ClusterCodec::entry)).containsExactlyElementsOf(ENTRIES);
        assertThat(LabelFile.read(ROOT.resolve("label-2"))).contains(LABEL);
    }

    @Test
    void everyVersionThatIsWrittenHasAStoredFile() throws IOException {
        LabelFile.write(LABEL, directory);

        assertThat(Files.readAllLines(ROOT.resolve("table-" + ClusterCodec.VERSION + ".txt"))).as(ADVICE)
                .isEqualTo(written(table(), ENTRIES));
        assertThat(Files.readAllLines(ROOT.resolve("pods-" + ClusterCodec.VERSION + ".txt"))).as(ADVICE)
                .isEqualTo(written(tableOfPods(), OF_PODS));
        assertThat(properties(ROOT.resolve("label-" + LabelFile.VERSION))).as(ADVICE)
                .isEqualTo(properties(directory));
        assertThat(Stream.concat(ENTRIES.stream(), OF_PODS.stream()).map(entry -> entry.getClass().getName()))
                .as(ADVICE)
                .containsAll(kinds(ClusterEntry.class).map(Class::getName).toList());
    }

    private static ClusterTable tableOfPods() {
        ClusterTable table = ClusterTable.EMPTY;
        for (ClusterEntry entry : OF_PODS) {
            table = table.apply(entry).table();
        }
        return table;
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4, 5})
    void theTableAndTheEntriesOfPodsAreRead(int version) throws IOException {
        List<byte[]> samples = samples("pods-" + version + ".txt");

        assertThat(ClusterCodec.table(samples.getFirst())).isEqualTo(tableOfPods());
        assertThat(samples.stream().skip(1).map(ClusterCodec::entry)).containsExactlyElementsOf(OF_PODS);
        assertThat(samples).allMatch(bytes -> ClusterCodec.isOfEarlierRelease(bytes) == (version < 5));
    }

    /** Writes the files of the present versions. Run it in the directory of the module. */
    public static void main(String[] args) throws IOException {
        LabelFile.write(LABEL, ROOT.resolve("label-" + LabelFile.VERSION));
        Files.write(ROOT.resolve("pods-" + ClusterCodec.VERSION + ".txt"), written(tableOfPods(), OF_PODS));
        Files.write(ROOT.resolve("table-" + ClusterCodec.VERSION + ".txt"), written(table(), ENTRIES));
    }
}
