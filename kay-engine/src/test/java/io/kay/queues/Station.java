package io.kay.queues;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SequencedMap;
import java.util.UUID;
import java.util.function.UnaryOperator;

import io.kay.Fate;
import io.kay.Id;
import io.kay.SnapshotSettings;
import io.kay.dispatch.Dependencies;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.CrashImage;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.storage.file.FastDisk;
import io.kay.internal.storage.save.Committer;
import io.kay.simulation.Simulation;

/** A simulated system of couriers with commits, which crashes right after a commit. */
final class Station implements AutoCloseable {

    Courier.Script script = (_, _, _) -> Fate.LIVE;
    Class<?> version = Courier.class;
    UnaryOperator<ActorSystemBuilder> settings;
    final List<Integer> handled = new ArrayList<>();
    final Simulation simulation = Simulation.inOrder();
    Engine system;
    private Path directory;

    Station(Path directory, UnaryOperator<ActorSystemBuilder> settings) {
        this.directory = directory;
        this.settings = settings;
        this.system = start();
    }

    private Engine start() {
        Courier.Script noting = (self, number, world) -> {
            handled.add(number);
            return script.handle(self, number, world);
        };
        Dependencies dependencies = new Dependencies() {

            @Override
            public <T> T get(int parameter, Class<T> type) {
                return type.cast(noting);
            }
        };
        return settings.apply(FastDisk.use(simulation.drive(new ActorSystemBuilder()))
                .workers(2)
                .partitions(1)
                .actorType(ActorTypeDefinitions.of(version), dependencies)
                .snapshots(SnapshotSettings.in(directory).onShutdown(false))
                .commits(true)).start();
    }

    void settle() {
        while (simulation.step()) {
            // until nothing is left to do
        }
    }

    /** Commits without a step of a worker. Returns the bytes that this run has logged. */
    long commit() {
        Committer committer = system.snapshots().orElseThrow().committer();
        if (committer == null) {
            return 0;
        }
        committer.commitNow();
        if (committer.statistics().failures() > 0) { // its snapshot would hide a fault of the log
            throw new AssertionError("A commit failed: " + committer.statistics());
        }
        return committer.statistics().written();
    }

    /** The files as they are now, in a new directory. */
    Path copy() {
        Path copy = directory.resolveSibling(UUID.randomUUID().toString());
        CrashImage.copy(directory, copy);
        return copy;
    }

    void crash() {
        commit();
        restart(copy());
    }

    void restart(Path from) {
        Courier.Script kept = script;
        close();
        script = kept;
        handled.clear();
        directory = from;
        system = start();
    }

    SequencedMap<String, Object> state(Id<?> id) {
        return simulation.instance(id).orElseThrow().state();
    }

    @Override
    public void close() {
        script = (_, _, _) -> Fate.LIVE;
        system.stop(Duration.ZERO);
    }
}
