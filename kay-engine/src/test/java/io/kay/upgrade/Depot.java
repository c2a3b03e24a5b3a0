package io.kay.upgrade;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import io.kay.SnapshotSettings;
import io.kay.dispatch.Dependencies;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.storage.file.FastDisk;
import io.kay.simulation.Simulation;

/** Runs versions of {@link Parcels} in one simulation. A system takes no snapshot when it stops. */
final class Depot implements AutoCloseable {

    final Simulation simulation = Simulation.inOrder();
    final Parcels.Log log = new Parcels.Log();

    private final List<Engine> started = new ArrayList<>();

    ActorSystemBuilder builder(Class<?> version, Path directory, String... discarded) {
        Dependencies dependencies = new Dependencies() {
            @Override
            public <T> T get(int parameter, Class<T> type) {
                return type.cast(log);
            }
        };
        return FastDisk.use(simulation.drive(new ActorSystemBuilder())
                .workers(1)
                .partitions(1)
                .actorType(ActorTypeDefinitions.of(version), dependencies)
                .snapshots(SnapshotSettings.in(directory).discardMessages(Set.of(discarded)).onShutdown(false)));
    }

    Engine start(ActorSystemBuilder builder) {
        return start(builder.build());
    }

    Engine start(Engine built) {
        started.add(built);
        built.start();
        return built;
    }

    void settle() {
        while (simulation.step()) {
            // until nothing is left to do
        }
    }

    void advance(Duration time) {
        long end = simulation.time() + time.toNanos();
        do {
            settle();
        } while (simulation.moveToTimer(end));
    }

    /** Ends a system, and forgets what was handled. */
    void stop(Engine system) {
        system.stop(Duration.ZERO);
        log.handled.clear();
        log.failing = false;
    }

    void saveAndStop(Engine system) {
        system.snapshot().join();
        stop(system);
    }

    @Override
    public void close() {
        started.forEach(this::stop);
    }
}
