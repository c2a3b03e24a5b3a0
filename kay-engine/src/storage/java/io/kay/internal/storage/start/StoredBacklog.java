package io.kay.internal.storage.start;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.kay.internal.route.Mailbox;
import io.kay.internal.worker.Workers;

/** Finds out when a start has handled what it found stored, also under a load that never leaves it idle. One thread. */
public final class StoredBacklog {

    /** A second of looks, in which overdue timers fire and other domains send again what they have kept. */
    private static final int FIRST_LOOKS = 10;

    private final List<Mailbox> mailboxes;
    private final Workers workers;
    /** For each partition, the count of handled messages at which it is done. */
    private final long[] goals;
    private long looks;
    private long @Nullable [] lastTurns;

    public StoredBacklog(List<Mailbox> mailboxes, Workers workers) {
        this.mailboxes = mailboxes;
        this.workers = workers;
        this.goals = new long[mailboxes.size()];
    }

    /** To be asked at each {@link Watchdog#INTERVAL_NANOS} once the system runs. */
    public boolean isHandled() {
        if (++looks < FIRST_LOOKS) {
            return false;
        }
        if (lastTurns != null) {
            return workers.haveEnded(lastTurns);
        }
        boolean reached = true;
        for (int i = 0; i < goals.length; i++) {
            Mailbox mailbox = mailboxes.get(i);
            if (looks == FIRST_LOOKS) {
                goals[i] = mailbox.counters().handled() + mailbox.messages();
            }
            if (mailbox.isIdle()) {
                goals[i] = 0;
            }
            reached &= mailbox.counters().handled() >= goals[i];
        }
        if (reached) {
            lastTurns = workers.turnsUnderWay(); // a broadcast counts once for each instance, so it reaches a goal early
        }
        return false;
    }
}
