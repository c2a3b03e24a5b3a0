package io.kay.simulation;

import java.lang.foreign.MemorySegment;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import io.kay.internal.link.stream.Exchange;
import io.kay.internal.link.stream.Frame;
import io.kay.internal.link.stream.Frame.Messages;
import io.kay.internal.link.stream.Frame.OfStream;
import io.kay.internal.link.stream.Outbound;
import io.kay.message.Block;

/** One end of a connection between two simulated machines. Each of its steps moves one frame. One thread. */
public final class SteppedConnection {

    private final Exchange exchange;
    private final Transit transit;
    private final Deque<OfStream> arriving = new ArrayDeque<>();
    /** Null when the connection is broken. */
    private @Nullable SteppedConnection other;
    private boolean awake = true;

    /**
     * @param exchange makes the exchange; gets what it calls when there is something to send
     */
    SteppedConnection(Function<Runnable, Exchange> exchange, Transit transit) {
        this.exchange = exchange.apply(() -> awake = true);
        this.transit = transit;
    }

    void join(SteppedConnection peer) {
        other = peer;
        peer.other = this;
    }

    Exchange exchange() {
        return exchange;
    }

    /** Whether it may have something to send other than confirmations. */
    public boolean maySend() {
        return awake && other != null;
    }

    /** Sends one frame, if there is one. */
    public void send() {
        awake = false;
        Outbound next = exchange.next();
        if (next != null) {
            awake = true;
            send(next.frame());
            next.written().run();
        }
    }

    /** Whether received messages are to be confirmed. */
    public boolean mayConfirm() {
        return exchange.hasUnconfirmed() && other != null;
    }

    /** Sends one confirmation. */
    public void confirm() {
        Frame confirm = exchange.nextConfirm();
        if (confirm != null) {
            send(confirm);
        }
    }

    private void send(Frame frame) {
        if (other != null) {
            transit.carry(copy((OfStream) frame), other.arriving::add);
        }
    }

    private static OfStream copy(OfStream frame) {
        if (!(frame instanceof Messages messages)) {
            return frame;
        }
        Block copy = new Block(MemorySegment.ofArray(new byte[messages.block().end()]));
        copy.copyOf(messages.block());
        return new Messages(messages.stream(), messages.opening(), messages.epoch(), messages.run(),
                messages.number(), messages.position(), copy);
    }

    /** The number of frames on their way to this end. */
    public int arriving() {
        return arriving.size();
    }

    /**
     * Receives the next frame on its way to this end.
     *
     * @throws MalformedFrameException if it is not what the protocol allows
     */
    public void receive() {
        exchange.receive(arriving.remove());
    }

    /** Whether senders wait for room in a domain of this machine. */
    public boolean withholds() {
        return exchange.withholds() && other != null;
    }

    /** Lets senders go on if their domains have room again. */
    public void lookForRoom() {
        exchange.lookForRoom();
    }

    /**
     * Breaks the connection. What is on its way is lost, except what the operating system of the receiver has already.
     *
     * @param received how many frames this end still receives
     * @param receivedThere how many frames the other end still receives
     */
    public void end(int received, int receivedThere) {
        if (other != null) {
            other.end(receivedThere);
            end(received);
        }
    }

    private void end(int received) {
        other = null;
        while (arriving.size() > received) {
            arriving.removeLast();
        }
    }

    /** Whether the connection is broken. What is still arriving can be received. */
    public boolean isBroken() {
        return other == null;
    }
}
