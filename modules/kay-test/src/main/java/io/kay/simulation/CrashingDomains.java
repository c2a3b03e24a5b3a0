package io.kay.simulation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.AutoCloseable;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.internal.storage.file.Disk;
import io.kay.internal.turn.run.Partitions;
import io.kay.link.DomainIdentity;

/** Simulated domains with commits that crash, stop and resume on any machine. It needs this package for their disks. */
public final class CrashingDomains implements AutoCloseable {

    private final Simulation simulation;
    private final Consumer<ActorSystemBuilder> application;
    private final Path root;
    private final List<Domain> domains = new ArrayList<>();
    private long starts;

    public final class Domain {

        private final int number = domains.size();
        private final Path directory = root.resolve("domain-" + number);
        private final SimulatedDisk disk = new SimulatedDisk(directory, simulation.schedule().decisions(), _ -> false);
        private @Nullable SteppedExecution execution;
        private @Nullable Engine engine;
        private int incarnation = 1;

        public Engine engine() {
            return Objects.requireNonNull(engine);
        }

        public Partitions partitions() {
            return Objects.requireNonNull(execution).partitions();
        }

        /** Its handlers go on, but nothing becomes durable before its next crash. */
        public void stallCommits() {
            Objects.requireNonNull(execution).stallCommits();
        }

        /** Makes one commit, also while they are stalled. */
        public void commitOnce() {
            Objects.requireNonNull(execution).commitOnce();
        }

        /** Runs code as another thread of its process would, which has the number 0 or more. */
        public void asThread(int thread, Runnable code) {
            Objects.requireNonNull(execution).runAs(thread, code);
        }

        public Path directory() {
            return directory;
        }

        public boolean isUp() {
            return engine != null;
        }

        /** Replaces the files of a crashed domain by copies of those in another directory. */
        public void replaceFiles(Path source) throws IOException {
            disk.attach();
            for (Path entry : disk.list(directory)) {
                disk.deleteTree(entry);
            }
            try (Stream<Path> files = Files.walk(source)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    Path target = directory.resolve(source.relativize(file).toString());
                    disk.createDirectories(Objects.requireNonNull(target.getParent()));
                    try (FileChannel channel = disk.create(target)) {
                        disk.write(channel, ByteBuffer.wrap(Files.readAllBytes(file)));
                    }
                }
            }
        }

        private Engine build() {
            try {
                Files.createDirectories(directory);
                disk.attach();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            SteppedExecution stepped = simulation.newExecution(disk);
            execution = stepped;
            ActorSystemBuilder builder = new ActorSystemBuilder().workers(2)
                    .chunkBytes(4 << 10)
                    .domain(new DomainIdentity(number, incarnation, ++starts << 20, Map.of()))
                    .snapshots(SnapshotSettings.in(directory).keep(1).onShutdown(false))
                    .commits(true)
                    .launcher(it -> it.execution(stepped));
            application.accept(builder);
            engine = builder.build();
            return engine;
        }

        /** Loses all that was not flushed. */
        public void crash() {
            disk.detach();
            disk.losePower(0);
            Objects.requireNonNull(execution).halt();
            incarnation++;
            release();
            domains.stream().filter(Domain::isUp).forEach(other -> other.engine().endpoint().interrupted(number));
        }

        /** With a last snapshot, as for a move. */
        public void stop() {
            engine().snapshots().orElseThrow().requireLast();
            release();
        }

        private void release() {
            Engine ended = engine();
            engine = null;
            ended.close();
            simulation.remove(Objects.requireNonNull(execution));
        }

        public void resume(int machine) {
            resume(machine, build());
        }

        /** Resumes as the only domain of a machine, with messages that may differ from those of the others. */
        public void resumeWithOwnBuild(int machine) {
            Engine built = build();
            simulation.network().replaceBuild(machine, built.endpoint().messages());
            resume(machine, built);
        }

        private void resume(int machine, Engine built) {
            simulation.network().resume(machine, built.endpoint(), built.streams());
            built.start();
        }
    }

    public CrashingDomains(Simulation simulation, int count, Consumer<ActorSystemBuilder> application)
            throws IOException {
        this.simulation = simulation;
        this.application = application;
        this.root = Files.createTempDirectory("kay-domains").toRealPath();
        for (int i = 0; i < count; i++) {
            Domain domain = new Domain();
            domains.add(domain);
            Engine built = domain.build();
            simulation.network().join(built.endpoint(), built.streams());
            built.start();
        }
    }

    public List<Domain> all() {
        return domains;
    }

    @Override
    public void close() throws IOException {
        domains.stream().filter(Domain::isUp).forEach(Domain::crash);
        Disk.REAL.deleteTree(root);
    }
}
