package io.kay.benchmarks.stores;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import org.postgresql.ds.PGSimpleDataSource;

import io.kay.SnapshotSettings;
import io.kay.benchmarks.harness.Forks;
import io.kay.cluster.ClusterSettings;
import io.kay.cluster.ClusteredSystem;
import io.kay.cluster.Discovery;
import io.kay.cluster.FixedDomains;
import io.kay.engine.ActorSystemBuilder;
import io.kay.fixtures.FreePorts;
import io.kay.jdbc.JdbcConsensus;
import io.kay.jdbc.JdbcStore;
import io.kay.jdbc.JdbcStoreSettings;

/** A cluster of accounts with the default times. Two pods are processes, and the youngest runs in this one. */
final class ThreePods implements AutoCloseable {

    private static final int DOMAINS = 8;
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final List<Process> processes = new ArrayList<>();
    private final JdbcStore store;
    private final ClusteredSystem own;

    ThreePods(Site site) throws IOException {
        for (String name : List.of("first", "second")) {
            Process process = new ProcessBuilder(Forks.java(), "-Xmx512m", "-cp", System.getProperty("java.class.path"),
                    ThreePods.class.getName(), name, Integer.toString(FreePorts.two()), site.database.url(),
                    site.directory.toString()).redirectError(ProcessBuilder.Redirect.INHERIT).start();
            processes.add(process);
            if (process.getInputStream().read() < 0) {
                throw new IllegalStateException("The pod " + name + " has not started");
            }
        }
        PGSimpleDataSource source = source(site.database.url());
        store = store(source, site.directory.resolve("third"));
        own = start("third", FreePorts.two(), source, store);
    }

    /** Takes the pod's name and port, the database's URL, and a directory. It runs until its input ends. */
    public static void main(String[] arguments) throws IOException {
        PGSimpleDataSource source = source(arguments[2]);
        start(arguments[0], Integer.parseInt(arguments[1]), source, store(source, Path.of(arguments[3], arguments[0])));
        System.out.println("started");
        var _ = System.in.read();
        Runtime.getRuntime().halt(0);
    }

    private static PGSimpleDataSource source(String url) {
        PGSimpleDataSource source = new PGSimpleDataSource();
        source.setUrl(url);
        return source;
    }

    private static JdbcStore store(PGSimpleDataSource source, Path cache) {
        return JdbcStore.open(source, JdbcStoreSettings.of("benchmark").domains(DOMAINS).cache(cache));
    }

    private static ClusteredSystem start(String name, int port, PGSimpleDataSource source, JdbcStore store) {
        ClusterSettings settings =
                ClusterSettings.of(name, List.of(name), Server.HOST, port, new Discovery.Jdbc(source), Path.of(""));
        ClusteredSystem pod = ClusteredSystem.join(settings, builder().actorTypes(), List.of(), PATIENCE,
                new FixedDomains(DOMAINS, store, start -> new JdbcConsensus(store, settings, start), _ -> builder()));
        pod.start();
        return pod;
    }

    private static ActorSystemBuilder builder() {
        return new ActorSystemBuilder().actorType(Account.class)
                .askTimeout(PATIENCE)
                .snapshots(SnapshotSettings.in(Path.of("")))
                .commits(true);
    }

    ClusteredSystem own() {
        return own;
    }

    /** Signals the oldest pod. It leads, so the others also have to take over its duties. */
    void signalLeader(String signal) throws IOException, InterruptedException {
        new ProcessBuilder("sh", "-c", "kill -s " + signal + " " + processes.getFirst().pid()).start().waitFor();
    }

    @Override
    public void close() {
        try (store) {
            own.close();
        } finally {
            processes.forEach(process -> process.destroyForcibly().onExit().join());
        }
    }
}
