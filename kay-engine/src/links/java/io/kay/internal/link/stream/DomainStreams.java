package io.kay.internal.link.stream;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.internal.link.Arrival;
import io.kay.internal.link.Channel;
import io.kay.internal.link.DomainEndpoint;
import io.kay.internal.link.Runs;
import io.kay.internal.link.StreamId;

/**
 * All streams of one domain. Their state belongs to the domain and moves with it. The machine that runs the domain creates
 * this object together with the engine and passes it to {@code Links}. Any thread.
 */
public final class DomainStreams {

    /** Bytes of user messages that may be on their way in one stream. */
    private static final long WINDOW = 4 << 20;

    private final DomainEndpoint endpoint;
    private final long run;
    private final long window;
    private final StreamLock streamLock = new StreamLock();
    private final Map<StreamId, Outgoing> outgoing = new ConcurrentHashMap<>();
    private final Map<StreamId, Incoming> incoming = new ConcurrentHashMap<>();
    private boolean expectsGaps;

    /** The streams of a domain that begins. */
    public DomainStreams(DomainEndpoint endpoint, long run) {
        this(endpoint, run, StreamsImage.EMPTY);
    }

    /**
     * The streams of a domain that resumes.
     *
     * @param run one that the domain has not had, unless nothing happened since the image; see {@link Runs}
     * @param image its state; its blocks now belong to these streams, which release them to the endpoint
     */
    public DomainStreams(DomainEndpoint endpoint, long run, StreamsImage image) {
        this(endpoint, run, image, WINDOW);
    }

    DomainStreams(DomainEndpoint endpoint, long run, StreamsImage image, long window) {
        int incarnation = Runs.incarnation(run);
        if (incarnation < image.incarnation()) {
            throw new IllegalArgumentException("Domain " + endpoint.domain() + " cannot resume as incarnation "
                    + incarnation + " from a snapshot of incarnation " + image.incarnation());
        }
        this.endpoint = endpoint;
        this.run = run;
        this.window = window;
        image.sending().forEach(end -> outgoing(end.stream()).restore(end, incarnation == image.incarnation()));
        image.receiving().forEach(end -> incoming(end.stream()).restore(end));
    }

    /**
     * The domain resumes from commits, which do not count the last calls if these changed nothing. So what a stream
     * skips when it is first opened is not missing. Before it is connected.
     */
    public void expectGaps() {
        expectsGaps = true;
        incoming.values().forEach(Incoming::expectGap);
    }

    /** Counts what the domain has from its journal, in the order of the journal. Before it is connected. */
    public void resume(Arrival arrival) {
        incoming(arrival.stream()).resume(arrival);
    }

    /**
     * Waits until another domain has confirmed all that this one has sent to it so far.
     *
     * @return false if it has not within these nanoseconds, or if the thread was interrupted; then it still is
     */
    public boolean awaitConfirmed(int to, Channel channel, long nanos) {
        return outgoing(new StreamId(domain(), to, channel)).awaitConfirmed(nanos);
    }

    /** Tells from now on whether another domain has confirmed all messages that were sent to it so far. */
    public BooleanSupplier confirmation(int to) {
        BooleanSupplier user = outgoing(new StreamId(domain(), to, Channel.USER)).confirmation();
        Outgoing ofEssential = outgoingIfUsed(new StreamId(domain(), to, Channel.ESSENTIAL));
        BooleanSupplier essential = ofEssential == null ? () -> true : ofEssential.confirmation();
        return () -> user.getAsBoolean() && essential.getAsBoolean();
    }

    /** Runs a brief action once another domain has confirmed all messages that were sent to it so far. */
    public void whenConfirmed(int to, Runnable action) {
        Outgoing ofEssential = outgoingIfUsed(new StreamId(domain(), to, Channel.ESSENTIAL));
        AtomicInteger open = new AtomicInteger(ofEssential == null ? 1 : 2);
        Runnable count = () -> {
            if (open.decrementAndGet() == 0) {
                action.run();
            }
        };
        outgoing(new StreamId(domain(), to, Channel.USER)).whenConfirmed(count);
        if (ofEssential != null) {
            ofEssential.whenConfirmed(count);
        }
    }

    /** The number of the domain. */
    public int domain() {
        return endpoint.domain();
    }

    /**
     * Runs an action while no message enters or leaves the domain through links. It gets the state of the streams, which
     * fits what the domain's inboxes contain at that time. The streams still use the blocks in it, so a snapshot retains
     * them within the action.
     */
    public <T> T whileStill(Function<StreamsImage, T> action) {
        return streamLock.still(() -> action.apply(image()));
    }

    /** As {@link #whileStill(Function)}, for an action that asks for the state itself, by {@link #image}. */
    public <T> T whileStill(Supplier<T> action) {
        return streamLock.still(action);
    }

    /** The state of the streams. Call it only within {@link #whileStill(Supplier)}. */
    public StreamsImage image() {
        List<StreamsImage.Receiving> receiving = new ArrayList<>();
        incoming.values().forEach(end -> receiving.addAll(end.image()));
        return new StreamsImage(run, outgoing.values().stream().map(Outgoing::image).toList(), receiving);
    }

    /**
     * Forgets domains that have ended for good.
     *
     * @return number of messages to them that they had not confirmed
     */
    public long forget(Set<Integer> ended) {
        return streamLock.still(() -> {
            incoming.keySet().removeIf(id -> ended.contains(id.from()));
            long lost = 0;
            for (Outgoing stream : List.copyOf(outgoing.values())) {
                if (ended.contains(stream.id().to())) {
                    outgoing.remove(stream.id());
                    lost += stream.abandon();
                }
            }
            return lost;
        });
    }

    /** Drops the frames for a front that is gone. Its streams go on counting, as its number is used again. */
    public void abandon(int front) {
        var _ = streamLock.still(() -> outgoing.values()
                .stream()
                .filter(stream -> stream.id().to() == front)
                .mapToLong(Outgoing::abandon)
                .sum());
    }

    /** Whether these other domains have confirmed all that this one sent. */
    public boolean isDrained(Set<Integer> others) {
        return others.stream()
                .filter(to -> to != domain())
                .allMatch(to -> Stream.of(Channel.values())
                        .allMatch(channel -> outgoing(new StreamId(domain(), to, channel)).isDrained()));
    }

    /** The incarnation of the domain. */
    public int incarnation() {
        return Runs.incarnation(run);
    }

    public DomainEndpoint endpoint() {
        return endpoint;
    }

    public StreamLock lock() {
        return streamLock;
    }

    public Outgoing outgoing(StreamId id) {
        return outgoing.computeIfAbsent(id, _ -> new Outgoing(id, endpoint, streamLock, run));
    }

    /** Null if no message was ever sent on it, as on most essential streams. */
    @Nullable
    Outgoing outgoingIfUsed(StreamId id) {
        Outgoing known = outgoing.get(id);
        return known == null && endpoint.waiting(id.to(), id.channel()) > 0 ? outgoing(id) : known;
    }

    public Incoming incoming(StreamId id) {
        return incoming.computeIfAbsent(id, _ -> {
            Incoming stream = new Incoming(id, endpoint, streamLock, window);
            if (expectsGaps) {
                stream.expectGap();
            }
            return stream;
        });
    }

    public Collection<Outgoing> outgoing() {
        return outgoing.values();
    }

    public Collection<Incoming> incoming() {
        return incoming.values();
    }
}
