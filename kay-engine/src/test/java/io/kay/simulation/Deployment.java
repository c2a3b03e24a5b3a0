package io.kay.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

import org.jspecify.annotations.Nullable;

import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.internal.storage.file.FastDisk;
import io.kay.simulation.CrashingCluster.Domain;

/** Where an {@link IndexRun} runs. */
interface Deployment extends AutoCloseable {

    /** The systems that are up; at least one after {@link #resume}. */
    List<Engine> systems();

    /** Lets at most so many steps happen. Threads need no invitation. */
    void steps(int most);

    /** Moves a simulated clock. */
    void pass(Duration time);

    void awaitEnd(CompletableFuture<?> work);

    /** Ends a system by a crash, or with a last snapshot. It may stay down until {@link #resume}. */
    void end(Engine system, boolean crash) throws IOException;

    /** Starts all that are down, with the settings of that moment. */
    void resume() throws IOException;

    @Override
    void close() throws IOException;

    default <T> T answer(CompletableFuture<T> work) {
        awaitEnd(work);
        assertThat(work).isDone();
        return work.join();
    }

    default void rest() {
        steps(Integer.MAX_VALUE);
    }

    /** Simulated domains, which resume on any machine. */
    final class Cluster implements Deployment {

        private final CrashingCluster cluster;
        private final SplittableRandom random;
        private final List<Domain> crashed = new ArrayList<>();

        Cluster(long seed, Path directory, int domains, UnaryOperator<ActorSystemBuilder> application)
                throws IOException {
            cluster = new CrashingCluster(seed, directory, domains, application);
            random = new SplittableRandom(seed).split();
        }

        @Override
        public List<Engine> systems() {
            return cluster.domains().stream().filter(Domain::isUp).map(Domain::engine).toList();
        }

        @Override
        public void steps(int most) {
            long end = cluster.simulation.steps() + most;
            cluster.runUntil(() -> cluster.simulation.steps() >= end);
        }

        @Override
        public void pass(Duration time) {
            ClockProbe.skip(cluster.simulation, time);
        }

        @Override
        public void awaitEnd(CompletableFuture<?> work) {
            long end = cluster.simulation.time() + Duration.ofMinutes(1).toNanos();
            do { // a query waits for a while before it asks a domain again
                cluster.runUntil(work::isDone);
            } while (!work.isDone() && cluster.simulation.moveToTimer(end));
        }

        @Override
        public void end(Engine system, boolean crash) {
            Domain domain = cluster.domains().get(system.domain());
            if (crash) {
                domain.crash(random.nextInt(3) / 2.0);
                crashed.add(domain);
            } else {
                domain.stop();
            }
        }

        @Override
        public void resume() throws IOException {
            for (Domain domain : cluster.domains()) {
                if (!domain.isUp()) {
                    List<Engine> others = systems();
                    domain.resume(random.nextInt(cluster.domains().size()));
                    if (crashed.remove(domain)) {
                        others.forEach(other -> other.endpoint().interrupted(domain.engine().domain()));
                    }
                }
            }
        }

        @Override
        public void close() throws IOException {
            cluster.close();
        }
    }

    /**
     * One system on the real disk. It may have threads: only then does one call of a dispatcher
     * cover many rows.
     */
    final class Single implements Deployment {

        private final @Nullable Simulation simulation;
        private final Path directory;
        private final UnaryOperator<ActorSystemBuilder> application;
        private final List<Engine> systems = new ArrayList<>();

        Single(@Nullable Simulation simulation, Path parent, UnaryOperator<ActorSystemBuilder> application)
                throws IOException {
            this.simulation = simulation;
            this.directory = Files.createTempDirectory(parent, "system");
            this.application = application;
            resume();
        }

        @Override
        public List<Engine> systems() {
            return List.copyOf(systems);
        }

        @Override
        public void steps(int most) {
            int left = most;
            while (simulation != null && left > 0 && simulation.step()) {
                left--;
            }
        }

        @Override
        public void pass(Duration time) {
            if (simulation != null) {
                ClockProbe.skip(simulation, time);
            }
        }

        @Override
        public void awaitEnd(CompletableFuture<?> work) {
            if (simulation == null) {
                work.handle((_, _) -> true).orTimeout(2, TimeUnit.MINUTES).join();
                return;
            }
            boolean stepped = true;
            while (!work.isDone() && stepped) {
                stepped = simulation.step();
            }
        }

        @Override
        public void end(Engine system, boolean crash) {
            if (!crash) {
                system.snapshots().orElseThrow().requireLast();
            }
            system.close();
            systems.clear();
        }

        @Override
        public void resume() {
            if (systems.isEmpty()) {
                ActorSystemBuilder builder = FastDisk.use(
                        new ActorSystemBuilder().workers(2)
                                .snapshots(SnapshotSettings.in(directory).onShutdown(false)));
                systems.add(application.apply(simulation == null ? builder : simulation.drive(builder)).start());
            }
        }

        @Override
        public void close() {
            systems.forEach(Engine::close);
            FastDisk.forget(directory);
        }
    }
}
