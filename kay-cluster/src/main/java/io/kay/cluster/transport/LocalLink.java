package io.kay.cluster.transport;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.guard.Interrupts;
import io.kay.inbox.BlockPool;
import io.kay.link.Bell;
import io.kay.link.Domains;
import io.kay.link.Exchange;
import io.kay.link.Frame;
import io.kay.link.Frame.Messages;
import io.kay.link.Frame.OfStream;
import io.kay.link.Outbound;
import io.kay.link.PeerMessages;
import io.kay.message.Block;

/** Connects the domains that run on this machine, through the same streams as all others but without a socket. */
final class LocalLink implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LocalLink.class);

    private static final long ROOM_NANOS = 1_000_000;
    private static final long LONG_NANOS = 1_000_000_000;

    private final Thread thread = Thread.ofPlatform().daemon().name("kay-link-here").unstarted(this::run);
    private final Bell bell = new Bell(thread);
    private final Domains domains;
    private final PeerMessages messages;
    private final BlockPool memory;
    /** Replaced by the thread of the link, used by all. */
    private volatile Exchange exchange;
    private volatile boolean closed;

    /**
     * @param messages the message classes of this machine
     * @param memory for copies on their way
     */
    LocalLink(Domains domains, PeerMessages messages, BlockPool memory) {
        this.domains = domains;
        this.messages = messages;
        this.memory = memory;
        this.exchange = newExchange();
    }

    private Exchange newExchange() {
        return new Exchange(domains.machine(), domains, messages, bell::ring);
    }

    void start() {
        thread.start();
    }

    /** Always connected. */
    Exchange exchange() {
        return exchange;
    }

    private void run() {
        while (!closed) {
            bell.listen();
            try {
                carry(exchange);
                if (exchange.withholds()) {
                    exchange.lookForRoom();
                }
                rest(exchange.withholds() ? ROOM_NANOS : LONG_NANOS);
            } catch (RuntimeException | OutOfMemoryError e) {
                LOG.error("A domain of this machine did not take messages of another one; trying again", e);
                rest(LONG_NANOS);
                exchange = newExchange();
                exchange.refresh();
            }
        }
    }

    private void rest(long nanos) {
        if (!closed) { // close() may have rung before listen()
            bell.await(nanos);
        }
    }

    private void carry(Exchange exchange) {
        for (Outbound next = exchange.next(); next != null; next = exchange.next()) {
            try {
                pass(exchange, (OfStream) next.frame());
            } finally {
                next.written().run();
            }
            confirm(exchange);
        }
        confirm(exchange); // what a journal has kept meanwhile
    }

    private static void confirm(Exchange exchange) {
        for (Frame confirm = exchange.nextConfirm(); confirm != null; confirm = exchange.nextConfirm()) {
            exchange.receive((OfStream) confirm);
        }
    }

    /** The receiver may overwrite messages, and the sender may need them again. So a copy travels. */
    private void pass(Exchange exchange, OfStream frame) {
        if (frame instanceof Messages messages) {
            Block copy = memory.acquire(messages.block().end());
            try {
                copy.copyOf(messages.block());
                exchange.receive(messages.with(copy));
            } finally {
                memory.release(copy);
            }
        } else {
            exchange.receive(frame);
        }
    }

    @Override
    public void close() {
        closed = true;
        bell.ring();
    }

    /** Waits until the thread of a closed link has ended. */
    void join() {
        Interrupts.join(thread);
    }
}
