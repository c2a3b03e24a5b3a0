package io.kay.internal.turn.run;

import io.kay.Id;
import io.kay.internal.door.Durability;
import io.kay.internal.message.Envelope;
import io.kay.internal.reply.PendingAsks;
import io.kay.internal.route.Attempts;
import io.kay.internal.route.BirthPair;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.KeyHomes;
import io.kay.internal.route.KeySuffix;
import io.kay.internal.route.Outbox;
import io.kay.internal.route.Registry;
import io.kay.internal.route.Stamp;
import io.kay.internal.turn.TurnState;
import io.kay.message.Block;

/**
 * Passes messages by key on to the domain that has taken over the key, if no instance here has it; see {@link KeyHomes}.
 * Owner only.
 */
final class KeyForwarder {

    private final TurnState turn;
    private final Registry registry;
    private final Durability durability;

    KeyForwarder(TurnState turn, Registry registry, Durability durability) {
        this.turn = turn;
        this.registry = registry;
        this.durability = durability;
    }

    /**
     * Passes on the message at an offset, as nobody here has its key. Returns false if no other domain may have an instance
     * with the key.
     */
    boolean pass(Block block, int offset) {
        long hash = KeySuffix.hash(block.bytes(), offset + Envelope.length(block, offset));
        int next = next(block, offset);
        if (next == KeyHomes.NONE) {
            return false;
        }
        turn.counters().forwarded++;
        long to = turn.type().keyedIn(next, hash);
        EncodedMessage message = EncodedMessage.at(registry.messages().of(Envelope.tag(block, offset)), block, offset);
        Outbox outbox = turn.runner().outbox();
        byte kind = Envelope.kind(block, offset);
        if (BirthPair.isFollower(kind, Envelope.recipient(block, offset))) {
            to = BirthPair.in(next, Envelope.recipient(block, offset));
        } else if (BirthPair.isAt(block, offset)) {
            message = message.inLaneOf(BirthPair.laneType(registry.messages(), block, offset));
            outbox.reservePair(registry.lane(to, message.type()), BirthPair.span(block, offset));
        }
        if (Envelope.attempts(block, offset) > 0) {
            Attempts.send(outbox, registry, kind, to, message, Envelope.attempts(block, offset),
                    Envelope.isGuarded(block, offset));
        } else if (Envelope.isFromTimer(block, offset)) {
            outbox.sendFromTimer(to, message);
        } else if (kind == Envelope.MESSAGE) {
            outbox.send(to, message);
        } else {
            boolean awaited = kind != Envelope.SPAWN;
            int lane = kind == Envelope.FIND ? registry.userLaneAway(to) : registry.lane(to, message.type());
            outbox.put(kind, lane, to, message,
                    awaited ? Envelope.number(block, offset) : PendingAsks.NOBODY,
                    awaited ? asker(block, offset) : Envelope.ASKED_FROM_OUTSIDE);
        }
        return true;
    }

    private int asker(Block block, int offset) {
        int asker = Envelope.asker(block, offset);
        return asker == Envelope.ASKED_FROM_OUTSIDE ? durability.forwardedAsker(registry.domain()) : asker;
    }

    /** A stamp names the next domain, so a replay forwards to the one that knows the duplicate. */
    private int next(Block block, int offset) {
        long hash = shardHash(block, offset);
        KeyHomes homes = registry.homes();
        int lane = turn.mailbox().lane();
        byte kind = Envelope.kind(block, offset);
        Stamp stamp = KeySuffix.stamp(block.bytes(), offset + Envelope.length(block, offset));
        if (stamp == null || stamp.to() == KeyHomes.NONE) {
            return homes.next(hash, lane);
        }
        if (stamp.to() == Stamp.UNROUTED) {
            int first = turn.type().firstHome(block.bytes(), offset + Envelope.length(block, offset));
            return first == registry.domain() ? homes.next(hash, lane) : first;
        }
        if (Envelope.isSpawn(kind)) {
            homes.successors().learn(lane, stamp.to()); // no birth with this key may stay here from now on
        }
        return stamp.to();
    }

    /** Whether an instance with the key of the message at an offset would be born in this domain. */
    boolean isLast(Block block, int offset) {
        return KeySuffix.follows(block, offset)
                && registry.homes().next(shardHash(block, offset), turn.mailbox().lane()) == KeyHomes.NONE;
    }

    private long shardHash(Block block, int offset) {
        return turn.type().shardHash(block.bytes(), offset + Envelope.length(block, offset));
    }

    /** As {@link #pass}, for a message whose recipient may also be named by an id. */
    boolean passIfByKey(Block block, int offset) {
        long recipient = Envelope.recipient(block, offset);
        return KeySuffix.isNamedBy(recipient) && Id.domain(recipient) == registry.domain()
                && !Envelope.isFromGuest(block, offset) && turn.store().keys() != null
                && KeySuffix.follows(block, offset) && pass(block, offset);
    }
}
