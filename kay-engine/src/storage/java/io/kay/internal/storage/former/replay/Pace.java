package io.kay.internal.storage.former.replay;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.Snapshot;
import io.kay.internal.turn.run.Partition;
import io.kay.internal.turn.world.BlockingTasks;

/**
 * The waits of a replay. Some systems always have something to do, and some work never ends. So each kind of wait has a
 * timeout, which shrinks when it is reached. The thread that replays.
 */
public final class Pace {

    private static final Logger LOG = LoggerFactory.getLogger(Snapshot.class);
    private static final long FIRST_TIMEOUT_NANOS = 5_000_000_000L;
    /** The run spread its work over hours. A replay would begin all of it at once. */
    private static final int MOST_OFFLOADED = 1000;

    private final Waits waits;
    private final BlockingTasks offloaded;
    private long forHandlers = FIRST_TIMEOUT_NANOS;
    private long forEvents = FIRST_TIMEOUT_NANOS;
    private long forOffloaded = FIRST_TIMEOUT_NANOS;

    /** Lets the workers run. Each method returns false if the time elapses first, or if the system is stopped. */
    public interface Waits {

        /** Waits until handlers have nothing left to do. Offloaded work may still run. */
        boolean forHandlers(long nanos);

        /** Waits until a condition holds. */
        boolean until(long nanos, BooleanSupplier condition);
    }

    public Pace(Waits waits, BlockingTasks offloaded) {
        this.waits = waits;
        this.offloaded = offloaded;
    }

    /** Has the owner of a partition run a task, as part of the present stage. */
    static void inTurn(Partition partition, Runnable task) {
        partition.mailbox().execute(task, _ -> {
            // The system has stopped: the next start replays everything.
        });
    }

    /** Ends a stage. Returns whether handlers have nothing left to do. */
    public boolean rest() {
        awaitOffloaded(MOST_OFFLOADED);
        if (forHandlers > 0 && waits.forHandlers(forHandlers)) {
            return true;
        }
        if (forHandlers == FIRST_TIMEOUT_NANOS) {
            LOG.warn("Handlers still had something to do {} s after a part of the journal was sent to them. The"
                    + " replay continues; messages may be handled in another order than before",
                    TimeUnit.NANOSECONDS.toSeconds(forHandlers));
        }
        forHandlers /= 4;
        return false;
    }

    /** Waits until no more offloaded work runs than this. */
    public void awaitOffloaded(int most) {
        if (!waits.until(forOffloaded, () -> offloaded.running() <= most)) {
            forOffloaded /= 4;
        }
    }

    /** Waits for what a record needs, which took some nanoseconds in the run. */
    void await(long took, BooleanSupplier condition) {
        if (!waits.until(Math.max(0, took) + forEvents, condition)) {
            if (forEvents == FIRST_TIMEOUT_NANOS) {
                LOG.warn("Offloaded work or a handler takes {} s longer than before the restart. The replay continues;"
                        + " messages may be handled in another order than before",
                        TimeUnit.NANOSECONDS.toSeconds(forEvents));
            }
            forEvents /= 4;
        }
    }
}
