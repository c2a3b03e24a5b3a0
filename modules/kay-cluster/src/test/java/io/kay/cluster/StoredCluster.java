package io.kay.cluster;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

import io.kay.Actor;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.Question;
import io.kay.SnapshotSettings;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.cluster.ClusterSnapshot.Part;
import io.kay.cluster.ClusterSnapshot.Step;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.FreePorts;
import io.kay.internal.dispatch.ActorTypeDefinitions;

/**
 * The program that writes a directory of {@code src/test/resources/stored}: the voter {@code a} and the machine {@code b},
 * with a compacted log of Raft, a snapshot of the cluster, and messages that wait for {@code b}. What is stored of it must
 * not change: the messages, the entries and the table.
 */
final class StoredCluster {

    static final int GUESTS = 24;
    /** The ids of the guests, as a user would keep them in a database. */
    static final String GIVEN = "given.txt";
    /** In hexadecimal, one in a line: {@link #TABLE}, then {@link #ENTRIES}. A real log has only some of their kinds. */
    static final String SAMPLES = "samples.txt";

    private static final AgreedNumbers NUMBERS = new AgreedNumbers(Map.of("Car", 1, "Größe", 2), Map.of("Painted", 3));
    private static final Instant TIME = Instant.parse("2026-12-24T18:00:00.123Z");

    static final List<ClusterEntry> ENTRIES = List.of(
            new ClusterEntry.Join("a", -1, "host", 7800, List.of("a", "b", "c"), NUMBERS, 2, 3),
            new ClusterEntry.Up("a", 4),
            new ClusterEntry.Leave("b", 5),
            new ClusterEntry.Remove("c", 6, true),
            new ClusterEntry.Move(7, 8, "a", true),
            new ClusterEntry.Moved(9, 10, "b"),
            new ClusterEntry.Abort(11, 12),
            new ClusterEntry.Restore(13, 14, "c"),
            new ClusterEntry.Restored(15, 16, "a"),
            new ClusterEntry.Lost(17, 18),
            new ClusterEntry.BeginSnapshot(19, TIME),
            new ClusterEntry.SnapshotStep(20, 21, new Part(Step.SAVED, 22)),
            new ClusterEntry.SnapshotFailed(23, "no room"),
            new ClusterEntry.RollBack("b", 24),
            new ClusterEntry.RollBackDomain("c", 25, 26, true));

    static final ClusterTable TABLE = table();

    private StoredCluster() {}

    @ActorType(partitions = 1)
    abstract static class Guest implements Actor<Guest> {

        record Arrive(@Key String name, long bill) implements KeyedSpawning<Guest> {}

        record Charge(long amount) implements Message<Guest> {}

        record Bill() implements Question<Guest, Long> {}

        @Key
        abstract String name();

        abstract long bill();

        abstract void bill(long value);

        @Spawn
        void arrive(Arrive arrive) {
            bill(arrive.bill());
        }

        @Receive
        void charge(Charge charge) {
            bill(bill() + charge.amount());
        }

        @Receive
        long tell(Bill question) {
            return bill();
        }
    }

    /** With each state of a machine and of a domain, and each step of a snapshot. */
    private static ClusterTable table() {
        SortedMap<String, ClusterMachine> machines = new TreeMap<>();
        for (String state : List.of("JOINING", "UP", "LEAVING")) {
            int i = machines.size();
            machines.put("m" + i, new ClusterMachine("m" + i, -i, "host" + i, 7800 + i, i == 0, i == 1,
                    ClusterMachine.State.valueOf(state), Set.of(i + 5)));
        }
        SortedMap<Integer, ClusterDomain> domains = new TreeMap<>();
        for (String state : List.of("RUNNING", "MOVING", "SAVED", "CRASHED", "RESTORING", "RECOVERING", "LOST")) {
            int i = domains.size();
            domains.put(i, new ClusterDomain(i, "m0", "m1", "m2", 10 + i, 20 + i, ClusterDomain.State.valueOf(state),
                    30 + i));
        }
        ClusterSnapshot complete = new ClusterSnapshot(4, TIME, Map.of(0, new Part(Step.SAVED, 9)));
        ClusterSnapshot attempt = new ClusterSnapshot(5, TIME.plusSeconds(1),
                Map.of(0, new Part(Step.REQUESTED, 0), 1, new Part(Step.READY, 0), 2, new Part(Step.CUT, 0)));
        return new ClusterTable(42, List.of("m0"), machines, domains, NUMBERS,
                new ClusterSnapshots(complete, attempt, "no room", Set.of(3)));
    }

    static KeyAddress<Guest> guest(int number) {
        return new KeyAddress<>(Guest.class, "guest " + number);
    }

    /** @param voterPort that of {@code a} */
    static ClusteredSystem join(Path directory, String machine, int port, int voterPort) {
        ClusterSettings settings = ClusterSettings.of(machine, List.of("a"), "127.0.0.1", port,
                new Discovery.Seeds(List.of(new InetSocketAddress("127.0.0.1", voterPort + 1))),
                directory.resolve("raft"));
        return ClusteredSystem.join(settings, List.of(ActorTypeDefinitions.of(Guest.class)), List.of(),
                Optional.of(directory.resolve(machine)), Duration.ofSeconds(1),
                (identity, state) -> new ActorSystemBuilder().domain(identity)
                        .workers(1)
                        .askTimeout(Duration.ofMinutes(1))
                        .actorType(Guest.class)
                        .snapshots(SnapshotSettings.in(state.orElseThrow()).keep(1))
                        .build());
    }

    /** The argument is a new directory. */
    public static void main(String[] args) throws IOException {
        Path directory = Path.of(args[0]);
        int port = FreePorts.two();
        List<Id<Guest>> ids = new ArrayList<>();
        try (ClusteredSystem a = join(directory, "a", port, port)) {
            a.start();
            Engine system = a.system();
            try (ClusteredSystem b = join(directory, "b", FreePorts.two(), port)) {
                b.start();
                a.cluster().snapshot().join(); // now both know each other
                for (int i = 0; i < GUESTS; i++) {
                    ids.add(system.findOrSpawn(new Guest.Arrive("guest " + i, i)).join());
                }
                compact((ClusterMember) a.cluster(), directory);
                a.cluster().snapshot().join();
            }
            ids.forEach(id -> system.send(id, new Guest.Charge(100)));
        }
        Files.write(directory.resolve(GIVEN), ids.stream().map(Id::toString).toList());
        List<byte[]> samples = new ArrayList<>(List.of(ClusterCodec.write(TABLE)));
        ENTRIES.forEach(entry -> samples.add(ClusterCodec.write(entry)));
        Files.write(directory.resolve(SAMPLES), samples.stream().map(HexFormat.of()::formatHex).toList());
    }

    /** Fills the log with entries that change nothing, until Raft replaces it by a snapshot of the table. */
    private static void compact(ClusterMember member, Path directory) {
        while (!Files.exists(directory.resolve("raft/a.log/state_snapshot.raft"))) {
            member.propose(new ClusterEntry.SnapshotFailed(0, "x".repeat(2000))).join();
        }
    }
}
