package io.kay.internal.link.endpoint;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import io.kay.internal.door.Ingress;
import io.kay.internal.door.Stamper;
import io.kay.internal.inbox.BlockPool;
import io.kay.internal.link.Arrival;
import io.kay.internal.link.PeerMessages;
import io.kay.internal.link.StreamId;
import io.kay.internal.message.Envelope;
import io.kay.internal.route.KeySuffix;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;
import io.kay.internal.route.Stamp;
import io.kay.message.Block;

/**
 * Lets a journaled message by key take effect once, although each replay forwards it again.
 *
 * <p>A journal has such a message with a {@link Stamp}. The next domain stores the stamp together with the message, and
 * drops later ones with that stamp. Any thread.
 */
public final class Forwarding {

    private final Registry registry;
    private final BlockPool blocks;
    private final Stamper stamper;
    private final SuccessorLog successors;
    private final Map<StreamId, SeenStamps> seen = new ConcurrentHashMap<>();
    /** Set before the system is restored. */
    private Supplier<SeenStamps> newSeen = SeenStamps::new;

    Forwarding(Ingress ingress) {
        this.registry = ingress.routing().registry();
        this.blocks = ingress.routing().blocks();
        this.stamper = ingress.keys().stamper();
        this.successors = new SuccessorLog(ingress.routing().registry(), ingress);
    }

    /** Gives the stamps of this domain. */
    public Stamper stamper() {
        return stamper;
    }

    /** Keeps the domains to which this one forwards. */
    public SuccessorLog successors() {
        return successors;
    }

    /** Has each stream list its new stamps until they are {@linkplain SeenStamps#takeAdded taken}. */
    public void listNewStamps() {
        newSeen = SeenStamps::listingNew;
    }

    /** The stamps that a stream has delivered. */
    public SeenStamps seen(StreamId stream) {
        return seen.computeIfAbsent(stream, _ -> newSeen.get());
    }

    /** The stamps that all streams have delivered. */
    public Map<StreamId, SeenStamps> seen() {
        return Collections.unmodifiableMap(seen);
    }

    /** Another domain has ended for good. */
    void forget(int domain) {
        seen.keySet().removeIf(stream -> stream.from() == domain);
    }

    /** Whether any of some adopted messages has a stamp. */
    boolean concerns(Block messages) {
        for (int at = 0; at < messages.end(); at += Envelope.length(messages, at)) {
            int end = at + Envelope.length(messages, at);
            if (takesStamp(messages, at) && KeySuffix.stamp(messages.bytes(), end) != null) {
                return true;
            }
        }
        return false;
    }

    private boolean takesStamp(Block messages, int at) {
        RegisteredType<?> type = registry.typeOf(Envelope.recipient(messages, at));
        return type != null && type.keyFormat() != null && Envelope.tag(messages, at) != PeerMessages.UNKNOWN
                && KeyArrivals.isByKey(messages, at, Envelope.kind(messages, at))
                && Envelope.kind(messages, at) != Envelope.FIND; // it has no effect, and no replay repeats it
    }

    /** Copies adopted messages without the duplicates, and without their stamps. The caller releases the block. */
    ArrivalRecord withoutStamps(Arrival arrival) {
        Block from = arrival.messages();
        SeenStamps delivered = seen(arrival.stream());
        Block to = from.end() > BlockPool.MAX_MESSAGE_BYTES ? blocks.onHeap(from.end())
                : blocks.acquireFitting(from.end());
        List<Stamp> stamps = new ArrayList<>();
        int end = 0;
        for (int at = 0; at < from.end(); at += Envelope.length(from, at)) {
            int length = Envelope.length(from, at);
            Stamp theirs = takesStamp(from, at) ? KeySuffix.stamp(from.bytes(), at + length) : null;
            if (delivered.contains(theirs)) {
                continue;
            }
            if (theirs != null) {
                stamps.add(theirs);
            }
            to.copyFrom(from, at, end, length);
            end = takesStamp(from, at) ? removeStamp(to, end) : end + length;
        }
        to.load(from.messages(), end);
        return new ArrivalRecord(new Arrival(arrival.stream(), arrival.run(), arrival.number(), to), stamps);
    }

    /** Takes the stamp from the last message of a block, and returns where that ends. */
    private static int removeStamp(Block block, int offset) {
        int end = KeySuffix.restamp(block.bytes(), offset + Envelope.length(block, offset), null);
        Envelope.length(block, offset, end - offset);
        return end;
    }
}
