package io.kay.cluster.transport;

import java.io.EOFException;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.cluster.transport.Handshake.Greeted;
import io.kay.internal.guard.Interrupts;
import io.kay.internal.lifecycle.Pauses;
import io.kay.internal.link.PeerMessages;
import io.kay.internal.link.Translation;
import io.kay.internal.link.stream.Bell;
import io.kay.internal.link.stream.DomainStreams;
import io.kay.internal.link.stream.Domains;
import io.kay.internal.link.stream.Exchange;
import io.kay.internal.link.stream.Incoming;
import io.kay.internal.link.stream.Machine;
import io.kay.internal.link.stream.Outgoing;
import io.kay.link.LinkView;

/** Keeps this machine connected with another one. Its thread connects, writes, and connects again. */
final class Link implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Link.class);

    private static final long WORTH_A_WARNING_NANOS = 200_000_000;
    private static final Pauses PAUSES = Pauses.doubling(Duration.ofMillis(20), Duration.ofSeconds(1));
    /** About a minute. A machine that has joined refuses all links until its application has started. */
    private static final int QUIET_REFUSALS = 60;

    private final Machine peer;
    private final PeerAddress address;
    private final boolean dials;
    private final Handshake handshake;
    private final Domains domains;
    private final List<MessageClass> classes;
    private final LinkCounters counters = new LinkCounters();
    private final Thread thread;
    private final Bell bell;

    /** Connections that the peer made and this link has not taken yet. */
    private final AtomicReference<@Nullable Greeted> accepted = new AtomicReference<>();
    /** Written by the thread of the link, read by all. */
    private volatile @Nullable Session session;
    /** The socket of an attempt to connect, for {@link #close}. */
    private volatile @Nullable SocketChannel dialing;
    private volatile boolean closed;
    /** Why there is no session, if there is none. Written by the thread of the link, read by all. */
    private volatile String problem;

    // Only for the thread of the link
    private long pause = PAUSES.first().toNanos();
    private String logged = "";
    private int refusals;
    private boolean compared;

    /**
     * @param dials whether this machine makes the connections; else the peer does
     * @param classes the message classes of this machine
     */
    Link(Machine peer, boolean dials, Handshake handshake, Domains domains, List<MessageClass> classes) {
        this.peer = peer;
        this.address = new PeerAddress(peer.address());
        this.dials = dials;
        this.problem = waiting();
        this.handshake = handshake;
        this.domains = domains;
        this.classes = classes;
        this.thread = Thread.ofPlatform().daemon().name("kay-link-" + peer.name()).unstarted(this::run);
        this.bell = new Bell(thread);
    }

    void start() {
        thread.start();
    }

    Machine peer() {
        return peer;
    }

    boolean dials() {
        return dials;
    }

    private void run() {
        while (!closed) {
            Greeted next = dials ? dial() : takeAccepted();
            if (next != null) {
                use(next);
            }
        }
        discard(accepted.getAndSet(null));
    }

    private @Nullable Greeted dial() {
        try {
            Machine resolved = new Machine(peer.name(), peer.incarnation(), address.resolved());
            SocketChannel channel = SocketChannel.open();
            dialing = channel;
            if (closed) { // close() may have missed this one
                Sockets.close(channel);
            }
            return handshake.dial(channel, resolved);
        } catch (IOException | RuntimeException e) {
            report(e);
            pause();
            return null;
        } finally {
            dialing = null;
        }
    }

    /**
     * Says once what is wrong, however often it is tried. A short trouble is normal, as machines learn of each other at
     * different times.
     */
    private void report(Exception e) {
        String now = e instanceof ClosedChannelException ? "It did not answer in time" // closed by the timer
                : Objects.requireNonNullElse(e.getMessage(), e.toString());
        problem = "Cannot connect to " + address + ": " + now;
        boolean mayBeStarting = e.getCause() instanceof EOFException && ++refusals <= QUIET_REFUSALS;
        if (!closed && !mayBeStarting && pause >= WORTH_A_WARNING_NANOS && !now.equals(logged)) {
            logged = now;
            LOG.warn("No link to {} at {}: {}", peer.name(), address, now);
        }
    }

    private String waiting() {
        return dials ? "Connecting to " + address
                : "Waiting for " + peer.name() + " to connect; if that lasts, its health and its log tell why";
    }

    private void pause() {
        bell.listen();
        if (!closed) {
            bell.await(pause);
        }
        pause = PAUSES.next(pause);
    }

    private @Nullable Greeted takeAccepted() {
        bell.listen();
        Greeted next = accepted.getAndSet(null);
        if (next == null && !closed) {
            bell.await(PAUSES.longest().toNanos());
        }
        return next;
    }

    private void use(Greeted greeted) {
        PeerMessages theirs = MessageClass.translate(greeted.hello().classes(), classes);
        compare(greeted.hello(), theirs);
        if (!greeted.hello().classes().equals(classes)) {
            domains.hasOtherBuild(peer, theirs);
            greeted.connection().writer().replace(OneWayTags.between(greeted.hello().classes(), classes));
        }
        Exchange exchange = new Exchange(peer.name(), domains, theirs, bell::ring);
        PeerCalls calls = new PeerCalls(peer.name(), domains, bell::ring);
        Session next = new Session(peer.name(), greeted.connection(), exchange, calls, bell, counters);
        session = next;
        if (closed || accepted.get() != null) { // close() or accept() may have missed this session
            next.close();
        }
        counters.connected();
        LOG.info("Linked to {}", peer.name());
        logged = "";
        refusals = 0;
        problem = waiting();
        boolean usable = next.run();
        session = null;
        if (usable) {
            pause = PAUSES.first().toNanos();
        }
        if (!closed) {
            LOG.info("The link to {} was interrupted", peer.name());
            if (dials) {
                pause();
            }
        }
    }

    private void compare(Hello hello, PeerMessages theirs) {
        List<String> differences = new ArrayList<>(MessageClass.differences(hello.classes(), classes));
        for (Translation translation : theirs.translations()) {
            String name = classes.get(translation.tag()).name();
            if (translation.inward().isPossible() && translation.outward().isPossible()) {
                differences.removeIf(line -> line.startsWith(name + " ") || line.startsWith(translation.name() + " "));
                if (!compared) {
                    LOG.info("{} has another version of {}, which is converted", peer.name(), name);
                }
            }
        }
        if (!compared && !differences.isEmpty()) {
            LOG.warn("{} has another build. Messages of these classes cannot pass between it and this machine: {}",
                    peer.name(), String.join(", ", differences));
        }
        compared = true;
    }

    /** Takes a connection that the peer has made. It replaces the present one. Any thread. */
    void accept(Greeted greeted) {
        discard(accepted.getAndSet(greeted));
        Session present = session;
        if (present != null) {
            present.close();
        }
        bell.ring();
        if (closed) { // the thread of the link may have ended already
            discard(accepted.getAndSet(null));
        }
    }

    private static void discard(@Nullable Greeted greeted) {
        if (greeted != null) {
            greeted.connection().discard();
        }
    }

    /** Messages may wait in a domain of this machine for one of the peer. Any thread. */
    void depart(DomainStreams from, int to) {
        Session present = session;
        if (present != null) {
            present.exchange().depart(from, to);
        }
    }

    /** Null while there is no connection. Any thread. */
    @Nullable
    PeerCalls calls() {
        Session present = session;
        return present == null ? null : present.calls();
    }

    /** Looks again at all domains. Any thread. */
    void refresh() {
        Session present = session;
        if (present != null) {
            present.exchange().refresh();
        }
    }

    /** Any thread. */
    boolean isConnected() {
        return session != null;
    }

    /** Ends the present connection; the link makes another one. Any thread. */
    void reconnect() {
        Session present = session;
        if (present != null) {
            present.close();
        }
    }

    /** Ends a connection whose other side is dead. The timer's thread. */
    void endIfSilent() {
        Session present = session;
        if (present != null) {
            present.endIfSilent();
        }
    }

    LinkView view() {
        long unconfirmed = 0;
        long resent = 0;
        long missing = 0;
        for (DomainStreams streams : domains.all()) {
            for (Outgoing stream : streams.outgoing()) {
                if (domains.location(stream.id().to()).machine().equals(peer.name())) {
                    unconfirmed += stream.unconfirmedBytes();
                    resent += stream.resent();
                }
            }
            for (Incoming stream : streams.incoming()) {
                if (domains.location(stream.id().from()).machine().equals(peer.name())) {
                    missing += stream.missing();
                }
            }
        }
        return counters.view(peer.name(), isConnected() ? "" : problem, unconfirmed, resent, missing);
    }

    /** Ends the link at once. */
    @Override
    public void close() {
        closed = true;
        reconnect();
        SocketChannel channel = dialing;
        if (channel != null) {
            Sockets.close(channel);
        }
        bell.ring();
    }

    /** Whether its thread runs. */
    boolean isAlive() {
        return thread.isAlive();
    }

    /** Waits until the threads of a closed link have ended. */
    void join() {
        Interrupts.join(thread);
    }
}
