package io.kay.internal.link.endpoint;

import io.kay.Id;
import io.kay.internal.link.PeerMessages;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageType;
import io.kay.internal.route.HandlerLists;
import io.kay.internal.route.OtherDomains;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;
import io.kay.message.Block;

/** Decides about the messages of another build that this one cannot handle. Any thread. */
final class ForeignMessages {

    private final Registry registry;
    private final boolean front;

    /** @param front whether this is a front, where messages are only for pages */
    ForeignMessages(Registry registry, boolean front) {
        this.registry = registry;
        this.front = front;
    }

    /** Whether both builds know the class of a message, but only the sender's has a handler in its recipient. */
    boolean lacksHandler(Block block, int offset, MessageType type, PeerMessages theirs) {
        if (Envelope.kind(block, offset) == Envelope.ANSWER) {
            return false;
        }
        long to = Envelope.recipient(block, offset);
        String name = type.codec().name();
        RegisteredType<?> named = registry.typeAnywhere(to);
        if (named != null) {
            return lacksHandler(named, type, theirs);
        }
        boolean many = Id.slot(to) == Id.ALL_SLOTS;
        if (many && registry.types().stream().anyMatch(own -> lacksHandler(own, type, theirs))) {
            return true;
        }
        // A question to all instances of a type that only the other build has simply gets no answer from here.
        return !registry.livesAtGuests(to)
                && (!many || (Envelope.kind(block, offset) == Envelope.MESSAGE && isForNobody(to)))
                && HandlerLists.hasHandlerInOtherType(theirs.otherKeys(), registry, name);
    }

    private static boolean lacksHandler(RegisteredType<?> recipient, MessageType type, PeerMessages theirs) {
        return !recipient.understands(type)
                && HandlerLists.hasHandler(theirs.otherKeys(), recipient.name(), type.codec().name());
    }

    /**
     * Whether a message, birth or timer that this build cannot handle must wait for one that can. What comes from a
     * page or goes to one does not: nobody has acknowledged it, and a page must not hold up a stream.
     */
    boolean mustWait(Block block, int offset, String className, PeerMessages theirs) {
        long to = Envelope.recipient(block, offset);
        if (front || Envelope.isFromGuest(block, offset)) {
            return false;
        }
        if (Envelope.kind(block, offset) != Envelope.MESSAGE) {
            return true;
        }
        if (OtherDomains.isGuest(Id.domain(to))) {
            return false;
        }
        // A type may have the trait of a broadcast only in the other build.
        return !isForNobody(to) || registry.types()
                .stream()
                .anyMatch(own -> HandlerLists.hasHandler(theirs.otherKeys(), own.name(), className));
    }

    /** Whether an address means all instances of types that cannot have any here. */
    boolean isForNobody(long to) {
        return Id.slot(to) == Id.ALL_SLOTS && registry.isHere(to) && registry.mailboxesOf(to).isEmpty();
    }
}
