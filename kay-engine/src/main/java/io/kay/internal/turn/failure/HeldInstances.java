package io.kay.internal.turn.failure;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.kay.Panic;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.memory.NoRoom;
import io.kay.internal.panic.PanicCase;
import io.kay.internal.panic.Panics;
import io.kay.internal.turn.Ending;
import io.kay.internal.turn.TurnState;

/**
 * Retries the panics of one partition whose calls are undone: those that keep later messages from overtaking a failed one.
 * Nothing of it is stored, as each start retries them once. Owner only.
 */
public final class HeldInstances {

    private final TurnState turn;
    private final Panics panics;
    /** By instance, until it has handled its message: the retries so far. */
    private final Map<Long, Integer> retries = new HashMap<>();
    private @Nullable Resumer resumer;

    /** Resolves panics by a retry. Any thread. */
    public interface Resumer {

        /** Does nothing if the panic is resolved by then. */
        void retryAfter(Duration delay, long panic);
    }

    HeldInstances(TurnState turn, Panics panics) {
        this.turn = turn;
        this.panics = panics;
    }

    /** Sets who retries. Before the first turn. */
    public void retryBy(Resumer ofSystem) {
        resumer = ofSystem;
    }

    /**
     * Retries what an earlier process has held. A panic that has a state to go back to is not among that: its call was not
     * undone, so a retry would repeat its sends. Nor is an exit, which might end the process again.
     */
    public void begin() {
        for (PanicCase open : panics.open()) {
            if (open.mailbox() == turn.mailbox() && open.evidence().state() == null
                    && open.evidence().encoded() != null && !ExitDetector.isCause(open.panic().cause())
                    && (turn.store().find(open.panic().id().bits()) != InstanceStore.NONE
                            || (open.isBirth() && turn.store().unborn(open.panic().id().bits())))) {
                retries.put(open.panic().id().bits(), Ending.RETRIES);
                retry(Duration.ZERO, open.panic());
            }
        }
    }

    /** Plans the next retry of a panic, if it has one left. A failure for lack of memory uses none. */
    void retryLater(Panic panic) {
        boolean noRoom = NoRoom.is(panic.cause());
        int failures = noRoom ? 0 : retries.merge(panic.id().bits(), 1, Integer::sum);
        Ending.pause(failures, noRoom).ifPresent(pause -> retry(pause, panic));
    }

    private void retry(Duration delay, Panic panic) {
        if (resumer != null) {
            resumer.retryAfter(delay, panic.number());
        }
    }

    /** A retried message is read first. So an instance that is neither paused nor locked after a turn has handled it. */
    void endTurn() {
        if (!retries.isEmpty() && !turn.isPaused()) {
            retries.keySet().removeIf(id -> turn.paused().reason(id) == null && !turn.hasLock(id));
        }
    }
}
