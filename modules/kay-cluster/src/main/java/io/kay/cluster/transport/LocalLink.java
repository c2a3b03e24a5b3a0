package io.kay.cluster.transport;

import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.internal.inbox.BlockPool;
import io.kay.internal.link.PeerMessages;
import io.kay.internal.link.stream.Domains;
import io.kay.internal.link.stream.Exchange;
import io.kay.internal.link.stream.Frame;
import io.kay.internal.link.stream.Frame.Messages;
import io.kay.internal.link.stream.Frame.OfStream;
import io.kay.internal.link.stream.Outbound;
import io.kay.internal.worker.SharedThreads;
import io.kay.message.Block;

/** Connects the domains that run on this machine, through the same streams as all others but without a socket. */
final class LocalLink implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LocalLink.class);

    private static final long ROOM_NANOS = 1_000_000;

    private final SharedThreads.Task task;
    private final ScheduledExecutorService timer;
    private final Domains domains;
    private final PeerMessages messages;
    private final BlockPool memory;
    /** Replaced by the task, used by all. */
    private volatile Exchange exchange;
    private volatile boolean closed;

    /** Whether the timer will have the task look for room. */
    private final AtomicBoolean reminded = new AtomicBoolean();
    /** Volatile, both: the task sets the first and then rests, until {@link #retry} sets the second. */
    private volatile boolean failed;
    private volatile boolean mayRetry;

    /**
     * @param messages the message classes of this machine
     * @param memory for copies on their way
     */
    LocalLink(Domains domains, PeerMessages messages, BlockPool memory, SharedThreads threads,
            ScheduledExecutorService timer) {
        this.domains = domains;
        this.messages = messages;
        this.memory = memory;
        this.timer = timer;
        this.task = threads.task(this::run);
        this.exchange = newExchange();
    }

    private Exchange newExchange() {
        return new Exchange(domains.machine(), domains, messages, task::submit);
    }

    /** Always connected. */
    Exchange exchange() {
        return exchange;
    }

    /** Call it regularly: after a failure, the heap may be too full to set a timer. */
    void retry() {
        if (failed) {
            mayRetry = true;
            task.submit();
        }
    }

    private void run() {
        if (closed || (failed && !mayRetry)) {
            return;
        }
        try {
            if (failed) {
                reminded.set(false);
                exchange = newExchange();
                exchange.refresh();
                failed = false;
            }
            carry(exchange);
            if (exchange.withholds()) {
                exchange.lookForRoom();
            }
            if (exchange.withholds() && !reminded.getAndSet(true)) {
                var _ = timer.schedule(this::remind, ROOM_NANOS, TimeUnit.NANOSECONDS);
            }
        } catch (RuntimeException | Error e) {
            mayRetry = false;
            failed = true;
            LOG.error("A domain of this machine did not take messages of another one; trying again", e);
        }
    }

    private void remind() {
        reminded.set(false);
        task.submit();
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
        confirm(exchange); // what commits have kept meanwhile
    }

    private static void confirm(Exchange exchange) {
        for (Frame confirm = exchange.nextConfirm(); confirm != null; confirm = exchange.nextConfirm()) {
            exchange.receive((OfStream) confirm);
        }
    }

    /** The receiver may overwrite messages, and the sender may need them again. So a copy travels. */
    private void pass(Exchange exchange, OfStream frame) {
        if (frame instanceof Messages messages) {
            Block copy = memory.acquireFitting(messages.block().end());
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
    }

    /** Waits until a closed link carries nothing any more. */
    void join() {
        var _ = task.awaitRest(Long.MAX_VALUE);
    }
}
