package io.kay.simulation;

import java.util.ArrayList;
import java.util.List;

import io.kay.Id;
import io.kay.internal.dispatch.plain.OpenTransaction;
import io.kay.internal.reply.SystemFuture;

/** Runs the steps of all parts of a simulation, one at a time in an order that a seed decides. One thread. */
final class Schedule {

    private static final int MAX_AWAITED_STEPS = 1_000_000;

    private final DecisionSource decisions;
    private final VirtualTime time = new VirtualTime();
    private final SimulationProbe probe = new SimulationProbe(this::steps);
    private final List<StepSource> sources = new ArrayList<>();
    private Runnable mayCrash = () -> {
    };
    private Runnable recovery = () -> {
    };
    /** The steps on the stack. There are several only while offloaded work waits for a result. */
    private int depth;
    /** The depth of the innermost offloaded work; 0 if none runs. */
    private int blockingDepth;
    private long steps;
    private long sequence;

    Schedule(DecisionSource decisions) {
        this.decisions = decisions;
    }

    void add(StepSource source) {
        sources.add(source);
    }

    void remove(StepSource source) {
        sources.remove(source);
    }

    /** The first action ends each step; the second restarts what has crashed. */
    void crashBy(Runnable afterStep, Runnable restart) {
        mayCrash = afterStep;
        recovery = restart;
    }

    /** Restarts what has crashed. Not from within an engine, whose memory that would free. */
    void recover() {
        recovery.run();
    }

    /** As {@link #step}, for a caller that may {@link #recover}. */
    boolean stepAndRecover() {
        recover();
        boolean done = step();
        recover();
        return done;
    }

    DecisionSource decisions() {
        return decisions;
    }

    VirtualTime time() {
        return time;
    }

    SimulationProbe probe() {
        return probe;
    }

    /** Differs for each event, although the clock stands still. */
    long nextSequence() {
        return ++sequence;
    }

    /** Number of steps so far. */
    long steps() {
        return steps;
    }

    /** Whether the caller is inside a step. */
    boolean isStepping() {
        return depth > 0;
    }

    /** Whether the next step runs while offloaded work waits. */
    boolean isNested() {
        return blockingDepth > 0;
    }

    /** Runs work that has a thread of its own in a real system, and so may {@link #await} a result. Within a step. */
    void runBlocking(Runnable work) {
        int outer = blockingDepth;
        blockingDepth = depth;
        try {
            work.run();
        } finally {
            blockingDepth = outer;
        }
    }

    /** Runs one step, if there is anything to do without time passing. */
    boolean step() {
        if (isStepping()) {
            throw new IllegalStateException("A step is running; code inside a step cannot run another");
        }
        return runNext();
    }

    private boolean runNext() {
        if (OpenTransaction.current() != null) { // a step stands for another thread than that of the waiting lambda
            return OpenTransaction.within(null, this::runNext);
        }
        if (sources.isEmpty()) {
            throw new IllegalStateException("No system was built with this simulation");
        }
        List<Runnable> possible = new ArrayList<>();
        sources.forEach(source -> source.addPossible(possible));
        if (possible.isEmpty()) {
            sources.forEach(source -> source.addHeldBack(possible));
        }
        if (possible.isEmpty()) {
            return false;
        }
        steps++;
        depth++;
        try {
            possible.get(decisions.below(possible.size())).run();
            mayCrash.run();
        } finally {
            depth--;
            probe.sender(Id.none());
        }
        return true;
    }

    /** Runs steps until a result has come, as nothing else runs while a test waits. */
    void await(SystemFuture<?> result) {
        if (depth > blockingDepth) {
            throw new IllegalStateException("A step waits for its own end: you block the worker that has to"
                    + " answer. Use World.ask(...).thenSend in a handler and thenApply in a continuation. "
                    + result.about());
        }
        long limit = steps + MAX_AWAITED_STEPS;
        while (!result.isDone()) {
            boolean stepped = isNested() ? runNext() : stepAndRecover();
            if (!stepped && !result.isDone()) {
                throw new IllegalStateException("Nothing is left to do, and time does not pass by itself; use"
                        + " advance(...). " + result.about());
            }
            if (steps > limit) {
                throw new IllegalStateException("After " + MAX_AWAITED_STEPS + " steps there is still no result. "
                        + result.about());
            }
        }
    }
}
