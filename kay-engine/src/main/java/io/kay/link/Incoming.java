package io.kay.link;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

import io.kay.link.Frame.Confirm;
import io.kay.link.Frame.Messages;
import io.kay.link.Frame.Open;

/**
 * The receiving end of a stream. It delivers each message once and in order, and tells the sender how far it may send.
 * Any thread.
 */
final class Incoming {

    /** How many incarnations of the sender are remembered. What comes from an older one counts as received. */
    private static final int REMEMBERED = 8;

    /**
     * What came from one incarnation of the sender.
     *
     * @param received number of messages received or missing
     * @param kept how many of them can be confirmed
     */
    private record Progress(long received, long kept, long missing) {

        private static final Progress NONE = new Progress(0, 0, 0);

        private Progress upTo(long next, long lost) {
            return new Progress(next, kept, missing + lost);
        }

        private Progress keptUpTo(long next) {
            return new Progress(received, Math.max(kept, next), missing);
        }
    }

    private final StreamId id;
    private final DomainEndpoint endpoint;
    private final StreamGate gate;
    private final long window;
    /** By incarnation of the sender. */
    private final TreeMap<Integer, Progress> progress = new TreeMap<>();

    private @Nullable Openings connection;
    private int opening;
    /** Of the frame received last. */
    private int incarnation;
    /** The highest of which messages can be confirmed. All before it were received. */
    private int confirmable;
    private long position;
    private long allowed;
    /** Whether the last confirmation said nothing, as the streams were held. */
    private boolean silent;

    /**
     * @param window bytes of user messages that may be on their way
     */
    Incoming(StreamId id, DomainEndpoint endpoint, StreamGate gate, long window) {
        this.id = id;
        this.endpoint = endpoint;
        this.gate = gate;
        this.window = window;
    }

    StreamId id() {
        return id;
    }

    /** Resumes from an image. Before all other calls, and once for each incarnation. */
    synchronized void restore(StreamsImage.Receiving image) {
        progress.put(image.incarnation(), new Progress(image.received(), image.received(), image.missing()));
    }

    /** Resumes from a journal, with each of its arrivals in their order. After the image, before all other calls. */
    synchronized void resume(Arrival arrival) {
        skip(arrival.incarnation(), arrival.number());
        receive(arrival);
        keep(arrival.incarnation(), arrival.next());
    }

    /** Opens the stream. From now on only this connection is heard. */
    synchronized void open(Openings by, Open open) {
        if (connection != by || opening != open.opening()) {
            connection = by;
            opening = open.opening();
            incarnation = open.incarnation();
            position = 0;
            allowed = 0;
            skip(incarnation, open.number());
            keep(incarnation, open.number());
            confirmable = Math.max(confirmable, incarnation);
        }
    }

    /** What the sender no longer has and this domain does not have either is missing. */
    private void skip(int from, long number) {
        Progress before = before(from);
        if (!isForgotten(from) && number > before.received) {
            note(from, before.upTo(number, number - before.received));
        }
    }

    private Progress before(int from) {
        return progress.getOrDefault(from, Progress.NONE);
    }

    private void keep(int from, long next) {
        progress.computeIfPresent(from, (_, before) -> before.keptUpTo(next));
    }

    private boolean isForgotten(int of) {
        return progress.size() == REMEMBERED && of < progress.firstKey();
    }

    private void note(int from, Progress now) {
        progress.put(from, now);
        if (progress.size() > REMEMBERED) {
            long missing = progress.pollFirstEntry().getValue().missing;
            progress.computeIfPresent(progress.firstKey(), (_, oldest) -> oldest.upTo(oldest.received, missing));
        }
    }

    /**
     * Delivers the messages of a frame, unless they were delivered already.
     *
     * @return false if the stream is not open, or if the domain cannot take them now: the sender must open it again
     * @throws MalformedFrameException if messages before it are missing, or if the domain refuses it
     */
    boolean accept(Openings by, Messages frame, PeerMessages theirs) {
        if (!gate.enter()) {
            return false;
        }
        try {
            return acceptInside(by, frame, theirs);
        } finally {
            gate.leave();
        }
    }

    private synchronized boolean acceptInside(Openings by, Messages frame, PeerMessages theirs) {
        if (connection != by || opening != frame.opening()) {
            return false;
        }
        if (frame.position() < 0 || frame.position() >= allowed) {
            throw new MalformedFrameException("A frame of " + id + " exceeds the window");
        }
        incarnation = frame.incarnation();
        if (!isReceived(frame) && !deliver(frame, theirs)) {
            connection = null;
            return false;
        }
        position = Math.max(position, frame.position() + frame.block().end());
        return true;
    }

    private boolean isReceived(Messages frame) {
        return isForgotten(frame.incarnation())
                || frame.number() + frame.block().messages() <= before(frame.incarnation()).received;
    }

    private boolean deliver(Messages frame, PeerMessages theirs) {
        long next = before(frame.incarnation()).received;
        if (frame.number() != next) {
            throw new MalformedFrameException("A frame of " + id + " begins with message " + frame.number()
                    + ", but the next one is " + next);
        }
        Arrival arrival = new Arrival(id, frame.incarnation(), frame.number(), frame.block());
        boolean delivered = endpoint.deliver(arrival, theirs);
        if (delivered) {
            receive(arrival);
        }
        return delivered;
    }

    private void receive(Arrival arrival) {
        note(arrival.incarnation(), before(arrival.incarnation()).upTo(arrival.next(), 0));
    }

    /**
     * Whether all that was received can be confirmed.
     *
     * @param then if not, runs when it can, on another thread
     */
    boolean isKept(Runnable then) {
        int from;
        long next;
        synchronized (this) {
            from = incarnation;
            next = before(from).received;
        }
        boolean now = endpoint.isKept(() -> {
            keepAll(from, next);
            then.run();
        });
        if (now) {
            keepAll(from, next);
        }
        return now;
    }

    private synchronized void keepAll(int from, long next) {
        keep(from, next);
        confirmable = Math.max(confirmable, from);
    }

    /** Says how far the stream was received. While the domain has no room, it allows no more than before. */
    synchronized Confirm confirm() {
        silent = gate.isHeld();
        if (silent) {
            return new Confirm(id, opening, 0, 0, allowed);
        }
        if (hasRoom()) {
            allowed = id.channel() == Channel.ESSENTIAL ? Long.MAX_VALUE : position + window;
        }
        return new Confirm(id, opening, confirmable, before(confirmable).kept, allowed);
    }

    /** Whether the domain can take more of this channel, and may say so. */
    boolean hasRoom() {
        return !gate.isHeld() && endpoint.hasRoom(id.channel());
    }

    /** Whether the sender has to wait for room, or for a confirmation. */
    synchronized boolean withholds() {
        return silent || allowed <= position;
    }

    /** The state of the stream. While its domain stands still. */
    synchronized List<StreamsImage.Receiving> image() {
        List<StreamsImage.Receiving> image = new ArrayList<>();
        for (Map.Entry<Integer, Progress> entry : progress.entrySet()) {
            image.add(new StreamsImage.Receiving(id, entry.getKey(), entry.getValue().received,
                    entry.getValue().missing));
        }
        return image;
    }

    /** Number of messages that were lost before they arrived. */
    synchronized long missing() {
        return progress.values().stream().mapToLong(Progress::missing).sum();
    }
}
