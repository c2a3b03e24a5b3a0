package io.kay.internal.link.guest;

import java.util.function.Consumer;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.Id;
import io.kay.internal.door.Ingress;
import io.kay.internal.guard.Interrupts;
import io.kay.internal.inbox.BlockPool;
import io.kay.internal.link.guest.Guest.Asked;
import io.kay.internal.link.guest.Guest.Receiver;
import io.kay.internal.link.stream.Bell;
import io.kay.internal.message.BrowserCodec;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageType;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.Registry;
import io.kay.internal.route.Routing;
import io.kay.message.Block;

/**
 * Takes what the server sends to guests from their two inboxes, and hands it to their receivers. One thread does that for
 * all guests, so a broadcast costs its sender one message, and no worker ever waits for a guest.
 */
final class Departures implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(GuestHost.class);
    private static final long LONG_NANOS = 1_000_000_000;
    private static final byte[] NO_DESCRIPTION = {};

    private final Routing routing;
    private final Registry registry;
    private final BlockPool blocks;
    private final GuestHost host;
    private final Thread thread;
    private final Bell bell;
    private final GatedInbox essential;
    private final GatedInbox user;
    private boolean started;
    /** Written by {@link #close}, read by the thread. */
    private volatile boolean closed;

    Departures(String system, Ingress ingress, GuestHost host) {
        this.routing = ingress.routing();
        this.registry = routing.registry();
        this.blocks = routing.blocks();
        this.host = host;
        this.thread = Thread.ofPlatform().daemon().name(system + "-guests").unstarted(this::run);
        this.bell = new Bell(thread);
        this.essential = new GatedInbox(registry.others().guestInbox(true), ingress, bell);
        this.user = new GatedInbox(registry.others().guestInbox(false), ingress, bell);
    }

    /** Starts the thread, the first time. */
    synchronized void start() {
        if (!started && !closed) {
            started = true;
            registry.others().onReadyForGuests(bell::ring);
            thread.start();
        }
    }

    /** Instead of {@link #start}: returns one round of the thread's work. */
    synchronized Runnable withoutThread() {
        started = true;
        return this::carryAll;
    }

    private void carryAll() {
        while (!closed && (carry(essential) || carry(user))) {
            // essential messages first
        }
    }

    private void run() {
        while (!closed) {
            bell.listen();
            carryAll();
            if (!closed) {
                bell.await(LONG_NANOS);
            }
        }
    }

    /** Whether all that was sent to guests has reached their receivers. */
    synchronized boolean isIdle() {
        return !started
                || registry.others().guestInbox(true).messages() + registry.others().guestInbox(false).messages() == 0;
    }

    private boolean carry(GatedInbox from) {
        Block block = from.poll();
        if (block == null) {
            return false;
        }
        for (int offset = 0; offset < block.end(); offset += Envelope.length(block, offset)) {
            try {
                deliver(block, offset);
            } catch (RuntimeException | OutOfMemoryError e) { // the other guests must get theirs
                LOG.error("A message to a page of a browser was lost", e);
            }
        }
        from.handled(block);
        blocks.release(block);
        return true;
    }

    private void deliver(Block block, int offset) {
        MessageType type = registry.messages().of(Envelope.tag(block, offset));
        byte kind = Envelope.kind(block, offset);
        int at = offset + Envelope.size(kind);
        int bytes = offset + Envelope.length(block, offset) - at;
        long to = Envelope.recipient(block, offset);
        switch (kind) {
            case Envelope.ANSWER -> answer(Envelope.asker(block, offset), to, block, at, bytes);
            case Envelope.QUESTION -> question(type, block, offset, at, bytes);
            default -> message(type, to, block, at, bytes);
        }
    }

    /** Only what is made for guests leaves the server: a type at guests may have other traits, for use there. */
    private static boolean isForGuests(MessageType type) {
        BrowserCodec codec = type.codec().browser();
        return codec != null && codec.received();
    }

    private void message(MessageType type, long to, Block block, int at, int bytes) {
        if (!isForGuests(type)) {
            routing.unrouted().unrouted(to, type, () -> EncodedMessage.shown(type, block, at));
            return;
        }
        Consumer<Guest> delivery = guest -> receiver(guest).message(type, to, block, at, bytes);
        if (Id.domain(to) == Id.EVERYWHERE) {
            host.each(guest -> guest.isMeant(to), delivery);
            return;
        }
        Guest guest = host.guest(Id.domain(to));
        if (guest != null && guest.isMeant(to)) {
            delivery.accept(guest);
        } else {
            routing.unrouted().unrouted(to, type, () -> EncodedMessage.shown(type, block, at));
        }
    }

    private void question(MessageType type, Block block, int offset, int at, int bytes) {
        long to = Envelope.recipient(block, offset);
        long number = Envelope.number(block, offset);
        int asker = Envelope.asker(block, offset);
        Asked asked = new Asked(type, number, asker);
        Guest guest = isForGuests(type) ? host.guest(Id.domain(to)) : null;
        long open = guest != null && guest.owns(to) ? guest.expect(asked) : 0;
        if (guest == null || open == 0) {
            host.answer(Id.domain(to), asked, Envelope.NO_INSTANCE, NO_DESCRIPTION);
        } else {
            receiver(guest).question(type, to, open, block, at, bytes);
        }
    }

    private void answer(int asker, long number, Block block, int at, int bytes) {
        Guest guest = host.guest(Envelope.domain(asker));
        if (guest != null && Envelope.lower(asker) == guest.incarnation()) {
            receiver(guest).answer(number, block.getByte(at), block, at + 1, bytes - 1);
        }
    }

    private static Receiver receiver(Guest guest) {
        Receiver receiver = guest.receiver();
        if (receiver == null) {
            throw new IllegalStateException("Guest " + guest.domain() + " has not joined");
        }
        return receiver;
    }

    @Override
    public void close() {
        boolean running;
        synchronized (this) {
            closed = true;
            running = started;
        }
        if (running) {
            bell.ring();
            Interrupts.join(thread);
        }
    }
}
