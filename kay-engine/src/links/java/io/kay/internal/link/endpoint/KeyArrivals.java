package io.kay.internal.link.endpoint;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.kay.Id;
import io.kay.internal.door.Entry;
import io.kay.internal.door.Ingress;
import io.kay.internal.door.Policy;
import io.kay.internal.link.MalformedFrameException;
import io.kay.internal.link.PeerMessages;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MalformedMessageException;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.message.MessageType;
import io.kay.internal.route.KeySchema;
import io.kay.internal.route.KeySuffix;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;
import io.kay.message.Block;

/** Checks the keys in messages of another domain, and gives ids to the instances that it spawns here. One thread at a time. */
final class KeyArrivals {

    private final Registry registry;
    private final Ingress ingress;
    private final SeenStamps seen;
    /** By name of the actor type and schema of another build: whether its keys mean the same here. */
    private final Map<List<String>, Boolean> compared = new HashMap<>();

    KeyArrivals(Registry registry, Ingress ingress, SeenStamps seen) {
        this.registry = registry;
        this.ingress = ingress;
        this.seen = seen;
    }

    /** Whether a message has a key behind its payload. */
    static boolean isByKey(Block block, int offset, byte kind) {
        if (kind == Envelope.MESSAGE || kind == Envelope.QUESTION) {
            return KeySuffix.isNamedBy(Envelope.recipient(block, offset)) && !Envelope.isFromGuest(block, offset);
        }
        return Envelope.isSpawn(kind) || kind == Envelope.FIND;
    }

    /**
     * Whether a message has a key of another build that means something else in this one, or is too long for it.
     *
     * @param from where the payload begins
     */
    boolean isForeign(Block block, int offset, int from, PeerMessages theirs) {
        if (theirs.otherKeys().isEmpty()
                || !(isByKey(block, offset, Envelope.kind(block, offset)) || isTimerByKey(block, offset))) {
            return false;
        }
        RegisteredType<?> named = registry.typeAnywhere(Envelope.recipient(block, offset));
        String schema = named == null ? null : theirs.otherKeys().get(KeySchema.entryName(named.name()));
        if (named == null || schema == null) {
            return false;
        }
        try {
            var _ = named.checkKey(block.bytes(), from, offset + Envelope.length(block, offset));
        } catch (MalformedMessageException _) { // no fault of the link, which would send the frame again and again
            return true;
        }
        return !compared.computeIfAbsent(List.of(named.name(), schema),
                _ -> {
                    KeySchema own = KeySchema.of(named.definition());
                    KeySchema sent = KeySchema.parse(schema);
                    return sent.meansSame(own) && sent.placesAlike(own);
                });
    }

    /**
     * Checks the key behind a payload. If the message spawns an instance, that gets an id.
     * A duplicate gets none, as nobody would free it.
     *
     * @param from where the payload begins
     * @return where it ends
     * @throws MalformedFrameException if the recipient cannot get such a message
     * @throws io.kay.internal.message.MalformedMessageException if it has no such key
     */
    int adopt(Block block, int offset, int from, MessageType type) {
        long recipient = Envelope.recipient(block, offset);
        RegisteredType<?> named = registry.typeOf(recipient);
        if (named == null || !isAllowed(block, offset, type, named)) {
            throw new MalformedFrameException("A message of kind " + Envelope.kind(block, offset) + " by key to "
                    + new Id<>(recipient) + ", which cannot get it");
        }
        int end = offset + Envelope.length(block, offset);
        int key = named.checkKey(block.bytes(), from, end);
        if (Envelope.isSpawn(Envelope.kind(block, offset)) && !seen.contains(KeySuffix.stamp(block.bytes(), end))) {
            try (Entry entry = ingress.admit(Policy.LOOKUP)) {
                long hash = KeySuffix.hash(block.bytes(), end);
                Envelope.recipient(block, offset, entry.outbox().ids().of(named, hash).next());
            }
        }
        return key;
    }

    /** Whether a front or another domain asks this domain for an instance of a type without keys. */
    static boolean isBirthWithoutKey(Block block, int offset) {
        return Envelope.kind(block, offset) == Envelope.TRY_SPAWN
                && Id.slot(Envelope.recipient(block, offset)) == Id.ALL_SLOTS;
    }

    /** Gives such a birth its id. */
    void adoptBirth(Block block, int offset, MessageType type) {
        long recipient = Envelope.recipient(block, offset);
        RegisteredType<?> named = registry.typeOf(recipient);
        if (named == null || named.keyFormat() != null || Envelope.isFromGuest(block, offset)
                || type.codec().kind() != MessageCodec.Kind.SPAWNING || registry.spawned(type) != named) {
            throw new MalformedFrameException("A birth without a key for " + new Id<>(recipient)
                    + ", which cannot get it");
        }
        try (Entry entry = ingress.admit(Policy.LOOKUP)) {
            Envelope.recipient(block, offset, entry.outbox().ids().of(named).next());
        }
    }

    /** Whether a message sets a timer to a key, which may belong to any domain. */
    static boolean isTimerByKey(Block block, int offset) {
        return Envelope.kind(block, offset) == Envelope.SET_NAMED_TIMER
                && KeySuffix.isNamedBy(Envelope.recipient(block, offset));
    }

    /** Checks the key of such a timer, and returns where its payload ends. */
    int checkTimerKey(Block block, int offset, int from) {
        int end = offset + Envelope.length(block, offset);
        RegisteredType<?> named = registry.typeAnywhere(Envelope.recipient(block, offset));
        if (named != null) {
            return named.checkKey(block.bytes(), from, end);
        }
        if (!KeySuffix.isAt(block.bytes(), from, end)) {
            throw new MalformedFrameException("A timer by key has no key");
        }
        return (int) KeySuffix.start(block.bytes(), end);
    }

    private boolean isAllowed(Block block, int offset, MessageType type, RegisteredType<?> named) {
        boolean spawns = type.codec().kind() == MessageCodec.Kind.SPAWNING;
        byte kind = Envelope.kind(block, offset);
        return KeySuffix.isNamedBy(Envelope.recipient(block, offset)) && !Envelope.isFromGuest(block, offset)
                && spawns == (Envelope.isSpawn(kind) || kind == Envelope.FIND)
                && (!spawns || registry.spawned(type) == named);
    }
}
