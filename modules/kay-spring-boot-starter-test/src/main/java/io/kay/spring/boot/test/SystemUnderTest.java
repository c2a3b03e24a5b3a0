package io.kay.spring.boot.test;

import java.util.Optional;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.env.Environment;

import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.simulation.CrashingSystem;
import io.kay.simulation.SavedState;
import io.kay.simulation.Simulation;
import io.kay.spring.boot.autoconfigure.SimulatedSystem;
import io.kay.test.ActorTestKit;

/** The system of a {@link KayTest}. A crash restarts only the system, so stubs show what was done twice. One thread. */
final class SystemUnderTest implements SimulatedSystem, ApplicationListener<ContextClosedEvent>, AutoCloseable {

    private final Simulation simulation;
    private final boolean commits;
    private final Environment environment;
    private @Nullable CrashingSystem crashing;

    SystemUnderTest(Simulation simulation, boolean commits, Environment environment) {
        this.simulation = simulation;
        this.commits = commits;
        this.environment = environment;
    }

    @Override
    public Engine build(Supplier<ActorSystemBuilder> builders) {
        Optional<SavedState> saved = SavedStateProperty.read(environment);
        if (!commits && saved.isEmpty()) {
            return builders.get().launcher().buildUnclaimed();
        }
        crashing = new CrashingSystem(simulation,
                directory -> builders.get()
                        .snapshots(SavedStateProperty
                                .discarding(SnapshotSettings.in(directory).keep(1).onShutdown(false), environment)));
        saved.ifPresent(crashing::beginWith);
        // This builder's own system only describes the types until the start, so it stays out of the test's simulation.
        ActorSystemBuilder preview = Simulation.inOrder().drive(builders.get());
        return preview.launcher().standIn(preview.build(), crashing::engine, true);
    }

    ActorTestKit kit(Engine engine, long seed) {
        String name = "seed " + seed;
        String replay = "@KayTest(seed = " + seed + ")";
        return crashing == null ? new ActorTestKit(engine, simulation, name, replay)
                : new ActorTestKit(engine, crashing, simulation, name, replay);
    }

    /** A method that waits for the system during a crash gets an exception, where a real process would have ended. */
    void deliveryFailed(String what, Throwable cause) {
        if (crashing == null || !crashing.isDown()) {
            simulation.faults().deliveryFailed(what, cause);
        }
    }

    /** The stop runs steps too, and must not crash. */
    @Override
    public void onApplicationEvent(ContextClosedEvent closed) {
        if (crashing != null) {
            simulation.faults().crash(0);
        }
    }

    @Override
    public void close() {
        if (crashing != null) {
            crashing.close();
        }
    }
}
