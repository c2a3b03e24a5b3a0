package io.kay.internal.door;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.internal.link.Channel;
import io.kay.internal.memory.SlotRange;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageType;
import io.kay.internal.route.BirthPair;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.KeyedRecipient;
import io.kay.internal.route.Mailbox;
import io.kay.internal.route.OtherDomains;
import io.kay.internal.route.Outbox;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;
import io.kay.message.Block;

/** One passage of the door. It holds the lock of an outbox until it is closed. The thread that was admitted only. */
public final class Entry implements AutoCloseable {

    private final IngressOutbox locked;
    private final Outbox outbox;
    private final Registry registry;
    private final Durability durability;
    private final KeyOrder keys;
    private final Acknowledgements acknowledgements;
    private final Policy policy;
    /** What is to be confirmed: the input, and its recipient in the envelope. */
    private @Nullable Input appended;
    private long recipient;
    /** The lane to the domain that is to confirm a command, or -1. */
    private int commandLane = -1;

    Entry(IngressOutbox locked, Durability durability, KeyOrder keys, Acknowledgements acknowledgements,
            Policy policy) {
        this.locked = locked;
        this.outbox = locked.outbox;
        this.registry = locked.registry;
        this.durability = durability;
        this.keys = keys;
        this.acknowledgements = acknowledgements;
        this.policy = policy;
    }

    /** Takes what is no input, such as operations and answers. */
    public Outbox outbox() {
        return outbox;
    }

    /**
     * Appends the one input of this entry to the open block of its lane.
     *
     * @param number of the question, if it is one
     * @return its recipient; for a birth in this domain, the new id
     */
    public long append(Input input, long number, int asker) {
        KeyedRecipient key = input.key();
        if (key == null) {
            address(input, input.message(), number, asker);
            return recipient;
        }
        EncodedMessage message = withKey(input);
        if (!keys.needsStamps() || !registry.isHere(input.to())) {
            address(input, message, number, asker);
            return recipient;
        }
        keys.lock();
        try {
            locked.publishUnlessHeld(address(input, keys.stamped(message), number, asker));
            return recipient;
        } finally {
            keys.unlock();
        }
    }

    /** As {@link #append(Input, long, int)}, for a {@link BirthPair}. If either cannot be encoded, neither is sent. */
    public void append(Input birth, Input follower, long number) {
        EncodedMessage first = withKey(birth);
        EncodedMessage second = withKey(follower);
        if (birth.key() == null || !keys.needsStamps() || !registry.isHere(birth.to())) {
            writePair(birth, first, follower, second, number);
            return;
        }
        keys.lock();
        try {
            writePair(birth, keys.stamped(first), follower, keys.stamped(second), number);
        } finally {
            try {
                locked.publishTouched();
            } finally {
                keys.unlock();
            }
        }
    }

    private void writePair(Input birth, EncodedMessage first, Input follower, EncodedMessage second, long number) {
        outbox.reservePair(registry.lane(follower.to(), follower.type()), BirthPair.bytes(first, second));
        address(new Input(birth.kind(), birth.to(), birth.type().inLaneOf(follower.type()), first, birth.key(),
                birth.fromGuest()), first, Outbox.UNUSED, Outbox.UNUSED);
        write(follower, BirthPair.in(Id.domain(recipient), follower.to()), second, number, Envelope.ASKED_FROM_OUTSIDE);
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

    /** Sends a command that fills a block to another domain, on its lane for user messages. */
    public void pass(Block command, int lane) {
        outbox.pass(command, 0, command.capacity(), 1, lane);
        commandLane = lane;
    }

    /** Gives a birth its id, unless it has one or another domain chooses it. Returns the lane that the input took. */
    private int address(Input input, Object message, long number, int asker) {
        long to = input.to();
        if (!Envelope.isSpawn(input.kind()) || Id.version(to) != 0 || !registry.holdsInstances()) {
            return write(input, to, message, number, asker);
        }
        RegisteredType<?> born = registry.spawned(input.type());
        if (born.keyFormat() == null && !registry.isHere(to)) {
            return write(input, to, message, number, asker);
        }
        SlotRange ids;
        if (message instanceof EncodedMessage encoded) {
            to = registry.birthplace(encoded); // the keys may have been shared while the sender waited
            if (!registry.isHere(to)) {
                return write(input, to, message, number, asker);
            }
            ids = outbox.ids().of(born, encoded);
        } else {
            ids = outbox.ids().of(born);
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
        outbox.append(lane, end, Envelope.isSpawn(kind));
        locked.probe.sent(to, message);
        appended = input;
        recipient = to;
        return lane;
    }

    // For the receipt

    public Policy policy() {
        return policy;
    }

    /** Whether the caller sends a batch, whose end acknowledges even its questions. */
    public boolean isInBatch() {
        return acknowledgements.isInBatch();
    }

    /** The other domains that the input or command was sent to, as far as they confirm anything. */
    public Set<Receipt.Peer> peers() {
        if (registry.isAlone()) {
            return Set.of();
        }
        Set<Receipt.Peer> peers = new LinkedHashSet<>();
        if (appended != null) {
            addPeers(peers, appended.type());
        }
        if (commandLane >= 0) {
            addPeer(peers, commandLane, Channel.USER);
        }
        return Collections.unmodifiableSet(peers);
    }

    private void addPeers(Set<Receipt.Peer> peers, MessageType type) {
        for (int lane : registry.lanesAway(recipient, type)) {
            addPeer(peers, lane, type.essential() ? Channel.ESSENTIAL : Channel.USER);
        }
    }

    /** A guest confirms nothing, a front has only guests, and the lane of a domain that has ended leads here. */
    private void addPeer(Set<Receipt.Peer> peers, int lane, Channel channel) {
        int domain = registry.domainOf(lane);
        if (domain != Id.HERE && !OtherDomains.isGuest(domain) && !registry.fronts().contains(domain)) {
            peers.add(new Receipt.Peer(domain, channel));
        }
    }

    /**
     * Publishes, releases the lock, and waits for what the {@link Durability} of the system asks for.
     *
     * @throws io.kay.KayException if the input was sent, but is not known to be durable
     */
    @Override
    public void close() {
        Receipt receipt;
        try {
            receipt = durability.receipt(this); // first: a link must know whether a question is acknowledged
        } finally {
            publishAndUnlock();
        }
        acknowledgements.await(receipt);
    }

    private void publishAndUnlock() {
        try {
            locked.announceAll();
        } finally {
            locked.unlock();
        }
    }
}
