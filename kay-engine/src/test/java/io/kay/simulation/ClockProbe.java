package io.kay.simulation;

import java.time.Duration;
import java.time.Instant;

/** Lets tests of other packages move a simulated clock without firing timers, as when a process is suspended. */
public final class ClockProbe {

    private ClockProbe() {}

    /** A simulation whose clock shows a given time. */
    public static Simulation at(Instant time) {
        Simulation simulation = Simulation.inOrder();
        skip(simulation, Duration.between(simulation.clock().now(), time));
        return simulation;
    }

    /** Lets time pass in which nothing happens. */
    public static void skip(Simulation simulation, Duration time) {
        simulation.clock().moveTo(simulation.time() + time.toNanos());
    }
}
