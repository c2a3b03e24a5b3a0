package io.kay.engine;

import java.util.List;
import java.util.function.BooleanSupplier;

import io.kay.internal.engine.Execution;
import io.kay.internal.route.Mailbox;
import io.kay.internal.storage.former.replay.Pace;
import io.kay.internal.turn.world.BlockingTasks;

/**
 * Waits until a system that receives no more external messages has nothing left to do.
 *
 * <p>Partitions are checked one after another while they may still send to each other, so one check proves nothing. The
 * system is drained if all are idle twice with no turn run in between. This is Mattern's double counting, applied to
 * turns instead of messages.
 */
final class Drain {

    private static final long PAUSE_NANOS = 200_000;
    /** How often it looks before it lets the processor do something else. */
    private static final int BRIEF_LOOKS = 1000;
    /** Interval between checks for threads that called System.exit. */
    private static final long LOOK_NANOS = 5_000_000;

    private final Execution execution;
    private final List<Mailbox> partitions;
    private final BlockingTasks blockingTasks;
    private final Runnable relieveExited;
    private final BooleanSupplier holdsOutputs;

    /**
     * A drain.
     *
     * @param relieveExited has other threads continue the work of threads that never return
     * @param holdsOutputs whether outputs wait for a commit
     */
    Drain(Execution execution, List<Mailbox> partitions, BlockingTasks blockingTasks, Runnable relieveExited,
            BooleanSupplier holdsOutputs) {
        this.execution = execution;
        this.partitions = partitions;
        this.blockingTasks = blockingTasks;
        this.relieveExited = relieveExited;
        this.holdsOutputs = holdsOutputs;
    }

    /**
     * Returns when nothing is left except messages deferred by a panic, or when the time has elapsed.
     *
     * @param goesOn whether to wait any longer
     * @return whether nothing is left
     */
    boolean await(long nanos, BooleanSupplier goesOn) {
        return await(nanos, goesOn, true);
    }

    /** The waits of a replay, which end when it is no longer to go on. */
    Pace pace(BooleanSupplier goesOn) {
        return new Pace(new Pace.Waits() {
            @Override
            public boolean forHandlers(long nanos) {
                return await(nanos, goesOn, false);
            }

            @Override
            public boolean until(long nanos, BooleanSupplier condition) {
                long start = execution.nanoTime();
                for (int looks = 0; !condition.getAsBoolean(); looks++) {
                    if (!goesOn.getAsBoolean() || execution.nanoTime() - start >= nanos) {
                        return false;
                    }
                    execution.pause(this, looks < BRIEF_LOOKS ? 0 : PAUSE_NANOS);
                }
                return true;
            }
        }, blockingTasks);
    }

    private boolean await(long nanos, BooleanSupplier goesOn, boolean alsoOffloaded) {
        long deadline = execution.nanoTime() + nanos;
        long looked = execution.nanoTime();
        long turnsBefore = -1;
        for (int looks = 0; goesOn.getAsBoolean() && deadline - execution.nanoTime() > 0; looks++) {
            if (execution.nanoTime() - looked > LOOK_NANOS) {
                relieve();
                looked = execution.nanoTime();
            }
            long turns = alsoOffloaded && (!blockingTasks.isIdle() || holdsOutputs.getAsBoolean()) ? -1 : turnsIfIdle();
            if (turns >= 0 && turns == turnsBefore) {
                return true;
            }
            turnsBefore = turns;
            if (turns < 0) {
                execution.pause(this, looks < BRIEF_LOOKS ? 0 : PAUSE_NANOS);
            }
        }
        return false;
    }

    /** Looks for threads that called System.exit. */
    void relieve() {
        relieveExited.run();
        blockingTasks.excuseExited();
    }

    /** Number of turns run so far, or -1 if anything is under way. */
    private long turnsIfIdle() {
        long turns = 0;
        for (Mailbox partition : partitions) {
            long before = partition.counters().turns();
            if (!partition.isIdle()) {
                partition.schedule(execution.nanoTime()); // the clock, which does this for ids without a birth, is off
                return -1;
            }
            if (partition.counters().turns() != before) {
                return -1; // a turn is counted before what it sent is published
            }
            turns += before;
        }
        return turns;
    }
}
