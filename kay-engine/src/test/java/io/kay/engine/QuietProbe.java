package io.kay.engine;

import io.kay.internal.route.Mailbox;

/** Finds out whether a system has nothing left to do. One look proves nothing; two with the same result do. */
public final class QuietProbe {

    private QuietProbe() {}

    /**
     * The number of turns run so far, -1 if anything is under way. What external threads have sent may still lie in their
     * outboxes, so the inboxes alone do not tell.
     */
    public static long turns(Engine engine) {
        long turns = 0;
        for (Mailbox partition : engine.parts().registry.mailboxes()) {
            long before = partition.counters().turns();
            if (!partition.isIdle() || partition.counters().turns() != before) {
                return -1; // a turn is counted before what it sent is published
            }
            turns += before;
        }
        return turns;
    }
}
