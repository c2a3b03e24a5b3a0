package io.kay.forwarding;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.kay.KeyAddress;
import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.internal.storage.file.FastDisk;
import io.kay.link.DomainIdentity;
import io.kay.simulation.Simulation;

/** A simulated cluster of ledgers with commits, one domain on each machine. One thread. */
final class Ledgers implements AutoCloseable {

    private static final long MOST_STEPS = 2_000_000;

    static {
        System.setProperty("org.slf4j.simpleLogger.log.io.kay.Snapshot", "error");
    }

    final Simulation simulation;

    private final Path directory;
    private final SplittableRandom random;
    private final List<Engine> engines = new ArrayList<>();
    private final List<List<Integer>> joined = new ArrayList<>();

    Ledgers(long seed, Path directory) {
        this.simulation = Simulation.seeded(seed);
        this.directory = directory;
        this.random = new SplittableRandom(~seed);
    }

    static KeyAddress<Ledger> key(String name) {
        return new KeyAddress<>(Ledger.class, name);
    }

    Engine get(int domain) {
        return engines.get(domain);
    }

    int size() {
        return engines.size();
    }

    Path directory(int domain) {
        return directory.resolve("domain-" + domain);
    }

    /** Its system takes no snapshot when it stops. */
    ActorSystemBuilder builder(int domain, int incarnation) {
        return withoutCommits(domain, incarnation).commits(true);
    }

    ActorSystemBuilder withoutCommits(int domain, int incarnation) {
        return FastDisk.use(simulation.drive(new ActorSystemBuilder())
                .name("ledgers-" + domain)
                .domain(new DomainIdentity(domain, incarnation, random.nextLong(), Map.of()))
                .actorType(Ledger.class)
                .workers(2)
                .partitions(4 >> domain % 3)
                .askTimeout(Duration.ofDays(1))
                .inboxWait(Duration.ofNanos(1)) // no confirmation can come while this thread waits
                .snapshots(SnapshotSettings.in(directory(domain)).onShutdown(false)));
    }

    /** Adds a domain. Those that are added before the first step begin together. */
    void grow() {
        grow(builder(size(), 1).build());
    }

    void grow(Engine engine) {
        if (joined.isEmpty() || simulation.steps() > 0) {
            joined.add(new ArrayList<>());
        }
        joined.getLast().add(size());
        engines.add(engine);
        simulation.network().join(engine.endpoint(), engine.streams());
        engine.start();
    }

    void crash(int domain) {
        get(domain).stop(Duration.ZERO);
    }

    /** As in a cluster, the domain knows the others when it replays, and is connected afterwards. */
    void resume(Engine engine) {
        engines.set(engine.domain(), engine);
        IntStream.range(0, size()).filter(other -> other != engine.domain()).forEach(engine.endpoint()::add);
        engine.endpoint().shareKeys(joined);
        engine.start();
        simulation.network().resume(engine.domain(), engine.endpoint(), engine.streams());
    }

    void restart(int domain, int incarnation) {
        crash(domain);
        resume(builder(domain, incarnation).build());
    }

    /** Sends through a domain, and returns when a commit has that. */
    void send(int domain, Consumer<Engine> sending) {
        get(domain).together(() -> sending.accept(get(domain)));
    }

    void settle() {
        while (simulation.step()) {
            if (simulation.steps() > MOST_STEPS) {
                throw new IllegalStateException("It is never quiet");
            }
        }
    }

    /** The ledgers of one domain, once nothing is left to do. */
    List<Ledger.Content> contents(int domain) {
        settle();
        var shown = get(domain).collect(get(domain).here(Ledger.class), new Ledger.Show(),
                Collectors.<Ledger.Content>toList());
        settle();
        return shown.resultNow();
    }

    /** All ledgers by name. Throws if two have the same. */
    Map<String, Ledger.Content> contents() {
        return IntStream.range(0, size())
                .boxed()
                .flatMap(domain -> contents(domain).stream())
                .collect(Collectors.toMap(Ledger.Content::name, content -> content));
    }

    @Override
    public void close() {
        engines.forEach(Engine::close);
    }
}
