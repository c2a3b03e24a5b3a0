package io.kay.cluster;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.FreePorts;

/** Machines of a cluster with voters in this process, with real sockets and a disk each. */
final class VoterMachines implements AutoCloseable {

    /** Longer than any test. */
    static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final Path root;
    private final List<String> voters;
    private final Map<String, Integer> ports = new TreeMap<>();
    private final Map<String, ClusteredSystem> joined = new ConcurrentHashMap<>();

    VoterMachines(Path root, String... voters) {
        this.root = root;
        this.voters = List.of(voters);
    }

    /** A system with snapshots alone, and without actor types. */
    static ActorSystemBuilder builder() {
        return new ActorSystemBuilder().workers(1)
                .askTimeout(TIMEOUT)
                .inboxWait(TIMEOUT)
                .failurePolicy(FailurePolicy.UNDO);
    }

    /** Its {@code kay.snapshot.directory}. */
    Path state(String machine) {
        return root.resolve(machine);
    }

    /** Those of {@link MemberProcesses#settings}, and then the directory of the state. */
    synchronized List<String> arguments(String machine) {
        List<String> seeds = voters.stream().map(voter -> "127.0.0.1:" + (port(voter) + 1)).toList();
        return List.of(machine, String.join(",", voters), "127.0.0.1:" + port(machine), String.join(",", seeds),
                root.resolve("raft").toString(), Long.toString(TIMEOUT.toSeconds()),
                Integer.toString(MemberProcesses.DETECTION), state(machine).toString());
    }

    private int port(String machine) {
        return ports.computeIfAbsent(machine, _ -> FreePorts.two());
    }

    /** Joins with the {@link #arguments} of a machine, which may be in another process. */
    static ClusteredSystem join(String[] arguments, Supplier<ActorSystemBuilder> builders) {
        return ClusteredSystem.join(MemberProcesses.settings(arguments), builders.get().actorTypes(), List.of(),
                Optional.of(Path.of(arguments[7])), Duration.ofSeconds(1),
                (identity, folder) -> builders.get()
                        .domain(identity)
                        .snapshots(SnapshotSettings.in(folder.orElseThrow()))
                        .build());
    }

    /** The machine has its domain, but runs no handlers yet. */
    ClusteredSystem join(String machine, Supplier<ActorSystemBuilder> builders) {
        ClusteredSystem system = join(arguments(machine).toArray(String[]::new), builders);
        joined.put(machine, system);
        return system;
    }

    /** Starts machines at the same time, and returns the first. */
    ClusteredSystem start(Supplier<ActorSystemBuilder> builders, String... machines) {
        CompletableFuture.allOf(Stream.of(machines)
                .map(name -> CompletableFuture.runAsync(() -> join(name, builders).start(), Thread.ofPlatform()::start))
                .toArray(CompletableFuture<?>[]::new)).join();
        return get(machines[0]);
    }

    ClusteredSystem get(String machine) {
        return joined.get(machine);
    }

    void stop(String machine) {
        joined.remove(machine).close();
    }

    /** The voters stop last, so that nobody waits for a majority. */
    @Override
    public void close() {
        List.copyOf(joined.keySet()).stream().filter(name -> !voters.contains(name)).forEach(this::stop);
        List.copyOf(joined.keySet()).forEach(this::stop);
    }
}
