package io.kay.internal.link.stream;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.kay.internal.link.Channel;
import io.kay.internal.link.MalformedFrameException;
import io.kay.internal.link.PeerMessages;
import io.kay.internal.link.StreamId;
import io.kay.internal.link.stream.Frame.Confirm;
import io.kay.internal.link.stream.Frame.Messages;
import io.kay.internal.link.stream.Frame.OfStream;
import io.kay.internal.link.stream.Frame.Open;
import io.kay.internal.link.stream.Frame.Reopen;

/**
 * What this machine and another one say to each other over one connection, without input and output: frames to be sent
 * come out, received frames go in. With this machine as its own peer, it connects the domains that run here.
 *
 * <p>One thread sends and one receives; all other methods are for any thread.
 */
public final class Exchange {

    /** How many streams may wait to be opened. A peer that opens more is broken. */
    private static final int MOST_WAITING = 1 << 16;

    private final String peer;
    private final Domains domains;
    private final PeerMessages theirs;
    private final Runnable wake;
    private final Openings openings = new Openings();

    private final Queue<Supplier<Frame>> replies = new ConcurrentLinkedQueue<>();
    private final ReadyQueue<Incoming> unconfirmed = new ReadyQueue<>();
    private final ReadyQueue<Incoming> withheld = new ReadyQueue<>();
    private final ReadyQueue<Outgoing> essential = new ReadyQueue<>();
    private final ReadyQueue<Outgoing> user = new ReadyQueue<>();
    /** By stream, the last opening that was to be made anew. Only the thread that receives. */
    private final Map<StreamId, Integer> refused = new HashMap<>();
    /** Requests that wait until this machine knows the owners of both domains. Under its own lock. */
    private final Map<StreamId, Open> waiting = new HashMap<>();

    /**
     * @param peer name of the other machine
     * @param theirs the message classes of the other machine
     * @param wake runs when there is something to send; returns at once
     */
    public Exchange(String peer, Domains domains, PeerMessages theirs, Runnable wake) {
        this.peer = peer;
        this.domains = domains;
        this.theirs = theirs;
        this.wake = wake;
    }

    /** Looks again at all domains. Call at the start, and when the topology or the domains of this machine changed. */
    public void refresh() {
        synchronized (waiting) {
            new ArrayList<>(waiting.values()).forEach(this::open);
        }
        for (DomainStreams streams : domains.all()) {
            domains.topology().domains().forEach((to, location) -> {
                if (location.machine().equals(peer) && to != streams.domain()) {
                    depart(streams, to);
                }
            });
        }
    }

    /** Messages may wait in a domain of this machine for one of the other. */
    public void depart(DomainStreams from, int to) {
        for (Channel channel : Channel.values()) {
            Outgoing stream = from.outgoingIfUsed(new StreamId(from.domain(), to, channel));
            if (stream != null) {
                ready(stream);
            }
        }
    }

    private void ready(Outgoing stream) {
        if (queueOf(stream).add(stream)) {
            wake.run();
        }
    }

    private ReadyQueue<Outgoing> queueOf(Outgoing stream) {
        return stream.id().channel() == Channel.ESSENTIAL ? essential : user;
    }

    // The thread that sends

    /** The next frame to send, other than those of {@link #nextConfirm}; null if there is none. */
    @Nullable
    public Outbound next() {
        Supplier<Frame> reply = replies.poll();
        if (reply != null) {
            return Outbound.of(reply.get());
        }
        Outbound first = next(essential);
        return first == null ? next(user) : first;
    }

    /** The next confirmation of received messages; null if there is none. It may be sent a little later. */
    @Nullable
    public Frame nextConfirm() {
        Incoming received = unconfirmed.poll();
        return received == null ? null : confirm(received);
    }

    private Confirm confirm(Incoming stream) {
        Confirm confirm = stream.confirm(openings);
        if (stream.withholds()) {
            withheld.add(stream);
        }
        return confirm;
    }

    /** The streams take turns. */
    private @Nullable Outbound next(ReadyQueue<Outgoing> streams) {
        for (Outgoing stream = streams.poll(); stream != null; stream = streams.poll()) {
            Route route = new Route(openings, domains.location(stream.id().from()), domains.location(stream.id().to()));
            boolean ours = route.source().machine().equals(domains.machine()) && route.target().machine().equals(peer);
            Outbound next = ours ? stream.next(route, domains) : null;
            if (next != null) {
                streams.add(stream);
                return next;
            }
        }
        return null;
    }

    /** Whether a sender waits for room in a domain of this machine. Then call {@link #lookForRoom} now and then. */
    public boolean withholds() {
        return !withheld.isEmpty();
    }

    /** Lets senders continue if their domains have room again. */
    public void lookForRoom() {
        List<Incoming> full = new ArrayList<>();
        for (Incoming stream = withheld.poll(); stream != null; stream = withheld.poll()) {
            if (stream.hasRoom()) {
                reply(stream);
            } else {
                full.add(stream);
            }
        }
        full.forEach(withheld::add);
    }

    // The thread that receives

    /**
     * Takes a frame of the other machine. Messages are confirmed with the next frames that are sent; they do not wake the
     * thread that sends. See {@link #hasUnconfirmed}.
     *
     * @throws MalformedFrameException if it is not what the protocol allows; the connection must then be closed
     */
    public void receive(OfStream frame) {
        switch (frame) {
            case Open open -> {
                synchronized (waiting) {
                    open(open);
                }
            }
            case Messages messages -> accept(messages);
            case Confirm confirm -> {
                Outgoing stream = outgoing(confirm.stream());
                if (stream != null && stream.confirm(openings, confirm)) {
                    ready(stream);
                }
            }
            case Reopen reopen -> {
                Outgoing stream = outgoing(reopen.stream());
                if (stream != null && stream.reopen(openings, reopen.opening())) {
                    ready(stream);
                }
            }
        }
    }

    /** Opens a stream, or lets it wait for a newer topology or for its domain. Under the lock of {@link #waiting}. */
    private void open(Open open) {
        StreamId id = open.stream();
        waiting.remove(id);
        Location source = domains.location(id.from());
        Location target = domains.location(id.to());
        if (open.sourceEpoch() < source.epoch() || open.targetEpoch() < target.epoch()) {
            return; // of a former owner, or to one: the present owner opens it, or the sender when it knows better
        }
        DomainStreams streams = domains.streams(id.to());
        if (streams == null || open.sourceEpoch() > source.epoch() || open.targetEpoch() > target.epoch()) {
            waiting.put(id, open);
            if (waiting.size() > MOST_WAITING) {
                throw new MalformedFrameException(peer + " opens more than " + MOST_WAITING + " unknown streams");
            }
        } else if (source.machine().equals(peer)) {
            Incoming stream = streams.incoming(id);
            stream.open(openings, open);
            reply(stream);
        }
    }

    private void reply(Incoming stream) {
        replies.add(() -> confirm(stream));
        wake.run();
    }

    private void accept(Messages frame) {
        StreamId id = frame.stream();
        Location source = domains.location(id.from());
        if (frame.epoch() != source.epoch() || !source.machine().equals(peer)) {
            return; // of a former owner
        }
        DomainStreams streams = domains.streams(id.to());
        if (streams != null && streams.incoming(id).accept(openings, frame, theirs)) {
            confirmWhenKept(streams.incoming(id));
        } else if (!Objects.equals(refused.put(id, frame.opening()), frame.opening())) {
            // Once is enough. When a domain moves, thousands of frames are still on their way to it.
            replies.add(() -> new Reopen(id, frame.opening()));
            wake.run();
        }
    }

    private void confirmWhenKept(Incoming stream) {
        boolean kept = stream.isKept(() -> {
            unconfirmed.add(stream);
            wake.run();
        });
        if (kept) {
            unconfirmed.add(stream);
        }
    }

    /** The sending end of a stream from a domain of this machine to one of the peer; null if it is none. */
    private @Nullable Outgoing outgoing(StreamId id) {
        DomainStreams streams = domains.streams(id.from());
        return streams == null || !domains.location(id.to()).machine().equals(peer) ? null : streams.outgoing(id);
    }

    /** Whether received messages are to be confirmed. */
    public boolean hasUnconfirmed() {
        return !unconfirmed.isEmpty();
    }
}
