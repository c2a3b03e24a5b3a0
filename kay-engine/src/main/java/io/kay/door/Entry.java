package io.kay.door;

import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.message.Block;
import io.kay.message.Envelope;
import io.kay.message.MessageType;
import io.kay.message.Moment;
import io.kay.route.BirthPair;
import io.kay.route.EncodedMessage;
import io.kay.route.KeyedRecipient;
import io.kay.route.Mailbox;
import io.kay.route.Outbox;
import io.kay.route.RegisteredType;
import io.kay.route.Registry;
import io.kay.store.SlotRange;

/** One passage of the door. It holds the lock of an outbox until it is closed. The thread that was admitted only. */
public final class Entry implements AutoCloseable {

    private final IngressOutbox locked;
    private final Outbox outbox;
    private final Registry registry;
    private final IngressLog log;
    private final Confirmations confirmations;
    private final Policy policy;
    /** What is to be confirmed: the input, its recipient in the envelope, and the journal's ticket or 0. */
    private @Nullable Input appended;
    private long recipient;
    private long ticket;
    /** A birth that took another lane than its follower, and so is confirmed by another stream. */
    private @Nullable MessageType birthApart;
    /** The lane to the domain that is to confirm a command, or -1. */
    private int commandLane = -1;

    Entry(IngressOutbox locked, IngressLog log, Confirmations confirmations, Policy policy) {
        this.locked = locked;
        this.outbox = locked.outbox;
        this.registry = locked.registry;
        this.log = log;
        this.confirmations = confirmations;
        this.policy = policy;
    }

    /** Takes what no journal contains, such as operations and answers. */
    public Outbox outbox() {
        return outbox;
    }

    /** The time of arrival. Only with a journal. */
    public Moment moment() {
        return log.clock().last();
    }

    /**
     * Journals something other than an input, at a moment of its own. All earlier inputs are in their inboxes then.
     *
     * @return the journal's ticket
     * @throws io.kay.JournalException if the journal refuses it
     */
    public long appendEvent(Block record) {
        locked.begin(log.clock().read());
        return log.append(record, 0, Envelope.length(record, 0));
    }

    /**
     * Appends the one input of this entry to the journal, if the policy says so, and to the open block of its lane.
     *
     * @param number of the question, if it is one
     * @return its recipient; for a birth in this domain, the new id
     * @throws io.kay.JournalException if the journal refuses it; it is not sent then
     */
    public long append(Input input, long number, int asker) {
        KeyedRecipient key = input.key();
        if (key == null) {
            address(input, input.message(), number, asker);
            return recipient;
        }
        EncodedMessage message = withKey(input);
        if (!log.ordersKeys() || !registry.isHere(input.to())) {
            address(input, message, number, asker);
            return recipient;
        }
        log.lockKeys();
        try {
            locked.publishUnlessHeld(address(input, log.stamped(message), number, asker));
            return recipient;
        } finally {
            log.unlockKeys();
        }
    }

    /** As {@link #append(Input, long, int)}, for a {@link BirthPair}. If either cannot be encoded, neither is sent. */
    public void append(Input birth, Input follower, long number) {
        EncodedMessage first = withKey(birth);
        EncodedMessage second = withKey(follower);
        if (birth.key() == null || !log.ordersKeys() || !registry.isHere(birth.to())) {
            writePair(birth, first, follower, second, number);
            return;
        }
        log.lockKeys();
        try {
            writePair(birth, log.stamped(first), follower, log.stamped(second), number);
        } finally {
            try {
                locked.publishTouched();
            } finally {
                log.unlockKeys();
            }
        }
    }

    private void writePair(Input birth, EncodedMessage first, Input follower, EncodedMessage second, long number) {
        outbox.reservePair(registry.lane(follower.to(), follower.type()), BirthPair.bytes(first, second));
        address(birth, first, Outbox.UNUSED, Outbox.UNUSED);
        write(follower, BirthPair.in(Id.domain(recipient), follower.to()), second, number, Envelope.ASKED_FROM_OUTSIDE);
        birthApart = birth.type().essential() == follower.type().essential() ? null : birth.type();
    }

    /** The bytes of an input by key. Those from the journal end with their key already. */
    private EncodedMessage withKey(Input input) {
        KeyedRecipient key = input.key();
        if (input.message() instanceof EncodedMessage early) {
            return key == null ? early : early.before(key.suffix());
        }
        return EncodedMessage.keyed(outbox.shelf(), input.type(), input.message(),
                Objects.requireNonNull(key).suffix());
    }

    /** Whether a journal contains what the caller does. */
    public boolean isJournaled() {
        return policy.journaled() && log.isOnForCaller();
    }

    /** Journals a command that fills a block. No inbox gets it: the caller applies it before closing this entry. */
    public void record(Block command) {
        ticket = log.append(command, 0, command.capacity());
    }

    /** Sends a command that fills a block to another domain, on its lane for user messages. */
    public void pass(Block command, int lane) {
        outbox.pass(command, 0, command.capacity(), 1, lane);
        commandLane = lane;
    }

    /** Gives a birth its id, unless it has one or another domain chooses it. Returns the lane that the input took. */
    private int address(Input input, Object message, long number, int asker) {
        long to = input.to();
        if (!Envelope.isSpawn(input.kind()) || Id.version(to) != 0 || registry.fronts().isSelf()) {
            return write(input, to, message, number, asker);
        }
        RegisteredType<?> born = registry.spawned(input.type());
        SlotRange ids;
        if (message instanceof EncodedMessage encoded) {
            to = registry.birthplace(encoded); // the keys may have been shared while the sender waited
            if (!registry.isHere(to)) {
                return write(input, to, message, number, asker);
            }
            ids = outbox.ids().of(born, encoded, log.isOn());
        } else {
            ids = outbox.ids().of(born, log.isOn());
        }
        long id = ids.next();
        try {
            return write(input, id, message, number, asker);
        } catch (Throwable notSent) { // any of them: the id was given to nobody, so the next birth gets it
            ids.giveBack();
            throw notSent;
        }
    }

    private int write(Input input, long to, Object message, long number, int asker) {
        byte kind = input.kind();
        MessageType type = input.type();
        Mailbox birthplace = Envelope.isSpawn(kind) ? registry.mailboxOf(to) : null;
        int lane = birthplace == null ? registry.lane(to, type) : registry.lane(birthplace, type);
        int end = message instanceof EncodedMessage encoded ? outbox.write(lane, kind, to, number, asker, encoded)
                : outbox.write(lane, kind, to, number, asker, type, message);
        Block block = outbox.block(lane);
        if (input.fromGuest()) {
            Envelope.markFromGuest(block, block.end());
        }
        // Another domain journals what it gets. Nothing may fail after the journal has it, so a broadcast reserves.
        if (policy.journaled() && log.isOnForCaller() && registry.isHere(to)
                && (lane != registry.lanes() || (kind == Envelope.MESSAGE && outbox.reserve(to, type, end)))) {
            ticket = log.append(block, block.end(), end);
        }
        outbox.append(lane, end, Envelope.isSpawn(kind));
        locked.probe.sent(to, message);
        appended = input;
        recipient = to;
        return lane;
    }

    /**
     * Publishes, releases the lock, and waits for the confirmation if the policy says so.
     *
     * @throws io.kay.JournalException if the input was sent, but is not known to be durable
     */
    @Override
    public void close() {
        long commit;
        try {
            commit = confirmations.commitFor(policy); // first: a link must not take an acknowledged question for a call
            locked.announceAll();
        } finally {
            locked.unlock();
        }
        if (commit != OutputGate.NO_COMMIT) {
            confirmations.awaitCommit(commit);
        }
        boolean remote = confirmations.areRemote(policy);
        if (appended != null && policy.waits() && policy.journaled()
                && (remote || log.isOn() || (commit != OutputGate.NO_COMMIT && !registry.isAlone()))) {
            confirmations.await(ticket, recipient, appended.type());
            if (birthApart != null) {
                confirmations.await(0, recipient, birthApart);
            }
        } else if (policy.waits() && (ticket != 0 || commandLane >= 0)
                && (remote || isJournaled() || commit != OutputGate.NO_COMMIT)) {
            confirmations.awaitCommand(ticket, commandLane);
        }
    }
}
