package io.kay.internal.route;

import io.kay.Id;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageType;
import io.kay.internal.message.MessageTypes;
import io.kay.message.Block;

/**
 * A birth and the message or question that was sent with it, its follower. They lie next to each other in one block, and
 * their partition handles them in one step. So the birth is essential if its follower is, and only then.
 *
 * <pre>
 * | SPAWN | birth | key | MESSAGE or QUESTION, to {@link KeyedRecipient#afterBirth} | follower | key |
 * </pre>
 *
 * <p>Each has an ordinary envelope. So they are checked, converted and shown like any other message, and a build that
 * knows no pairs handles one after the other. Whoever copies messages one by one makes room for the {@link #span}.
 */
public final class BirthPair {

    private BirthPair() {}

    /** Whether a message was sent together with a birth. */
    public static boolean isFollower(byte kind, long to) {
        return (kind == Envelope.MESSAGE || kind == Envelope.QUESTION) && KeySuffix.isNamedBy(to)
                && KeyedRecipient.unmarked(to) != to;
    }

    /** Whether a pair begins at an offset. */
    public static boolean isAt(Block block, int offset) {
        int next = offset + Envelope.length(block, offset);
        return Envelope.kind(block, offset) == Envelope.SPAWN && next < block.end()
                && isFollower(Envelope.kind(block, next), Envelope.recipient(block, next))
                && KeySuffix.hash(block.bytes(), next) == KeySuffix.hash(block.bytes(),
                        next + Envelope.length(block, next));
    }

    /** Whether a pair begins at an offset, and its follower is a question. */
    public static boolean isAsked(Block block, int offset) {
        return isAt(block, offset)
                && Envelope.kind(block, offset + Envelope.length(block, offset)) == Envelope.QUESTION;
    }

    /** The type that decides the lane of the message at an offset: that of its follower, if it has one. */
    public static MessageType laneType(MessageTypes messages, Block block, int offset) {
        return messages.of(Envelope.tag(block, isAt(block, offset) ? offset + Envelope.length(block, offset) : offset));
    }

    /** The bytes of the message at an offset, and of its follower if it has one. */
    public static int span(Block block, int offset) {
        int length = Envelope.length(block, offset);
        return isAt(block, offset) ? length + Envelope.length(block, offset + length) : length;
    }

    /** The most bytes that a pair takes in a block. */
    public static int bytes(EncodedMessage birth, EncodedMessage follower) {
        return Envelope.size(Envelope.SPAWN) + birth.size() + Envelope.size(Envelope.QUESTION) + follower.size();
    }

    /** A recipient by key in another domain. A follower stays one. */
    public static long in(int domain, long to) {
        return Id.bits(domain, Id.type(to), Id.slot(to), 0);
    }
}
