package io.kay.alarms;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.Panic;
import io.kay.PanicScope;
import io.kay.ResumeAction;
import io.kay.SnapshotSettings;
import io.kay.Spawning;
import io.kay.alarms.Sleeper.InColumns;
import io.kay.alarms.Sleeper.InRows;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.engine.ReplicaCheck;
import io.kay.failure.FailurePolicy;
import io.kay.internal.storage.file.FastDisk;
import io.kay.link.DomainIdentity;
import io.kay.simulation.ClockProbe;
import io.kay.simulation.Simulation;

/**
 * One seeded run of sleepers, on one thread. Time passes, panics are resolved, and snapshots are taken in the midst of
 * ticks. The system stops or crashes, or,
 * as a domain that another one sends to, moves between two machines.
 */
final class AlarmRun {
    static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private static final int MOST_STEPS = 100_000;

    private final Path directory;
    private final long seed;
    private final SplittableRandom random;
    private final Simulation simulation;
    private final long startNanos;
    private final AlarmOracle oracle;
    private final boolean columns;
    private final boolean clustered;
    private final double failureRate;
    private final int partitions;
    private final PanicScope scope;
    private final @Nullable Engine neighbour;
    private Engine engine;
    /** Whether the system will end without a last snapshot. */
    private boolean crashes;
    private Map<Long, AlarmOracle.Expected> saved = Map.of();

    private AlarmRun(long seed, Path directory) {
        this.directory = directory;
        this.seed = seed;
        random = new SplittableRandom(seed);
        simulation = Simulation.seeded(seed);
        startNanos = simulation.time();
        columns = random.nextBoolean();
        clustered = random.nextInt(3) == 0;
        failureRate = random.nextInt(3) * 0.02;
        oracle = new AlarmOracle(seed);
        scope = random.nextInt(3) == 0 ? PanicScope.TYPE : PanicScope.INSTANCE;
        partitions = random.nextInt(1, 3);
        engine = start();
        neighbour = clustered ? builder(1).start() : null;
        if (neighbour != null) {
            simulation.network().join(engine.endpoint(), engine.streams());
            simulation.network().join(neighbour.endpoint(), neighbour.streams());
        }
    }

    /** Throws an {@link AssertionError} if a promise is broken. */
    static void run(long seed, Path parent) {
        AlarmRun run = new AlarmRun(seed, parent.resolve("seed-" + seed));
        try (Engine _ = run.neighbour) {
            run.play();
        } finally {
            run.engine.stop(Duration.ZERO);
            FastDisk.forget(run.directory);
        }
    }

    private Class<? extends Sleeper> type() {
        return columns ? InColumns.class : InRows.class;
    }

    private ActorSystemBuilder builder(int domain) {
        ActorSystemBuilder builder = simulation.drive(Sleeper.builder(type(), oracle))
                .workers(2)
                .partitions(partitions)
                .chunkBytes(4096)
                .turnMessages(1 << random.nextInt(3, 10))
                .failurePolicy(FailurePolicy.PANIC)
                .panicScope(scope)
                .deadLetters(_ -> {
                });
        return clustered ? builder.domain(new DomainIdentity(domain, 1, random.nextLong() >>> 1, Map.of())) : builder;
    }

    private Engine start() {
        crashes = !clustered && random.nextBoolean();
        return ReplicaCheck
                .start(FastDisk.use(builder(0).snapshots(SnapshotSettings.in(directory).onShutdown(!crashes))), seed);
    }

    private void play() {
        oracle.failureRate(failureRate);
        spawn(random.nextBoolean() ? 10 : 270 * partitions);
        for (int left = 60; left > 0; left--) {
            switch (random.nextInt(16)) {
                case 0 -> spawn(random.nextInt(20));
                case 1 -> snapshot();
                case 2 -> restart();
                case 3, 4 -> resolve();
                case 5, 6, 7 -> pass(random.nextInt(8) == 0 ? 100_000 : 8_000);
                case 8, 9, 10 -> {
                    pass(8_000);
                    rest();
                }
                default -> poke();
            }
            for (int steps = random.nextInt(8); steps > 0; steps--) {
                simulation.step();
            }
        }
        pass(50_000);
        settle();
        engine.send(engine.all(Sleeper.class), new Sleeper.Poke()); // each shows its state to the oracle
        settle();
    }

    private void settle() {
        oracle.failureRate(0);
        resolve();
        rest();
        oracle.failureRate(failureRate);
        assertThat(engine.panics()).isEmpty();
    }

    private void spawn(int count) {
        Spawning<?> birth = columns ? new InColumns.Born() : new InRows.Born();
        for (int i = 0; i < count; i++) {
            engine.spawn(birth);
        }
    }

    /** Prefers the youngest instances, as deaths move their rows. */
    private void poke() {
        List<Id<Sleeper>> ids = oracle.ids().reversed();
        for (int i = 0; i < 6 && !ids.isEmpty(); i++) {
            int among = random.nextBoolean() ? ids.size() : Math.min(ids.size(), 20);
            (neighbour == null ? engine : neighbour).send(ids.get(random.nextInt(among)), new Sleeper.Poke());
        }
    }

    /** Goes on to a whole millisecond, as stops move the clock by any amount and alarms are rounded. */
    private void pass(int mostMillis) {
        ClockProbe.skip(simulation,
                Duration.ofMillis(random.nextInt(1, mostMillis)).minusNanos(simulation.time() % 1_000_000));
    }

    private void resolve() {
        for (Panic panic : engine.panics()) {
            ResumeAction action = ResumeAction.values()[random.nextInt(ResumeAction.values().length)];
            oracle.resolve(panic.id(), action, now());
            finish(engine.resume(panic.number(), action));
            if (panic.scope() == PanicScope.INSTANCE) {
                oracle.resumed(panic.id(), now());
            } else {
                oracle.outage(Duration.between(panic.time(), now()), now());
            }
        }
    }

    private void snapshot() {
        saved = oracle.snapshot();
        finish(engine.snapshot());
    }

    private void finish(CompletableFuture<?> work) {
        while (!work.isDone()) {
            assertThat(simulation.step()).as("progress").isTrue();
        }
        work.join();
    }

    private void restart() {
        boolean onlyDowntime = !crashes && engine.panics().isEmpty();
        Instant stopped = now();
        engine.stop(Duration.ZERO);
        saved = crashes ? saved : oracle.snapshot();
        oracle.restore(saved);
        pass(30_000);
        engine = start();
        oracle.outage(onlyDowntime ? Duration.between(stopped, now()) : Sleeper.IDLE_TIME, now());
        if (clustered) {
            simulation.network().resume(random.nextInt(2), engine.endpoint(), engine.streams());
        }
    }

    private Instant now() {
        return START.plusNanos(simulation.time() - startNanos);
    }

    private void rest() {
        while (simulation.step()) {
            assertThat(simulation.steps()).as("steps").isLessThan(MOST_STEPS);
        }
        if (engine.panics().stream().allMatch(panic -> panic.scope() == PanicScope.INSTANCE)) {
            oracle.checkAtRest(now(), engine.actors(type()).count());
        }
    }
}
