package io.kay.simulation;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;

import io.kay.engine.ActorSystemBuilder;
import io.kay.internal.engine.Execution;
import io.kay.internal.storage.file.Disk;

/** A wall clock that can be wrong, for the systems of a simulation. They take it for that of a real machine. */
public final class MachineClock {

    private final Simulation simulation;
    private Duration error = Duration.ZERO;

    public MachineClock(Simulation simulation) {
        this.simulation = simulation;
    }

    /** Sets by how much the clock is ahead. */
    public void wrongBy(Duration ahead) {
        error = ahead;
    }

    /** The time that a right clock shows. */
    public Instant trueTime() {
        return simulation.clock().now();
    }

    /** The output gate asks too, and must not block the one thread. */
    private static boolean isAskedByTimers() {
        return StackWalker.getInstance()
                .walk(frames -> frames.map(StackWalker.StackFrame::getClassName)
                        .filter(name -> name.startsWith("io.kay.") && !name.startsWith("io.kay.simulation."))
                        .findFirst())
                .orElseThrow()
                .startsWith("io.kay.internal.timer.");
    }

    /** As {@link Simulation#drive}. */
    public ActorSystemBuilder drive(ActorSystemBuilder builder) {
        Execution stepped = simulation.newExecution(Disk.REAL);
        builder.launcher()
                .execution((Execution) Proxy.newProxyInstance(Execution.class.getClassLoader(),
                        new Class<?>[] {Execution.class}, (_, method, arguments) -> {
                            try {
                                return switch (method.getName()) {
                                    case "now" -> trueTime().plus(error);
                                    case "isVirtual" -> !isAskedByTimers();
                                    default -> method.invoke(stepped, arguments);
                                };
                            } catch (InvocationTargetException e) {
                                throw e.getCause();
                            }
                        }));
        return builder;
    }
}
