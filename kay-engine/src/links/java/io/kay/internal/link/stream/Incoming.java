package io.kay.internal.link.stream;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.internal.guard.Invariants;
import io.kay.internal.link.Arrival;
import io.kay.internal.link.Channel;
import io.kay.internal.link.DomainEndpoint;
import io.kay.internal.link.MalformedFrameException;
import io.kay.internal.link.PeerMessages;
import io.kay.internal.link.Runs;
import io.kay.internal.link.StreamId;
import io.kay.internal.link.stream.Frame.Confirm;
import io.kay.internal.link.stream.Frame.Messages;
import io.kay.internal.link.stream.Frame.Open;

/**
 * The receiving end of a stream. It delivers each message once and in order, and tells the sender how far it may send.
 * Any thread.
 */
public final class Incoming {

    private static final Logger LOG = LoggerFactory.getLogger(Incoming.class);

    /** How many incarnations of the sender are remembered. What comes from an older one counts as received. */
    private static final int REMEMBERED = 8;

    /** How many runs of each incarnation are remembered. */
    private static final int REMEMBERED_RUNS = 64;

    /**
     * What came from one run of the sender. Its numbers continue those of the snapshot from which it resumed, unless
     * it has a new incarnation.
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
    private final StreamLock streamLock;
    private final long window;
    /** By incarnation of the sender, its runs in the order in which they came. */
    private final TreeMap<Integer, SequencedMap<Long, Progress>> progress = new TreeMap<>();

    private @Nullable Openings connection;
    private int opening;
    /** Of the frame received last. */
    private long run;

    private long position;
    private long allowed;
    /** Whether the last confirmation said nothing, as the streams were held. */
    private boolean silent;
    private boolean expectsGap;
    /** Volatile: set under the lock of this object, read without it by each cut. */
    private volatile boolean progressed;
    /** Volatile: written under the lock of this object, read without it by the thread that looks for room. */
    private volatile @Nullable Sender unreadable;

    /** One run of the sending domain on one machine. Only another one may send the same frame in another form. */
    private record Sender(Openings connection, int epoch) {}

    /**
     * @param window bytes of user messages that may be on their way
     */
    Incoming(StreamId id, DomainEndpoint endpoint, StreamLock streamLock, long window) {
        this.id = id;
        this.endpoint = endpoint;
        this.streamLock = streamLock;
        this.window = window;
    }

    public StreamId id() {
        return id;
    }

    /** Resumes from an image. Before all other calls, and once for each run. */
    synchronized void restore(StreamsImage.Receiving image) {
        note(image.run(), new Progress(image.received(), image.received(), image.missing()));
    }

    /** See {@link DomainStreams#expectGaps}. */
    synchronized void expectGap() {
        expectsGap = true;
    }

    /** Resumes from a journal, with each of its arrivals in their order. After the image, before all other calls. */
    synchronized void resume(Arrival arrival) {
        skip(arrival.run(), arrival.number());
        receive(arrival);
        keep(arrival.run(), arrival.next());
    }

    /** Opens the stream. From now on only this connection is heard. */
    synchronized void open(Openings by, Open open) {
        if (connection != by || opening != open.opening()) {
            connection = by;
            opening = open.opening();
            run = open.run();
            position = 0;
            allowed = 0;
            skip(run, open.number());
            keep(run, open.number());
            expectsGap = false;
            if (!new Sender(by, open.sourceEpoch()).equals(unreadable)) {
                unreadable = null;
            }
        }
    }

    /** What the sender no longer has and this domain does not have either is missing. */
    private void skip(long from, long number) {
        Progress before = before(from);
        if (!isForgotten(from) && number > before.received) {
            note(from, before.upTo(number, expectsGap ? 0 : number - expected(from, number)));
        }
    }

    /**
     * The number of the next message of a run. A new run may begin below what other runs have sent: it has then resumed
     * from an older state, and its messages are new all the same.
     */
    private long expected(long from, long offered) {
        Map<Long, Progress> runs = runsBeside(from);
        Progress known = runs.get(from);
        return known != null ? known.received
                : Math.min(offered, runs.values().stream().mapToLong(Progress::received).max().orElse(0));
    }

    private Map<Long, Progress> runsBeside(long one) {
        Map<Long, Progress> runs = progress.get(Runs.incarnation(one));
        return runs == null ? Map.of() : runs;
    }

    private Progress before(long from) {
        return runsBeside(from).getOrDefault(from, Progress.NONE);
    }

    private synchronized void keep(long from, long next) {
        Map<Long, Progress> runs = progress.get(Runs.incarnation(from));
        if (runs != null) {
            runs.computeIfPresent(from, (_, before) -> before.keptUpTo(next));
        }
    }

    private boolean isForgotten(long of) {
        return progress.size() == REMEMBERED && Runs.incarnation(of) < progress.firstKey();
    }

    private void note(long from, Progress now) {
        assert now.kept <= now.received : Invariants.broken("only what was received is confirmed");
        SequencedMap<Long, Progress> runs =
                progress.computeIfAbsent(Runs.incarnation(from), _ -> new LinkedHashMap<>());
        progressed = true;
        runs.put(from, now);
        if (runs.size() > REMEMBERED_RUNS) {
            runs.put(from, now.upTo(now.received, runs.pollFirstEntry().getValue().missing));
        } else if (progress.size() > REMEMBERED) {
            runs.put(from, now.upTo(now.received, missingIn(progress.pollFirstEntry().getValue())));
        }
    }

    private static long missingIn(Map<Long, Progress> runs) {
        return runs.values().stream().mapToLong(Progress::missing).sum();
    }

    /**
     * Delivers the messages of a frame, unless they were delivered already.
     *
     * @return false if the stream is not open, or if the domain cannot take them now: the sender must open it again
     * @throws MalformedFrameException if messages before it are missing, or if the domain refuses it
     */
    boolean accept(Openings by, Messages frame, PeerMessages theirs) {
        if (!streamLock.enter()) {
            return false;
        }
        try {
            return acceptInside(by, frame, theirs);
        } finally {
            streamLock.leave();
        }
    }

    private synchronized boolean acceptInside(Openings by, Messages frame, PeerMessages theirs) {
        if (connection != by || opening != frame.opening()) {
            return false;
        }
        if (frame.position() < 0 || frame.position() >= allowed) {
            throw new MalformedFrameException("A frame of " + id + " exceeds the window");
        }
        run = frame.run();
        if (!isReceived(frame) && !deliver(by, frame, theirs)) {
            connection = null;
            return false;
        }
        position = Math.max(position, frame.position() + frame.block().end());
        return true;
    }

    private boolean isReceived(Messages frame) {
        return hasReceived(frame.run(), frame.number() + frame.block().messages());
    }

    /** Whether all messages of a run have arrived that have a lower number. */
    public synchronized boolean hasReceived(long from, long end) {
        return isForgotten(from) || end <= before(from).received;
    }

    private boolean deliver(Openings by, Messages frame, PeerMessages theirs) {
        long next = expected(frame.run(), frame.number());
        if (frame.number() != next) {
            throw new MalformedFrameException("A frame of " + id + " begins with message " + frame.number()
                    + ", but the next one is " + next);
        }
        Arrival arrival = new Arrival(id, frame.run(), frame.number(), frame.block());
        try {
            if (streamLock.refuses(id.from()) || !endpoint.deliver(arrival, theirs)) {
                return false;
            }
        } catch (UnreadableMessageException e) {
            unreadable = new Sender(by, frame.epoch());
            LOG.warn("Domain {} cannot read {}, which another version of the application has sent from domain {}. That"
                    + " message and all that follow it from there wait until one version runs both domains. Finish the"
                    + " update, or move one of them", id.to(), e.getMessage(), id.from());
            return false;
        }
        receive(arrival);
        return true;
    }

    private void receive(Arrival arrival) {
        note(arrival.run(), before(arrival.run()).upTo(arrival.next(), 0));
    }

    /**
     * Whether all that was received can be confirmed.
     *
     * @param then if not, runs when it can, on another thread
     */
    boolean isKept(Runnable then) {
        long from;
        long next;
        synchronized (this) {
            from = run;
            next = before(from).received;
        }
        boolean now = endpoint.isKept(() -> {
            keep(from, next);
            then.run();
        });
        if (now) {
            keep(from, next);
        }
        return now;
    }

    /** Says how far the stream was received. While the domain has no room, it allows no more than before. */
    synchronized Confirm confirm(Openings by) {
        int answered = connection == by ? opening : Openings.NONE; // on another connection the number means another one
        silent = streamLock.isHeld();
        if (silent) {
            return new Confirm(id, answered, 0, 0, allowed);
        }
        if (hasRoom()) {
            allowed = id.channel() == Channel.ESSENTIAL ? Long.MAX_VALUE : position + window;
        }
        return new Confirm(id, answered, run, isForgotten(run) ? Long.MAX_VALUE : before(run).kept, allowed);
    }

    /** Whether the domain can take more of this channel, and may say so. */
    boolean hasRoom() {
        return !awaitsOtherBuild() && !streamLock.isHeld() && !streamLock.refuses(id.from())
                && endpoint.hasRoom(id.channel());
    }

    /** Whether the next frame has a message that this build cannot read. */
    public boolean awaitsOtherBuild() {
        return unreadable != null;
    }

    /** Whether the sender has to wait for room, or for a confirmation. */
    public synchronized boolean withholds() {
        return silent || allowed <= position;
    }

    /** The state of the stream. While its domain stands still. */
    public synchronized List<StreamsImage.Receiving> image() {
        List<StreamsImage.Receiving> image = new ArrayList<>();
        for (Map<Long, Progress> runs : progress.values()) {
            runs.forEach((from, of) -> image.add(new StreamsImage.Receiving(id, from, of.received, of.missing)));
        }
        return image;
    }

    /** Whether the {@link #image} may have changed since the last call. Only for the commits of its domain. */
    public boolean takeProgress() {
        if (!progressed) {
            return false;
        }
        progressed = false; // before the caller reads the image
        return true;
    }

    /** Number of messages that were lost before they arrived. */
    public synchronized long missing() {
        return progress.values().stream().mapToLong(Incoming::missingIn).sum();
    }
}
