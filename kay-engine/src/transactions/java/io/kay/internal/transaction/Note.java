package io.kay.internal.transaction;

import java.util.BitSet;
import java.util.Set;

/**
 * What partitions tell each other about an attempt. Within a domain, notes arrive once and in order. Between domains
 * they may be lost or overtaken, but never arrive twice. None is stored.
 */
public sealed interface Note {

    /** Instead of the number of a call: the root. */
    int ROOT = 0;

    Attempt attempt();

    /**
     * Begins the last call that its progress counts.
     *
     * @param caller the number of the call whose handler waits for this one, or {@link #ROOT}
     */
    record Call(Attempt attempt, long from, int caller, AttemptProgress progress, Invocation invocation,
            CallSource source)
            implements Note {

        Call with(AttemptProgress later, Invocation directed) {
            return new Call(attempt, from, caller, later, directed, source);
        }

        /** The same call, which also follows what was sent before a sequence number. */
        Call including(long sentBefore) {
            return sentBefore <= source.precedence().sentBefore() ? this
                    : new Call(attempt, from, caller, progress, invocation, source.including(sentBefore));
        }

        Return end(Outcome outcome, AttemptProgress later) {
            return new Return(attempt, caller, later, outcome);
        }
    }

    record Return(Attempt attempt, int caller, AttemptProgress progress, Outcome outcome) implements Note {}

    /** Asks a participant for its vote. */
    record Prepare(Attempt attempt, BitSet undone) implements Note {}

    /**
     * Leaves after a commit has all that its sender has shown or prepared.
     *
     * @param views the read views that were fixed in the sender's domain
     */
    record Vote(Attempt attempt, long from, Verdict verdict, Set<Long> views) implements Note {}

    /** Their order is part of the protocol. */
    enum Verdict {
        PREPARED, ONLY_READ, LOST_LOCKS
    }

    /** The decision. A prepared participant knows the undone calls already. */
    record Commit(Attempt attempt, BitSet undone, MissedBy missed) implements Note {}

    /** A commit of the sender has the decision, so the coordinator may forget it. */
    record Done(Attempt attempt, long from) implements Note {}

    /** The coordinator will never commit the attempt. */
    record Abort(Attempt attempt) implements Note {}

    /** As {@link Abort}, from somebody who cannot be sure of it. So a prepared participant ignores it. */
    record Release(Attempt attempt) implements Note {}

    /** Asks the coordinator for a {@link Release} if the attempt has ended. */
    record Inquiry(Attempt attempt, long from) implements Note {}

    /** As {@link Inquiry}, and asks the coordinator to begin again unless it is collecting votes. */
    record Restart(Attempt attempt, long from, Setback setback) implements Note {}
}
