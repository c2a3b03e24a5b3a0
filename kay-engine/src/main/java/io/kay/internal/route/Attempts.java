package io.kay.internal.route;

import io.kay.internal.message.Envelope;
import io.kay.message.Block;

/** Sends messages that were parked before. Their envelopes say how often, so that the backoff grows. */
public final class Attempts {

    private Attempts() {}

    /**
     * Sends an encoded message to one recipient.
     *
     * @param kind {@link Envelope#MESSAGE} or {@link Envelope#SPAWN}
     * @param guarded see {@link Envelope#markGuarded}
     */
    public static void send(Outbox outbox, Registry registry, byte kind, long to, EncodedMessage message,
            int attempts, boolean guarded) {
        int lane = registry.lane(to, message.type());
        int end = outbox.write(lane, kind, to, Outbox.UNUSED, Outbox.UNUSED, message);
        Block block = outbox.block(lane);
        Envelope.attempts(block, block.end(), attempts);
        if (guarded) {
            Envelope.markGuarded(block, block.end());
        }
        outbox.append(lane, end, kind == Envelope.SPAWN);
    }
}
