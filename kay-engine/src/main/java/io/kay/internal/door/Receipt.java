package io.kay.internal.door;

import java.util.LinkedHashSet;
import java.util.Set;

import io.kay.internal.link.Channel;

/**
 * What must happen before a sender is acknowledged.
 *
 * @param commit the commit that contains its last input, or {@link OutputGate#NO_COMMIT}
 * @param peers those that must confirm what was sent to them
 */
public record Receipt(long commit, Set<Peer> peers) {

    /** Acknowledges at once. */
    public static final Receipt NONE = new Receipt(OutputGate.NO_COMMIT, Set.of());

    /** The receiving end of a stream to another domain. */
    public record Peer(int domain, Channel channel) {}

    boolean isEmpty() {
        return commit == OutputGate.NO_COMMIT && peers.isEmpty();
    }

    /** One receipt for this one and a later one of the same thread. */
    Receipt and(Receipt later) {
        Set<Peer> all = peers;
        if (!all.containsAll(later.peers)) {
            all = new LinkedHashSet<>(peers);
            all.addAll(later.peers);
        }
        return new Receipt(Math.max(commit, later.commit), all);
    }
}
