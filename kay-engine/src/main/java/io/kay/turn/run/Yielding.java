package io.kay.turn.run;

import java.util.concurrent.atomic.AtomicBoolean;

import io.kay.door.Congestion;
import io.kay.route.Mailbox;
import io.kay.route.Outbox;
import io.kay.turn.PartitionServices;

/**
 * Lets one partition leave its user messages unread while an inbox that it sends to overflows; see {@link Congestion}.
 * It still handles a message each second, so that no wait for it can last for ever. Owner only.
 */
final class Yielding {

    private static final long LONGEST_NANOS = 1_000_000_000;

    private final Mailbox mailbox;
    private final PartitionServices services;
    private final Congestion congestion;
    /** Whether the clock will schedule the partition. Set by the owner, cleared by the clock before it does. */
    private final AtomicBoolean wakeDue = new AtomicBoolean();
    private int lane = Congestion.NONE;
    private long since;

    Yielding(Mailbox mailbox, PartitionServices services) {
        this.mailbox = mailbox;
        this.services = services;
        this.congestion = services.sender().congestion();
    }

    boolean isActive() {
        return lane != Congestion.NONE;
    }

    /** Looks at what a turn has sent. */
    void sent(Outbox outbox, long now) {
        int overflowing = congestion.check(outbox, mailbox.lane());
        if (overflowing != Congestion.NONE) {
            since = now;
            yieldTo(overflowing);
        }
    }

    private void yieldTo(int next) {
        lane = next;
        congestion.yields(mailbox.lane(), next);
    }

    /** How many of the usual user messages a turn may handle while this is active. */
    int allowed(int usual, long now) {
        if (!congestion.isWorthWaitingFor(lane, mailbox.lane())) {
            yieldTo(Congestion.NONE);
            return usual;
        }
        if (now - since < LONGEST_NANOS) {
            return 0;
        }
        since = now;
        return 1;
    }

    /** Has the partition look again soon. After it was released, so any thread. */
    void wakeLater() {
        if (wakeDue.compareAndSet(false, true)) {
            services.execution().retry(services.timers(), () -> {
                wakeDue.set(false);
                mailbox.schedule(services.time().nanoTime());
            });
        }
    }
}
