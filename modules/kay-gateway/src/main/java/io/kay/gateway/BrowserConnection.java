package io.kay.gateway;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.ActorSystemStoppedException;
import io.kay.internal.inbox.BlockPool;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MalformedMessageException;
import io.kay.message.Block;

/**
 * One connection of a page, from the first byte to the last. It has a virtual thread, which sends and watches the time.
 * The web framework calls {@link #received}, one frame after the other.
 */
public final class BrowserConnection {

    private static final Logger LOG = LoggerFactory.getLogger(Gateway.class);

    private final Gateway gateway;
    private final BrowserTransport transport;
    /** Who opened the connection, or who has shown a ticket since. Written by threads that call {@link #received}. */
    private volatile BrowserUser user;
    private volatile PageRights rights;
    private final long opened = System.nanoTime();
    /** When the page last gave a sign of life. Written by threads of the web framework, read by the sending one. */
    private volatile long heard = opened;
    /** Why the connection ends, null until then. Set once. */
    private final AtomicReference<@Nullable CloseCode> ended = new AtomicReference<>();
    private final CompletableFuture<Void> gone = new CompletableFuture<>();
    /** What the server says first, as soon as it knows the page. */
    private final CompletableFuture<ByteBuffer> hello = new CompletableFuture<>();
    /** Present after the hello. Guarded by this object; volatile for those who only look. */
    private volatile @Nullable BrowserPage page;
    /** Present after the hello. Only for threads that call {@link #received}. */
    private @Nullable PageInput input;

    BrowserConnection(Gateway gateway, BrowserTransport transport, BrowserUser user) {
        this.gateway = gateway;
        this.transport = transport;
        this.user = user;
        this.rights = new PageRights(gateway.access(), user.principal());
    }

    void start() {
        Thread.ofVirtual().name("kay-page").start(this::send);
    }

    // What the page sends

    /**
     * A binary message has arrived. Never throws: what is wrong with it ends the connection.
     *
     * @param frame the message; may be overwritten afterwards
     */
    public void received(ByteBuffer frame) {
        if (ended.get() != null) {
            return;
        }
        long now = System.nanoTime();
        heard = now;
        int size = frame.remaining();
        BlockPool memory = gateway.host().blocks();
        try {
            Block copy = memory.acquire(size);
            try {
                MemorySegment.copy(MemorySegment.ofBuffer(frame), 0, copy.bytes(), 0, size);
                BrowserPage known = page;
                if (known == null || input == null) {
                    begin(copy, size);
                } else {
                    known.read(this, input, copy, size, now);
                }
            } finally {
                memory.release(copy);
            }
        } catch (ClosingException e) {
            end(e.code());
        } catch (MalformedMessageException e) {
            if (gateway.warnings().isDue()) {
                LOG.warn("Page {} of {} sent malformed bytes and is closed: {}", domain(), user.address(),
                        e.getMessage());
            }
            end(CloseCode.VIOLATION);
        } catch (ActorSystemStoppedException e) {
            end(CloseCode.GOING_AWAY);
        } catch (RuntimeException e) {
            LOG.error("A frame of page {} could not be handled; the page is closed", domain(), e);
            end(CloseCode.FAILED);
        }
    }

    private void begin(Block frame, int size) {
        int end = WireRecord.length(frame, 0, size);
        if (end != size || Envelope.kind(frame, 0) != WireRecord.HELLO) {
            throw new MalformedMessageException("hello", "the first frame contains something else");
        }
        Hello said = Hello.read(frame, WireRecord.HEADER, end);
        if (said.protocol() != Hello.PROTOCOL) {
            throw new ClosingException(CloseCode.PROTOCOL);
        }
        gateway.greeted(this);
        if (!said.ticket().isEmpty()) {
            Tickets.Ticket ticket = gateway.redeem(said.ticket());
            user = new BrowserUser(ticket.user(), user.address(),
                    ticket.session() == null ? user.session() : ticket.session());
            rights = new PageRights(gateway.access(), user.principal());
        }
        if (gateway.settings().authentication() && rights.name() == null) {
            throw new ClosingException(CloseCode.SIGN_IN);
        }
        Set<Integer> hosted = gateway.types().hosted(said.hosted(), rights::has);
        boolean isNew = said.token().isEmpty();
        BrowserPage found = isNew ? gateway.admit(this, hosted) : gateway.find(this, said, hosted);
        synchronized (this) {
            page = found;
        }
        input = found.input(rights);
        ByteBuffer answer = isNew ? found.join() : found.resume(this, said.token(), said.received());
        CloseCode early = answer == null ? CloseCode.GONE : ended.get();
        if (early != null) { // the connection was ended while it had no page
            found.ended(this, early);
            throw new ClosingException(early);
        }
        hello.complete(answer);
    }

    /** The page gave a sign of life without a message. Any thread. */
    public void heard() {
        heard = System.nanoTime();
    }

    /** The page sent what is no binary message. Any thread. */
    public void violated() {
        end(CloseCode.VIOLATION);
    }

    /** The socket is closed. Any thread. */
    public void closed() {
        end(CloseCode.INTERRUPTED);
    }

    // What is sent to it

    private void send() {
        try {
            ByteBuffer first = hello.get(gateway.settings().helloTimeout().toNanos(), TimeUnit.NANOSECONDS);
            BrowserPage served = Objects.requireNonNull(page);
            served.traffic().sent(first);
            transport.send(first);
            long ping = gateway.settings().ping().toNanos();
            long pinged = opened;
            while (ended.get() == null) {
                ByteBuffer frame = served.queue().take(this, ping);
                if (frame != null) {
                    served.traffic().sent(frame);
                    transport.send(frame);
                }
                long now = System.nanoTime();
                CloseCode due = due(now);
                if (due != null) {
                    end(due);
                } else if (now - pinged > ping) {
                    pinged = now;
                    transport.ping();
                }
            }
        } catch (TimeoutException e) {
            end(CloseCode.SLOW);
        } catch (IOException | RuntimeException | ExecutionException e) {
            LOG.debug("Page {} cannot be reached any more", domain(), e);
            end(CloseCode.INTERRUPTED);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            end(CloseCode.GOING_AWAY);
        }
    }

    /** Why the connection is over by now, null if it is not. */
    private @Nullable CloseCode due(long now) {
        GatewaySettings settings = gateway.settings();
        if (now - opened > settings.maxAge().toNanos()) {
            return CloseCode.SIGN_IN;
        }
        return now - heard > 2 * settings.ping().toNanos() ? CloseCode.INTERRUPTED : null;
    }

    // Its end

    /** Ends the connection. Any thread; returns at once: false if it has ended already. */
    boolean end(CloseCode code) {
        if (!ended.compareAndSet(null, code)) {
            return false;
        }
        gateway.count(code);
        hello.cancel(false);
        Thread.ofVirtual().name("kay-page-end").start(() -> finish(code));
        return true;
    }

    private void finish(CloseCode code) {
        BrowserPage left;
        synchronized (this) {
            left = page;
        }
        try {
            if (left != null) {
                left.ended(this, code);
            }
            transport.close(code.number(), code.reason());
        } catch (RuntimeException e) {
            LOG.debug("Page {} was closed already", domain(), e);
        } finally {
            gateway.greeted(this);
            gone.complete(null);
        }
    }

    /** Whether it takes nothing more. */
    public boolean isEnding() {
        return ended.get() != null;
    }

    /** Completes when the socket is closed, and the page was told why. */
    CompletableFuture<Void> gone() {
        return gone;
    }

    // For others to look at

    BrowserUser user() {
        return user;
    }

    @Nullable
    String userName() {
        return rights.name();
    }

    boolean isOlderThan(BrowserConnection other) {
        return opened - other.opened < 0;
    }

    /** When the page last gave a sign of life. */
    long lastHeard() {
        return heard;
    }

    private int domain() {
        BrowserPage known = page;
        return known == null ? -1 : known.domain();
    }
}
