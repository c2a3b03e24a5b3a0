package io.kay.internal.storage.mode;

import java.util.Objects;
import java.util.Optional;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.kay.internal.door.Entry;
import io.kay.internal.door.Receipt;
import io.kay.internal.link.stream.DomainStreams;
import io.kay.internal.route.Registry;
import io.kay.internal.route.Scheduler;

/** The other domains, as far as a sender waits for their confirmations. Any thread. */
public final class Peers {

    private final Registry registry;
    private final Scheduler workers;
    /** Set before the system is built, hence before any message from outside. No receipt has a peer without it. */
    private @Nullable DomainStreams streams;

    public Peers(Registry registry, Scheduler workers) {
        this.registry = registry;
        this.workers = workers;
    }

    /** The system belongs to a cluster. */
    public void connect(DomainStreams toOthers) {
        streams = toOthers;
    }

    /** Whether there can be any. */
    boolean arePossible() {
        return !registry.isAlone();
    }

    /** Those that the sender of an entry waits for. A worker waits for none, as it holds up its partitions. */
    Set<Receipt.Peer> of(Entry entry) {
        return streams == null || workers.isCurrent() ? Set.of() : entry.peers();
    }

    /** Why one confirms nothing, if it waits for a machine with room. */
    Optional<String> whyWaiting(Receipt.Peer peer) {
        return registry.fronts().whyWaiting(peer.domain());
    }

    /** Waits until one has confirmed all that was sent to it so far. Returns false if it has not within the time. */
    boolean await(Receipt.Peer peer, long nanos) {
        return Objects.requireNonNull(streams).awaitConfirmed(peer.domain(), peer.channel(), nanos);
    }
}
