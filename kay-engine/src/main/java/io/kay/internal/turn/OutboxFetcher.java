package io.kay.internal.turn;

import io.kay.internal.door.Ingress;
import io.kay.internal.route.Mailbox;
import io.kay.internal.route.PendingOutboxes;

/**
 * Takes over the messages that wait for one partition in ingress outboxes. It takes many at a time: taking a few would
 * cost both sides more than the messages. The first is taken at once, then others have a moment to gather. After that,
 * outboxes that are still written to publish by themselves. The others are emptied a moment later. Owner only.
 */
public final class OutboxFetcher {

    private final Mailbox mailbox;
    private final PendingOutboxes pending;
    private final Ingress ingress;

    /** Whether messages were taken over, since when others gather, and which outboxes were asked to publish them. */
    private boolean underWay;
    private long since;
    private long asked;
    /** Whether messages come so fast that they gather: the last turn with messages handled several. */
    private boolean crowded;

    public OutboxFetcher(Mailbox mailbox, Ingress ingress) {
        this.mailbox = mailbox;
        this.pending = ingress.routing().registry().pending();
        this.ingress = ingress;
    }

    /**
     * A turn has handled messages.
     *
     * @param awaited its results for which threads wait. They send nothing meanwhile, so nothing would gather
     */
    public void handled(long messages, Completions awaited) {
        if (messages > 0) { // a turn that only lets messages gather says nothing about their pace
            crowded = messages > 1 && awaited.isEmpty();
        }
    }

    /** Whether there may be more messages, so that the partition must run again. */
    public boolean isUnderWay() {
        return underWay;
    }

    /** Does the work of one turn. Messages that gather are left alone for now. */
    public void fetch(Runner runner) {
        if (underWay && crowded && runner.gathers(since)) {
            return;
        }
        long waiting = pending.take(mailbox.lane());
        long silent = underWay ? asked & ~waiting : waiting;
        asked = underWay ? waiting : 0;
        underWay = waiting != 0 || silent != 0;
        since = runner.now();
        if (silent != 0) {
            asked |= ingress.publish(mailbox, silent, false);
        }
    }

    /**
     * Takes over all waiting messages.
     *
     * @param patient whether to wait for threads that are writing to an outbox now
     */
    public void fetch(boolean patient) {
        long waiting = pending.take(mailbox.lane()) | asked;
        if (waiting != 0) {
            asked = ingress.publish(mailbox, waiting, patient);
            underWay |= asked != 0;
        }
    }
}
