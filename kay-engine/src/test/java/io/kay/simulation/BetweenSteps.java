package io.kay.simulation;

import java.lang.reflect.Field;
import java.util.List;

import io.kay.internal.engine.Execution;

/** Runs an action before each step of a simulation. It is no step itself, so a seed keeps its order. */
public final class BetweenSteps implements StepSource {

    private final Runnable action;

    private BetweenSteps(Runnable action) {
        this.action = action;
    }

    public static void run(Execution simulated, Runnable action) {
        try {
            Field schedule = SteppedExecution.class.getDeclaredField("schedule");
            schedule.setAccessible(true);
            ((Schedule) schedule.get(simulated)).add(new BetweenSteps(action));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void addPossible(List<Runnable> steps) {
        action.run();
    }

    @Override
    public void addHeldBack(List<Runnable> steps) {
        // it has none
    }
}
