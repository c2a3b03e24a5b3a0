package io.kay.simulation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import io.kay.api.Internal;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.internal.storage.file.Disk;

/**
 * A simulated system with commits that crashes, and starts again from what its disk has kept. A crash only halts the
 * engine, whose code may be on the stack. It is replaced when the test next runs a step or asks for it. One thread,
 * except for {@link #engine}.
 */
public final class CrashingSystem implements AutoCloseable {

    private static final int MAX_CRASHES = 1_000;

    private final Simulation simulation;
    private final Schedule schedule;
    private final Function<Path, ActorSystemBuilder> builders;
    private final Path directory;
    private final SimulatedDisk disk;
    private BooleanSupplier crashesNow = () -> false;
    private Predicate<Disk.Call> diskFails = _ -> false;
    private @Nullable SteppedExecution execution;
    /** Volatile, as is the next field: written by the test's thread, and read by any that asks for the engine. */
    private volatile @Nullable Engine engine;
    private volatile @Nullable Thread crashedOn;
    private boolean down = true;
    /** Whether it must not restart now. Futures fail in a crash, and their continuations may ask for the engine. */
    private boolean busy;
    private int crashes;

    /**
     * The only system of a simulation. It starts at its first use.
     *
     * @param simulation runs it
     * @param builders gives the builder for each start, with snapshots in the given temporary directory
     */
    public CrashingSystem(Simulation simulation, Function<Path, ActorSystemBuilder> builders) {
        this.simulation = simulation;
        this.schedule = simulation.schedule();
        this.builders = builders;
        try {
            this.directory = Files.createTempDirectory("kay-test").toRealPath();
        } catch (IOException e) {
            throw new UncheckedIOException("A test with commits needs a directory; make java.io.tmpdir writable", e);
        }
        this.disk = new SimulatedDisk(directory, schedule.decisions(), this::beforeDiskCall);
        schedule.crashBy(this::afterStep, this::recover);
        simulation.faults().allowCrashes();
    }

    /**
     * Gives the first start a state, and sets the clock to its time.
     *
     * @param state of an earlier test
     */
    @Internal
    public void beginWith(SavedState state) {
        Duration passed = Duration.between(schedule.time().now(), state.copyTo(disk, directory));
        schedule.time().moveTo(schedule.time().nanos() + passed.toNanos());
    }

    /**
     * Takes a snapshot, and writes it as a {@link SavedState}.
     *
     * @param file is replaced if it exists
     */
    @Internal
    public void save(Path file) {
        double crash = simulation.faults().crash();
        simulation.faults().crash(0);
        try {
            engine().snapshot().join();
            SavedState.write(directory, file);
        } finally {
            simulation.faults().crash(crash);
        }
    }

    /**
     * Plans faults, also for starts and stops.
     *
     * @param crash whether to crash; is asked after each step and before each change of the disk
     * @param failure whether a change of the disk fails
     */
    public void inject(BooleanSupplier crash, Predicate<Disk.Call> failure) {
        crashesNow = crash;
        diskFails = failure;
    }

    private boolean beforeDiskCall(Disk.Call call) {
        if (crashesNow.getAsBoolean()) {
            crash();
        }
        return !down && diskFails.test(call);
    }

    private void afterStep() {
        if (!down && crashesNow.getAsBoolean()) {
            crash();
        } else if (!down && schedule.decisions().happens(simulation.faults().crash())) {
            crashKnowingEvents();
        }
    }

    /** As {@link #crash}, but so that {@link Simulation#published} has exactly the events that survive. */
    public void crashKnowingEvents() {
        if (!down) {
            Objects.requireNonNull(execution).crashAfterEventsAreStored(this::crash);
        }
    }

    /** Ends the process. The seed decides whether the power fails too, and what that leaves of unflushed writes. */
    public void crash() {
        if (down) {
            return;
        }
        down = true;
        crashedOn = Thread.currentThread();
        crashes++;
        disk.detach();
        if (!schedule.decisions().happens(1.0 / 4)) {
            disk.losePower(schedule.decisions().happens(1.0 / 2) ? 1.0 / 2 : 0);
        }
        boolean wasBusy = busy;
        busy = true;
        try {
            Objects.requireNonNull(execution).halt();
        } finally {
            busy = wasBusy;
        }
    }

    /** {@return whether it has crashed, and has not started again yet} */
    public boolean isDown() {
        return down;
    }

    /** {@return the number of crashes so far} */
    public int crashes() {
        return crashes;
    }

    /**
     * {@return the running engine, which is a new one after a crash} If its start fails, the next call tries again.
     *
     * <p>Another thread than the test's, such as one that reads a gauge, gets the halted engine until the test has
     * restarted it. A restart on that thread would race with the crash, and draw from the seed at a random moment.
     */
    public Engine engine() {
        if (engine == null || Thread.currentThread().equals(crashedOn)) {
            recover();
        }
        return Objects.requireNonNull(engine);
    }

    private void recover() {
        if (busy || schedule.isStepping()) {
            return;
        }
        busy = true;
        try {
            while (down) {
                restart();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("The test's directory " + directory + " cannot be written", e);
        } finally {
            busy = false;
        }
    }

    private void restart() throws IOException {
        if (crashes > MAX_CRASHES) {
            throw new IllegalStateException("The system has crashed more than " + MAX_CRASHES
                    + " times with one seed; give faults().crash a lower probability");
        }
        release();
        disk.attach();
        ActorSystemBuilder builder = builders.apply(directory).commits(true);
        SteppedExecution stepped = simulation.newExecution(disk);
        execution = stepped;
        down = false;
        try {
            engine = builder.launcher(it -> it.execution(stepped)).start();
        } catch (RuntimeException e) {
            if (!down) { // else the process had ended before
                crash();
                throw e;
            }
        }
    }

    private void release() {
        if (engine != null) {
            engine.close();
        }
        if (execution != null) {
            simulation.remove(execution);
        }
    }

    /** Stops the system and removes its directory. */
    @Override
    public void close() {
        busy = true;
        down = true;
        disk.detach();
        try {
            if (engine != null) {
                engine.close();
            }
        } finally {
            removeDirectory();
        }
    }

    private void removeDirectory() {
        try {
            if (Files.exists(directory)) {
                Disk.REAL.deleteTree(directory);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("The test's directory " + directory + " cannot be removed", e);
        }
    }
}
