package io.kay.turn;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.kay.Panic;
import io.kay.panic.PanicCase;
import io.kay.panic.Panics;
import io.kay.store.InstanceStore;

/**
 * Retries the panics of one partition whose calls are undone: those that keep later messages from overtaking a failed one.
 * Nothing of it is stored, as each start retries them once. Owner only.
 */
public final class HeldInstances {

    private static final List<Duration> BACKOFF =
            List.of(Duration.ofSeconds(1), Duration.ofSeconds(10), Duration.ofMinutes(1));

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
     * undone, so a retry would repeat its sends.
     */
    void begin() {
        for (PanicCase open : panics.open()) {
            if (open.mailbox() == turn.mailbox() && open.evidence().state() == null
                    && open.evidence().encoded() != null
                    && turn.store().find(open.panic().id().bits()) != InstanceStore.NONE) {
                retries.put(open.panic().id().bits(), BACKOFF.size());
                retry(Duration.ZERO, open.panic());
            }
        }
    }

    /** An instance is held, for the first time or again. */
    void held(Panic panic) {
        int retry = retries.merge(panic.id().bits(), 1, Integer::sum);
        if (retry <= BACKOFF.size()) {
            retry(BACKOFF.get(retry - 1), panic);
        }
    }

    private void retry(Duration delay, Panic panic) {
        if (resumer != null) {
            resumer.retryAfter(delay, panic.number());
        }
    }

    /** A retried message is read first. So an instance that is not paused after a turn has handled it. */
    void endTurn() {
        if (!retries.isEmpty() && !turn.isPaused()) {
            retries.keySet().removeIf(id -> turn.paused().reason(id) == null);
        }
    }
}
