package io.kay.jdbc;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.postgresql.ds.PGSimpleDataSource;

import io.kay.cluster.ClusterDomain;
import io.kay.cluster.ClusterSettings;
import io.kay.cluster.ClusteredSystem;
import io.kay.cluster.Discovery;
import io.kay.cluster.FixedDomains;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.CommandServer;
import io.kay.fixtures.FreePorts;
import io.kay.fixtures.Pods;
import io.kay.internal.guard.Invariants;

/**
 * A process with {@link Odometer}s, which makes its own load. It is a pod, or a single process that claims the state whenever
 * it is told to. It gets one command at a time.
 */
final class OdometerMain {

    static final int DOMAINS = 4;

    /** The shortest that a cluster accepts. */
    private static final Duration DETECTION = Duration.ofSeconds(2);
    private static final Duration PATIENCE = Duration.ofMillis(100);
    private static final Duration LONG = Duration.ofMinutes(2);

    private final String name;
    private final Logbook logbook;
    private final PGSimpleDataSource database = new PGSimpleDataSource();
    private final JdbcStoreSettings storeSettings;

    // Volatile: each command has another thread.
    private volatile @Nullable JdbcStore store;
    private volatile @Nullable ClusteredSystem pod;
    private volatile @Nullable Engine system;
    private volatile @Nullable OdometerLoad load;

    private OdometerMain(Map<String, String> options) throws IOException {
        name = option(options, "soak.name");
        logbook = new Logbook(Path.of(option(options, "logbook")));
        database.setUrl(option(options, "database"));
        storeSettings = JdbcStoreSettings.of("fleet")
                .schema(option(options, "schema"))
                .cache(Path.of("cache").toAbsolutePath())
                .timeout(LONG);
    }

    /** Takes options of the form {@code --name=value}. */
    public static void main(String[] arguments) throws IOException {
        // A pod gets no options for its JVM, and must not outlive a test that is killed.
        ClassLoader.getSystemClassLoader().setPackageAssertionStatus("io.kay", true);
        var _ = ProcessHandle.current().parent().orElseThrow().onExit().thenRun(() -> Runtime.getRuntime().halt(1));
        Map<String, String> options = Arrays.stream(arguments)
                .map(argument -> argument.substring(2).split("=", 2))
                .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1]));
        OdometerMain process = new OdometerMain(options);
        if (Boolean.parseBoolean(option(options, "pod"))) {
            process.join();
        }
        Runtime.getRuntime().addShutdownHook(new Thread(process::stop));
        var _ = new CommandServer(Integer.parseInt(option(options, "soak.port")), process::answer);
    }

    private static String option(Map<String, String> options, String name) {
        return Objects.requireNonNull(options.get(name), name);
    }

    private static ActorSystemBuilder builder() {
        return new ActorSystemBuilder().actorType(Odometer.class)
                .failurePolicy(FailurePolicy.UNDO)
                .workers(1)
                .partitions(2)
                .chunkBytes(16 << 10)
                .commits(true);
    }

    private void join() {
        JdbcStore opened = JdbcStore.open(database, storeSettings.domains(DOMAINS));
        ClusterSettings settings = ClusterSettings
                .of(name, List.of(name), "127.0.0.1", FreePorts.two(), new Discovery.Jdbc(database), Path.of(""))
                .times(LONG, DETECTION, PATIENCE);
        ClusteredSystem joined = ClusteredSystem.join(settings, builder().actorTypes(), List.of(), LONG,
                new FixedDomains(DOMAINS, opened, start -> new JdbcConsensus(opened, settings, start), _ -> builder()));
        joined.start();
        store = opened;
        pod = joined;
        system = joined.system();
    }

    private Object answer(String[] command) {
        switch (command[0]) {
            case "open" -> store = JdbcStore.open(database, storeSettings);
            case "claim" -> {
                system = builder().store(Objects.requireNonNull(store)).start();
                startLoad().readWithoutPause();
            }
            case "stop" -> stop();
            case "load" -> startLoad();
            case "unload" -> endLoad();
            case "rest" -> Objects.requireNonNull(load).restWriters();
            case "write" -> Objects.requireNonNull(load).resumeWriters();
            case "read" -> read(Integer.parseInt(command[1]));
            case "remove" -> Objects.requireNonNull(pod).cluster().remove(command[1]);
            case "knows" -> {
                return Objects.requireNonNull(pod).table().machines().containsKey(command[1]);
            }
            case "domains" -> {
                return domains();
            }
            case "troubles" -> {
                return troubles();
            }
            default -> throw new IllegalArgumentException("No command " + command[0]);
        }
        return true;
    }

    private OdometerLoad startLoad() {
        OdometerLoad started = new OdometerLoad(name, Objects.requireNonNull(system), logbook);
        started.start();
        load = started;
        return started;
    }

    private void read(int odometer) {
        var _ = Objects.requireNonNull(system).actors(Odometer.class).of(odometer).miles();
    }

    private Pods.Domain[] domains() {
        return Objects.requireNonNull(pod)
                .cluster()
                .domains()
                .stream()
                .map(one -> new Pods.Domain(one.number(), one.owner(), one.epoch(),
                        one.state() == ClusterDomain.State.RUNNING))
                .toArray(Pods.Domain[]::new);
    }

    private String[] troubles() {
        return Stream.concat(Stream.ofNullable(Invariants.last()), Objects.requireNonNull(system).panics().stream())
                .map(Object::toString)
                .toArray(String[]::new);
    }

    private void endLoad() {
        Optional.ofNullable(load).ifPresent(OdometerLoad::close);
    }

    /**
     * A pod ends its load first, as it is taken out of the load balancer before its stop. A single process has been deposed
     * by now, and only the stop of its system ends its open calls before their timeout.
     */
    private void stop() {
        if (pod == null) {
            Optional.ofNullable(system).ifPresent(Engine::close);
        }
        endLoad();
        Optional.ofNullable(pod).ifPresent(ClusteredSystem::close);
        Optional.ofNullable(store).ifPresent(JdbcStore::close);
    }
}
