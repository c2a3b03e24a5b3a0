package io.kay.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

import org.jspecify.annotations.Nullable;

import io.kay.SnapshotSettings;
import io.kay.commits.CommitSync;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.internal.storage.file.Disk;
import io.kay.link.DomainIdentity;

/** Simulated domains with commits, by default of {@link Purse}s, each on a disk that can lose its power. */
final class CrashingCluster implements AutoCloseable {

    final Simulation simulation;
    private final Path root;
    private final UnaryOperator<ActorSystemBuilder> application;
    private final List<Domain> domains = new ArrayList<>();
    private long starts;
    /** The probability that a change of a running domain's disk fails. */
    double diskFailure;

    final class Domain {

        private final int number = domains.size();
        private final Path directory = root.resolve("domain-" + number);
        private final SimulatedDisk disk =
                new SimulatedDisk(directory, simulation.schedule().decisions(), _ -> failsNow());
        private @Nullable SteppedExecution execution;
        private @Nullable Engine engine;
        private int incarnation = 1;
        private boolean up;

        private boolean failsNow() {
            return up && simulation.schedule().decisions().happens(diskFailure);
        }

        Engine engine() {
            return Objects.requireNonNull(engine);
        }

        boolean isUp() {
            return up;
        }

        private void build() throws IOException {
            Files.createDirectories(directory);
            disk.attach();
            execution = simulation.newExecution(disk);
            ActorSystemBuilder builder = new ActorSystemBuilder().workers(2)
                    .blockBytes(1024)
                    .inboxLimit(16 << 10)
                    .domain(new DomainIdentity(number, incarnation, ++starts << 20, Map.of()))
                    .snapshots(SnapshotSettings.in(directory).onShutdown(false))
                    .commits(true)
                    .launcher(it -> it.execution(execution));
            engine = application.apply(builder).build();
        }

        private void start() {
            engine().start();
            up = true;
        }

        /** @param survival the probability with which each part of what was not flushed is kept */
        void crash(double survival) {
            disk.detach();
            disk.losePower(survival);
            Objects.requireNonNull(execution).halt();
            incarnation++;
            release();
            domains.stream().filter(Domain::isUp).forEach(other -> other.engine().endpoint().interrupted(number));
        }

        /** With a last snapshot, as for a move. */
        void stop() {
            engine().snapshots().orElseThrow().requireLast();
            release();
        }

        private void release() {
            up = false;
            engine().close();
            simulation.remove(Objects.requireNonNull(execution));
        }

        void resume(int machine) throws IOException {
            build();
            simulation.network().resume(machine, engine().endpoint(), engine().streams());
            start();
        }
    }

    CrashingCluster(long seed, Path parent, int size) throws IOException {
        this(seed, parent, size, CommitSync.ALWAYS);
    }

    CrashingCluster(long seed, Path parent, int size, CommitSync sync) throws IOException {
        this(seed, parent, size, builder -> builder.actorType(Purse.class).commitSync(sync));
    }

    /** @param application adds the actor types for each start, and may change any setting */
    CrashingCluster(long seed, Path parent, int size, UnaryOperator<ActorSystemBuilder> application)
            throws IOException {
        this.application = application;
        this.simulation = Simulation.seeded(seed);
        this.root = Files.createTempDirectory(parent, "cluster").toRealPath();
        for (int i = 0; i < size; i++) {
            join();
        }
    }

    /** Adds a machine with a new domain. After the first step, that one gets keys only by forwarding. */
    void join() throws IOException {
        Domain domain = new Domain();
        domains.add(domain);
        domain.build();
        simulation.network().join(domain.engine().endpoint(), domain.engine().streams());
        domain.start();
    }

    List<Domain> domains() {
        return domains;
    }

    Engine engine(int domain) {
        return domains.get(domain).engine();
    }

    /** Runs for three simulated seconds, so that commits follow even if nobody waits for them. */
    void rest() {
        long end = simulation.time() + 3_000_000_000L;
        do {
            runUntil(() -> false);
        } while (simulation.moveToTimer(end));
    }

    /** Also ends when nothing is left to do. */
    void runUntil(BooleanSupplier goal) {
        long limit = simulation.steps() + 1_000_000;
        while (!goal.getAsBoolean() && simulation.step()) {
            if (simulation.steps() > limit) {
                throw new AssertionError("The domains do not come to rest");
            }
        }
    }

    <T> T answer(CompletableFuture<T> future) {
        runUntil(future::isDone);
        assertThat(future).isDone();
        return future.join();
    }

    @Override
    public void close() throws IOException {
        domains.stream().filter(Domain::isUp).forEach(domain -> domain.crash(1));
        Disk.REAL.deleteTree(root);
    }
}
