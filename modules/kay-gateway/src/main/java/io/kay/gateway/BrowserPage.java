package io.kay.gateway;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.ActorSystemStoppedException;
import io.kay.internal.link.guest.Guest;
import io.kay.internal.message.MalformedMessageException;
import io.kay.message.Block;

/**
 * One page. It outlives its connection: when that breaks, the page may come back on another one for a while, with a secret
 * that it got in the hello. Both sides keep the frames that the other one has not received, and send them again. So all
 * messages arrive once and in order, as if nothing had happened. Any thread.
 *
 * <p>What a page has not confirmed counts as waiting, so one that reads nothing costs a limited amount of memory.
 */
final class BrowserPage {

    private static final Logger LOG = LoggerFactory.getLogger(Gateway.class);

    /** The page is told that its frames have arrived whenever there are as many new ones. */
    private static final int CONFIRMED_FRAMES = 16;

    private final Gateway gateway;
    private final Guest guest;
    /** Numbers of the types and traits of which the page has actors. */
    private final Set<Integer> hosted;
    private final String owner;
    private final Instant since = Instant.now();
    private final SendQueue queue;
    private final PageTraffic traffic;
    private final OpenAsks asks;
    private final PageOutput output;
    private final RateLimit bytes;
    private final RateLimit records;
    private final PageBacklog backlog = new PageBacklog(this::failed);
    private final CompletableFuture<Void> gone = new CompletableFuture<>();

    /** Held while a frame of the page is handled, so that the connections of a page bring one frame after the other. */
    private final ReentrantLock reading = new ReentrantLock();
    /** How many frames the page has sent. Guarded by {@link #reading}. */
    private long received;

    /** The last connection, which may be broken. Written under the lock of this object. */
    private volatile BrowserConnection connection;
    /** Whether the page cannot come back. Guarded by this object. */
    private boolean ending;
    /** The hash of the secret for the next connection. Guarded by this object. */
    private @Nullable ByteBuffer token;
    /** That of the secret before, until the page has shown that it knows the next one. Guarded by this object. */
    private @Nullable ByteBuffer earlierToken;

    /**
     * A new page.
     *
     * @param guest has not joined yet
     * @param hosted numbers of the types and traits of which it has actors
     * @param owner whose pages are counted together
     * @param connection the first one
     */
    BrowserPage(Gateway gateway, Guest guest, Set<Integer> hosted, String owner, BrowserConnection connection) {
        long now = System.nanoTime();
        GatewaySettings settings = gateway.settings();
        this.gateway = gateway;
        this.guest = guest;
        this.hosted = hosted;
        this.owner = owner;
        this.connection = connection;
        this.queue = gateway.newQueue();
        this.traffic = gateway.newTraffic();
        this.asks = new OpenAsks(settings.asks());
        this.output = new PageOutput(queue, asks, traffic, this::end);
        this.bytes = new RateLimit(settings.bytesPerSecond(), now);
        this.records = new RateLimit(settings.messagesPerSecond(), now);
    }

    /** Lets the page take part, and returns what to say to it first; null if it is gone. */
    @Nullable
    ByteBuffer join() {
        queue.hand(connection);
        guest.join(output); // before the page knows it, so it misses no broadcast
        return hello();
    }

    /**
     * Continues on another connection. The one before is closed if it is not broken.
     *
     * @param used the secret that the page has shown
     * @param frames how many the page has received
     * @return what to say to the page first, null if it is gone
     */
    @Nullable
    ByteBuffer resume(BrowserConnection next, String used, long frames) {
        reading.lock(); // the connection before may just have brought a frame
        try {
            if (!queue.confirm(frames)) {
                throw new MalformedMessageException("hello", "the page has received more frames than there were");
            }
            BrowserConnection before = connection;
            synchronized (this) {
                if (ending || next.isOlderThan(before)) { // the page has given up the older one
                    return null;
                }
                connection = next;
                keepOnly(Secrets.hash(used));
            }
            before.end(CloseCode.REPLACED);
            queue.hand(next);
            long silence = System.nanoTime() - before.lastHeard();
            bytes.allow(silence);
            records.allow(silence);
            return hello();
        } finally {
            reading.unlock();
        }
    }

    private @Nullable ByteBuffer hello() {
        String next;
        synchronized (this) {
            if (ending) {
                return null;
            }
            next = gateway.tokens().issue(this);
            token = Secrets.hash(next);
        }
        return Hello.write(guest, gateway.start(), next, received, gateway.hello());
    }

    /** The page may not have read the last hello. Then it still knows the secret before. */
    private void keepOnly(ByteBuffer used) {
        ByteBuffer other = used.equals(token) ? earlierToken : token;
        if (other != null) {
            gateway.tokens().revoke(other);
        }
        earlierToken = used;
    }

    private synchronized void forgetEarlierToken() {
        if (earlierToken != null) {
            gateway.tokens().revoke(earlierToken);
            earlierToken = null;
        }
    }

    /** The part that checks what the page sends on one connection. */
    PageInput input(PageRights rights) {
        return new PageInput(guest, gateway, rights, output, asks, traffic, records, backlog);
    }

    /**
     * Handles a frame, unless the page has another connection by now: it sends the frame again on that one.
     *
     * @param from brings it
     * @param input the part that checks it
     */
    void read(BrowserConnection from, PageInput input, Block frame, int size, long now) {
        reading.lock();
        try {
            if (connection != from) {
                return;
            }
            if (!bytes.take(size, now)) {
                throw new ClosingException(CloseCode.RATE);
            }
            forgetEarlierToken();
            boolean pinged = input.read(frame, size, now);
            received++;
            if (pinged || received % CONFIRMED_FRAMES == 0) {
                output.received(received);
            }
        } finally {
            reading.unlock();
        }
    }

    // Its end

    private void failed(Throwable failure) {
        if (failure instanceof ActorSystemStoppedException) {
            end(CloseCode.GOING_AWAY);
        } else {
            LOG.error("A message of page {} could not be delivered; the page is closed", domain(), failure);
            end(CloseCode.FAILED);
        }
    }

    /** Ends the connection, and the page with it unless it may come back. Returns at once. */
    void end(CloseCode code) {
        BrowserConnection last;
        synchronized (this) {
            if (ending) {
                return;
            }
            ending = !code.isInterruption();
            last = connection;
        }
        if (!code.isInterruption()) {
            queue.close(); // now, so that no other page is closed for the memory that this one holds
        }
        if (!last.end(code)) { // it is broken already
            Thread.ofVirtual().name("kay-page-end").start(this::leave);
        }
    }

    /** A connection has ended. The page is gone now or after a while, unless it has another one. May wait. */
    void ended(BrowserConnection last, CloseCode code) {
        boolean mayReturn;
        synchronized (this) {
            if (connection != last) {
                return;
            }
            mayReturn = code.isInterruption() && !ending;
        }
        if (mayReturn) {
            Executor later = CompletableFuture.delayedExecutor(gateway.settings().grace().toNanos(),
                    TimeUnit.NANOSECONDS, task -> Thread.ofVirtual().name("kay-page-end").start(task));
            later.execute(() -> leaveUnlessBack(last));
        } else {
            leave();
        }
    }

    private void leaveUnlessBack(BrowserConnection last) {
        synchronized (this) {
            if (connection != last) {
                return;
            }
            ending = true;
        }
        leave();
    }

    /** Does nothing the second time. */
    private void leave() {
        synchronized (this) {
            ending = true;
            forgetEarlierToken();
            if (token != null) {
                gateway.tokens().revoke(token);
            }
        }
        queue.close();
        backlog.run(0, () -> { // after its last message
            try {
                guest.leave();
            } finally {
                gateway.left(this);
                gone.complete(null);
            }
        });
    }

    /** Completes when the page is gone. */
    CompletableFuture<Void> gone() {
        return gone;
    }

    // For others to look at

    SendQueue queue() {
        return queue;
    }

    PageTraffic traffic() {
        return traffic;
    }

    Set<Integer> hosted() {
        return hosted;
    }

    String owner() {
        return owner;
    }

    /** The last connection, which may be broken. */
    BrowserConnection connection() {
        return connection;
    }

    int domain() {
        return guest.domain();
    }

    Instant since() {
        return since;
    }
}
