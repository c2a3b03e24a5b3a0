package io.kay.cluster.transport;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.internal.guard.Interrupts;
import io.kay.internal.link.MalformedFrameException;
import io.kay.internal.link.stream.Bell;
import io.kay.internal.link.stream.Exchange;
import io.kay.internal.link.stream.Frame;
import io.kay.internal.link.stream.Frame.Heartbeat;
import io.kay.internal.link.stream.Frame.OfStream;
import io.kay.internal.link.stream.Outbound;

/** Carries frames over one connection until it ends: the link's thread writes, another one reads. */
final class Session implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Session.class);

    private static final long MILLISECOND = 1_000_000;
    private static final long HEARTBEAT_NANOS = 1_000 * MILLISECOND;
    /** A peer that is silent for longer is taken for dead. */
    private static final long SILENCE_NANOS = 5_000 * MILLISECOND;
    /** Received messages are confirmed after this time, or together with what is sent anyway. */
    private static final long CONFIRM_NANOS = MILLISECOND;
    /** How often full domains are asked for room. */
    private static final long ROOM_NANOS = MILLISECOND;

    private final String peer;
    private final Connection connection;
    private final Exchange exchange;
    private final PeerCalls calls;
    private final Bell bell;
    private final LinkCounters counters;

    /** The answer to the other side's last heartbeat. Set by the reader, taken by the writer. */
    private final AtomicReference<@Nullable Heartbeat> answer = new AtomicReference<>();
    /** Whether the writer waits for long. Set by it before it looks for unconfirmed messages; the reader adds them first. */
    private volatile boolean dozing;
    private volatile boolean over;
    private volatile boolean refused;
    /** When the last frame came. Written by the reader, read by the timer. */
    private volatile long heard = System.nanoTime();
    /** What the timer read last. */
    private long heardBefore;

    // Only for the writer
    private final List<Runnable> written = new ArrayList<>();
    private long nextHeartbeat = System.nanoTime();
    private long nextRoom = System.nanoTime();
    private long confirmAt;
    private boolean confirming;

    Session(String peer, Connection connection, Exchange exchange, PeerCalls calls, Bell bell, LinkCounters counters) {
        this.peer = peer;
        this.connection = connection;
        this.exchange = exchange;
        this.calls = calls;
        this.bell = bell;
        this.counters = counters;
    }

    PeerCalls calls() {
        return calls;
    }

    Exchange exchange() {
        return exchange;
    }

    /**
     * Carries frames until the connection ends.
     *
     * @return false if it ended because a frame could not be used; the next connection would probably end as soon
     */
    boolean run() {
        Thread reader =
                Thread.ofPlatform().daemon().name(Thread.currentThread().getName() + "-reader").start(this::read);
        try {
            exchange.refresh();
            while (!over) {
                bell.listen();
                if (!write() && !over) { // close() may have rung before listen()
                    rest();
                }
            }
        } catch (IOException e) {
            LOG.debug("Writing to {} failed", peer, e);
        } catch (RuntimeException | OutOfMemoryError e) {
            refused = true;
            LOG.warn("The link to {} is closed, as a frame could not be sent", peer, e);
        } finally {
            close();
            Interrupts.join(reader);
            calls.close();
        }
        return !refused;
    }

    /** Writes some of what waits, and returns false if nothing does. */
    private boolean write() throws IOException {
        FrameWriter writer = connection.writer();
        try {
            long now = System.nanoTime();
            addHeartbeats(writer, now);
            CallPiece piece = calls.next();
            if (piece != null) {
                writer.add(piece);
            }
            if (exchange.withholds() && now - nextRoom >= 0) {
                exchange.lookForRoom();
                nextRoom = now + ROOM_NANOS;
            }
            if (isConfirmationDue(now)) { // else a full queue would keep the peer waiting
                addConfirmations(writer);
            }
            while (!writer.isFull()) {
                Outbound next = exchange.next();
                if (next == null) {
                    break;
                }
                written.add(next.written());
                writer.add(next.frame());
            }
            if (writer.isEmpty()) {
                return false;
            }
            addConfirmations(writer);
            counters.sent(writer.frames(), writer.write());
            return true;
        } finally {
            written.forEach(Runnable::run);
            written.clear();
        }
    }

    private void addHeartbeats(FrameWriter writer, long now) {
        Heartbeat reply = answer.getAndSet(null);
        if (reply != null) {
            writer.add(reply);
        }
        if (now - nextHeartbeat >= 0) {
            writer.add(new Heartbeat(false, now & Long.MAX_VALUE));
            nextHeartbeat = now + HEARTBEAT_NANOS;
        }
    }

    /** Begins to count the time when messages are received. */
    private boolean isConfirmationDue(long now) {
        boolean wanted = exchange.hasUnconfirmed();
        if (wanted && !confirming) {
            confirmAt = now + CONFIRM_NANOS;
        }
        confirming = wanted;
        return wanted && now - confirmAt >= 0;
    }

    private void addConfirmations(FrameWriter writer) {
        while (!writer.isFull()) {
            Frame next = exchange.nextConfirm();
            if (next == null) {
                confirming = false;
                return;
            }
            writer.add(next);
        }
    }

    /** Waits until there may be something to write. */
    private void rest() {
        long now = System.nanoTime();
        long wait = nextHeartbeat - now;
        if (exchange.withholds()) {
            wait = Math.min(wait, ROOM_NANOS);
        }
        dozing = true;
        if (exchange.hasUnconfirmed()) {
            dozing = false;
            wait = isConfirmationDue(now) ? 0 : Math.min(wait, confirmAt - now);
        }
        bell.await(wait);
        dozing = false;
    }

    private void read() {
        try (FrameReader reader = connection.reader()) {
            while (true) {
                Frame frame = reader.next();
                heard = System.nanoTime();
                receive(frame);
                counters.received(reader.takeBytes());
                if (dozing && exchange.hasUnconfirmed()) {
                    bell.ring();
                }
            }
        } catch (IOException e) {
            LOG.debug("Reading from {} ended", peer, e);
        } catch (RuntimeException | OutOfMemoryError e) {
            refused = true;
            if (!over) {
                LOG.warn("The link to {} is closed, as a frame could not be used", peer, e);
            }
        } finally {
            close();
        }
    }

    private void receive(Frame frame) {
        switch (frame) {
            case OfStream ofStream -> exchange.receive(ofStream);
            case Frame.OfCall piece -> calls.receive((CallPiece) piece);
            case Heartbeat beat when beat.answer() ->
                counters.roundTrip((System.nanoTime() & Long.MAX_VALUE) - beat.time());
            case Heartbeat beat -> {
                answer.set(new Heartbeat(true, beat.time()));
                bell.ring();
            }
            case Frame.Greeting _ -> throw new MalformedFrameException(peer + " says twice who it is");
        }
    }

    /**
     * Ends the session if the peer is silent. Called twice a second by one thread. A time that passed at once, as when this
     * process stood still, does not count.
     */
    void endIfSilent() {
        long last = heard;
        if (last == heardBefore && System.nanoTime() - last > SILENCE_NANOS) {
            LOG.warn("{} has not answered for {} seconds; connecting again", peer, SILENCE_NANOS / 1_000 / MILLISECOND);
            close();
        }
        heardBefore = last;
    }

    /** Ends the session at once. Any thread. */
    @Override
    public void close() {
        over = true;
        connection.close();
        bell.ring();
    }
}
