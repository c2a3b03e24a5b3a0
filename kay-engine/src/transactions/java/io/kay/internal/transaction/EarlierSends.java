package io.kay.internal.transaction;

import java.util.HashMap;
import java.util.Map;

import io.kay.Id;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.route.Mailbox;
import io.kay.internal.route.Outbox;
import io.kay.internal.route.RecentSends;
import io.kay.internal.route.Registry;
import io.kay.internal.turn.PartitionServices;
import io.kay.internal.turn.TurnState;

/**
 * Sends the calls of one partition so that they follow what its handlers have sent before. Within the domain, the call only
 * has to tell its recipient until when that was. A message to another domain waits for a commit, which a call does not. So
 * there the call waits until the message has arrived. Owner only.
 */
final class EarlierSends {

    private final TurnState turn;
    private final Router router;
    private final Confirmations confirmations;
    private final Registry registry;
    private final TimeSource time;
    private final Mailbox own;
    private final Map<Integer, Arrival> byDomain = new HashMap<>(0);

    /** Brings notes to their partitions. */
    interface Router {

        void send(long to, Note note);

        boolean isHere(long to);
    }

    /** Runs an action when another domain has all that was sent to it so far. */
    interface Confirmations {

        void whenConfirmed(int domain, Runnable action);
    }

    /** All that was sent to a domain before one sequence number was there before another. */
    private record Arrival(long sentBefore, long arrivedBefore) {}

    EarlierSends(TurnState turn, PartitionServices services, Router router, Confirmations confirmations) {
        this.turn = turn;
        this.router = router;
        this.confirmations = confirmations;
        this.registry = services.routing().registry();
        this.time = services.time();
        this.own = turn.mailbox();
    }

    /** For a partition that will call. Otherwise its first calls would wait for whole inboxes. */
    void record() {
        own.sends().record(registry.mailboxes().size(), time.sequence());
    }

    void send(long to, Note.Call call) {
        RecentSends sends = own.sends();
        if (!sends.areRecorded()) {
            record();
            turn.runner().recordSends(own);
        }
        Mailbox near = registry.mailboxOf(to);
        int lane = near != null ? near.lane() : router.isHere(to) ? registry.lanes() : registry.userLaneAway(to);
        if (lane == registry.lanes()) {
            router.send(to, call); // which refuses it
            return;
        }
        Outbox outbox = turn.runner().outbox();
        if (outbox.messages(lane) > 0 || outbox.messages(near != null ? registry.essentialLane(near) : lane + 1) > 0) {
            turn.runner().publishSent();
        }
        if (near != null) {
            router.send(to, call.including(sends.lastTo(near.lane())));
        } else {
            sendAway(to, call, sends.lastTo(Id.domain(to), Id.type(to)));
        }
    }

    private void sendAway(long to, Note.Call call, long lastSend) {
        int domain = Id.domain(to);
        Arrival known = byDomain.get(domain);
        if (known != null && lastSend < known.sentBefore) {
            router.send(to, call.including(known.arrivedBefore));
            return;
        }
        long sentBefore = time.sequence();
        confirmations.whenConfirmed(domain, () -> own.execute(() -> {
            long now = time.sequence();
            byDomain.put(domain, new Arrival(sentBefore, now));
            router.send(to, call.including(now));
        }, _ -> {}, true));
    }
}
