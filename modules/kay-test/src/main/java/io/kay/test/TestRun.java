package io.kay.test;

import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import io.kay.KeyedSpawning;
import io.kay.Panic;
import io.kay.engine.Engine;
import io.kay.internal.guard.BlankedMessages;
import io.kay.internal.guard.Text;
import io.kay.internal.storage.parking.ParkingLot;
import io.kay.internal.storage.parking.ParkingReport;
import io.kay.internal.turn.SetAsideException;
import io.kay.simulation.CrashingSystem;
import io.kay.simulation.FailedDelivery;
import io.kay.simulation.Simulation;
import io.kay.simulation.SimulationFaults;
import io.kay.simulation.Trace.Event;
import io.kay.simulation.UndoneCall;

/** Runs the steps of a test, whose systems share one simulation, and finds what it expects. For one thread. */
final class TestRun {

    private static final long MAX_STEPS = 1_000_000;

    private final List<Engine> engines;
    private final @Nullable CrashingSystem crashing;
    private final Simulation simulation;
    private final String name;
    private final String replay;
    private final Probes probes;
    private boolean panicsAllowed;
    private boolean failuresAllowed;

    /**
     * @param engines one for each machine
     * @param crashing replaces the only engine after each crash; null in a test without commits
     * @param name the name of the run in messages, such as its seed
     * @param replay how to repeat the run
     */
    TestRun(List<Engine> engines, @Nullable CrashingSystem crashing, Simulation simulation, String name,
            String replay) {
        this.crashing = crashing;
        this.engines = engines;
        this.simulation = simulation;
        this.probes = new Probes(simulation);
        this.name = name;
        this.replay = replay;
    }

    void requireMachine(int machine) {
        if (machine < 0 || machine >= engines.size()) {
            throw new IllegalArgumentException("There is no machine " + machine + ": the test has " + engines.size()
                    + "; see machines(...) of its builder");
        }
    }

    int machineOf(Engine engine) {
        return crashing == null ? engines.indexOf(engine) : 0;
    }

    Engine engine(int machine) {
        return crashing == null ? engines.get(machine) : crashing.engine();
    }

    void crash() {
        CrashingSystem system = withCommits("A crash");
        system.crashKnowingEvents();
        var _ = system.engine();
    }

    void saveState(Path file) {
        CrashingSystem system = withCommits("saveState");
        toRest();
        system.save(file);
    }

    private CrashingSystem withCommits(String use) {
        if (crashing == null) {
            throw new IllegalStateException(use + " needs commits; build the test by ActorTestKit.of(…).commits()"
                    + ", or give a @KayTest the property kay.test.commits=true");
        }
        return crashing;
    }

    Simulation simulation() {
        return simulation;
    }

    Probes probes() {
        return probes;
    }

    void allowPanics() {
        panicsAllowed = true;
    }

    void allowFailures() {
        failuresAllowed = true;
    }

    /** Runs one step and returns whether there was one. Fails the test if a handler threw unexpectedly. */
    boolean step() {
        boolean done = simulation.step();
        for (int machine = 0; !panicsAllowed && machine < engines.size(); machine++) {
            requireNoPanic(engine(machine));
        }
        UndoneCall undone = simulation.faults().takeUndone();
        if (undone != null) {
            requireExpected(undone.type() + " failed on " + Text.of(undone.message()), undone.cause());
        }
        FailedDelivery delivery = simulation.faults().takeFailedDelivery();
        if (delivery != null) {
            requireExpected(delivery.what(), delivery.cause());
        }
        for (int machine = 0; machine < engines.size(); machine++) {
            engine(machine).parkingLots().forEach(this::requireNoneParked);
        }
        return done;
    }

    private void requireNoneParked(ParkingLot lot) {
        for (ParkingReport parked = lot.takeReport(); parked != null; parked = lot.takeReport()) {
            requireExpected(Text.of(parked.message()) + " to " + parked.type() + " is parked", parked.cause());
        }
    }

    private void requireExpected(String failure, Throwable cause) {
        if (!failuresAllowed && !panicsAllowed && !isPlanned(cause) && !(cause instanceof SetAsideException)) {
            throw failure(failure + ": " + Text.of(cause) + "; call allowFailures() if the test expects that", cause);
        }
    }

    private void requireNoPanic(Engine engine) {
        for (Panic panic : engine.panics()) {
            if (!isPlanned(panic.cause())) {
                throw failure(panic.type() + " panicked on " + Text.ofMessage(panic.message()) + ": "
                        + (BlankedMessages.of(panic.cause()) == null ? panic.cause() : Text.of(panic.cause())),
                        panic.cause());
            }
        }
    }

    /** After a crash, only the text of a cause is left. */
    private static boolean isPlanned(Throwable cause) {
        return cause instanceof SimulationFaults.PlannedPanic
                || Text.of(cause).contains(SimulationFaults.PlannedPanic.class.getName());
    }

    /** Runs until nothing is left to do without time passing. */
    void toRest() {
        until(() -> false);
    }

    /** Runs until the goal is reached or nothing is left to do. Returns whether the goal was reached. */
    boolean until(BooleanSupplier goal) {
        long limit = simulation.steps() + MAX_STEPS;
        while (!goal.getAsBoolean()) {
            if (!step()) {
                return goal.getAsBoolean();
            }
            if (simulation.steps() > limit) {
                throw failure("the system does not come to rest: " + MAX_STEPS + " steps were done and more are left;"
                        + " use run(n) for systems that never rest", null);
            }
        }
        return true;
    }

    /** Lets time pass. Timers fire in the order of their times, and after each the systems come to rest. */
    void advance(long nanos) {
        long end = simulation.time() + nanos;
        do {
            toRest();
        } while (simulation.moveToTimer(end));
    }

    /** Runs until a message that met no other expectation was sent, and then until it was handled. */
    Event await(String text, Predicate<Event> condition) {
        Probes.Search search = probes.new Search(condition);
        boolean handled = until(search);
        Event found = search.found();
        if (found == null) {
            throw failure("expected " + text + ", and nothing is left to do", null);
        }
        if (!handled && !(found.message() instanceof KeyedSpawning<?>)) { // that has no effect if its key is taken
            throw failure("expected " + text + ", which was sent but not handled", null);
        }
        probes.met(found);
        return found;
    }

    /** A failure at this step. */
    ActorTestFailure failure(String text, @Nullable Throwable cause) {
        long step = simulation.steps();
        String crashes = crashing == null || crashing.crashes() == 0 ? "" : ", after crash " + crashing.crashes();
        return new ActorTestFailure(
                name + ", step " + step + crashes + ": " + text + "\nreplay with " + replay + "; " + probes.seen(),
                step, cause == null ? null : BlankedMessages.applied(cause));
    }

    /** Stops the systems; queued messages are dropped. */
    void close() {
        if (crashing == null) {
            engines.forEach(Engine::close);
        } else {
            crashing.close();
        }
    }
}
