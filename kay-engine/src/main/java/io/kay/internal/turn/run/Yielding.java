package io.kay.internal.turn.run;

import java.util.concurrent.atomic.AtomicBoolean;

import io.kay.internal.door.Congestion;
import io.kay.internal.route.Mailbox;
import io.kay.internal.route.Outbox;
import io.kay.internal.turn.PartitionServices;

/**
 * Lets one partition leave its user messages unread, and suspend its broadcasts, while an inbox that it sends to
 * overflows; see {@link Congestion}. It still takes a step each second, so that no wait for it lasts for ever. Owner only.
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

    /** Looks at what the turn has sent so far. */
    void sent(Outbox outbox) {
        int overflowing = congestion.check(outbox, mailbox.lane());
        if (overflowing != Congestion.NONE && !isActive()) {
            since = services.time().nanoTime();
            yieldTo(overflowing);
        }
    }

    private void yieldTo(int next) {
        lane = next;
        congestion.yields(mailbox.lane(), next);
    }

    /** Begins a turn while this is active, and ends it if it is time. Returns how many messages the turn may handle. */
    int review(int usual) {
        boolean worthIt = congestion.isWorthWaitingFor(lane, mailbox.lane());
        if (!worthIt || services.time().nanoTime() - since >= LONGEST_NANOS) {
            yieldTo(Congestion.NONE);
        }
        return worthIt ? 1 : usual;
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
