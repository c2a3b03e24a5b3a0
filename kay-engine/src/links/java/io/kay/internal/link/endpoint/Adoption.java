package io.kay.internal.link.endpoint;

import java.util.ArrayDeque;
import java.util.Map;
import java.util.Queue;

import io.kay.Id;
import io.kay.internal.link.MalformedFrameException;
import io.kay.internal.link.PeerMessages;
import io.kay.internal.link.stream.UnreadableMessageException;
import io.kay.internal.message.BrowserCodec;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MalformedMessageException;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.message.MessageTypes;
import io.kay.internal.message.PageRequest;
import io.kay.internal.timer.TimerCommand;
import io.kay.message.Block;

/**
 * Checks the messages of another domain and gives them the tags of this build. A block that passes can be read without
 * further checks. One thread at a time.
 */
final class Adoption {

    private final MessageTypes messages;
    private final KeyArrivals keys;
    private final ForeignMessages foreign;
    /** Names of the classes that this build does not know, of the last block, message by message. */
    private final Queue<String> unknown = new ArrayDeque<>();
    private boolean byKey;
    /** As {@link FrameTranslation#tags}, of the last block. */
    private Map<Integer, Short> converted = Map.of();

    Adoption(MessageTypes messages, KeyArrivals keys, ForeignMessages foreign) {
        this.messages = messages;
        this.keys = keys;
        this.foreign = foreign;
    }

    /**
     * Adopts all messages of a block. Those that this build does not know get the tag {@link PeerMessages#UNKNOWN}.
     *
     * @throws MalformedFrameException if a byte is wrong
     * @throws UnreadableMessageException if one of them must wait for another build
     */
    void adoptAll(Block block, PeerMessages theirs, Map<Integer, Short> convertedTags) {
        converted = convertedTags;
        unknown.clear();
        byKey = false;
        try {
            int offset = 0;
            while (offset < block.end()) {
                long sent = head(block, offset);
                adopt(block, offset, theirs);
                // Where handlers differ, each recipient counts. Where classes differ, each payload does.
                offset = theirs.otherKeys().isEmpty() && converted.isEmpty() ? adoptFollowers(block, offset, sent)
                        : offset + Envelope.length(block, offset);
            }
        } catch (MalformedMessageException e) {
            throw new MalformedFrameException(String.valueOf(e.getMessage()));
        }
    }

    /** Whether the last block has messages by key. */
    boolean hasKeys() {
        return byKey;
    }

    /** The class name of the next message or birth of the last block that this build does not know. */
    String nextUnknown() {
        return unknown.remove();
    }

    private static long head(Block block, int offset) {
        int left = block.end() - offset;
        if (left < Envelope.size(Envelope.MESSAGE)) {
            throw new MalformedFrameException("A frame ends with " + left + " bytes that are no message");
        }
        return Envelope.head(block, offset);
    }

    private static boolean travels(byte kind) {
        return switch (kind) {
            case Envelope.MESSAGE, Envelope.QUESTION, Envelope.ANSWER, Envelope.COLLECT, Envelope.PAGE -> true;
            case Envelope.SET_NAMED_TIMER, Envelope.CANCEL_NAMED_TIMER -> true;
            default -> Envelope.isSpawn(kind) || kind == Envelope.FIND;
        };
    }

    /** The bytes before those that a codec reads. */
    static int payloadOffset(byte kind) {
        return Envelope.size(kind) + (kind == Envelope.ANSWER ? 1 : kind == Envelope.PAGE ? PageRequest.BYTES : 0);
    }

    private void adopt(Block block, int offset, PeerMessages theirs) {
        byte kind = Envelope.kind(block, offset);
        if (!travels(kind)) {
            throw new MalformedFrameException("A message of kind " + kind + " cannot come from another domain");
        }
        int left = block.end() - offset;
        int length = Envelope.length(block, offset);
        int payload = payloadOffset(kind);
        if (length < payload || length > left) {
            throw new MalformedFrameException("A message of " + length + " bytes in " + left);
        }
        if (TimerCommand.isNamed(kind) && !TimerCommand.isWellFormed(block, offset)) {
            throw new MalformedFrameException("A named timer has an impossible name or time");
        }
        if (kind == Envelope.CANCEL_NAMED_TIMER) {
            Envelope.adopt(block, offset, (short) 0, Id.none().bits());
            return;
        }
        short sent = Envelope.tag(block, offset);
        short known = converted.isEmpty() ? theirs.tag(sent) : converted.getOrDefault(offset, theirs.tag(sent));
        boolean foreignKey = keys.isForeign(block, offset, offset + payload, theirs);
        short tag = foreignKey || (known != PeerMessages.UNKNOWN && !isHandled(block, offset, known, theirs))
                ? PeerMessages.UNKNOWN
                : known;
        Envelope.adopt(block, offset, tag, Envelope.recipient(block, offset));
        if (tag != PeerMessages.UNKNOWN) {
            checkPayload(block, offset, offset + payload, offset + length);
        } else if (kind == Envelope.MESSAGE || kind == Envelope.SPAWN
                || kind == Envelope.SET_NAMED_TIMER) { // nobody reads its payload
            String name = foreignKey ? theirs.name(sent) + " with another @Key" : theirs.name(sent);
            if (foreign.mustWait(block, offset, theirs.name(sent), theirs)) {
                throw new UnreadableMessageException(name);
            }
            unknown.add(name);
        } else if (kind == Envelope.ANSWER && block.getByte(offset + payload - 1) == Envelope.ANSWERED) {
            // The call has taken effect. UNKNOWN without a payload would mean that nothing was done.
            block.putByte(offset + payload - 1, length > payload ? Envelope.UNKNOWN : Envelope.INTERRUPTED);
        }
    }

    private boolean isHandled(Block block, int offset, short tag, PeerMessages theirs) {
        return !isRefused(block, offset, tag)
                && (theirs.otherKeys().isEmpty() || !foreign.lacksHandler(block, offset, messages.of(tag), theirs));
    }

    /** Whether a guest of another build has sent what guests of this build may not send. */
    private boolean isRefused(Block block, int offset, short tag) {
        BrowserCodec browser = messages.of(tag).codec().browser();
        return Envelope.isFromGuest(block, offset) && (browser == null || browser.authority() == null);
    }

    private void checkPayload(Block block, int offset, int from, int end) {
        byte kind = Envelope.kind(block, offset);
        short tag = Envelope.tag(block, offset);
        int to = end;
        if (KeyArrivals.isBirthWithoutKey(block, offset)) {
            keys.adoptBirth(block, offset, messages.of(tag));
        } else if (KeyArrivals.isByKey(block, offset, kind)) {
            to = keys.adopt(block, offset, from, messages.of(tag));
            byKey = true;
        } else if (KeyArrivals.isTimerByKey(block, offset)) {
            to = keys.checkTimerKey(block, offset, from);
        }
        if (kind == Envelope.FIND) {
            checkEnd(from, to);
        } else if (kind != Envelope.ANSWER) {
            checkEnd(messages.of(tag).codec().check(block, from, to), to);
        } else if (block.getByte(from - 1) == Envelope.ANSWERED) {
            checkEnd(messages.of(tag).question().checkAnswer(block, from, to), to);
        }
    }

    private static void checkEnd(int end, int expected) {
        if (end != expected) {
            throw new MalformedFrameException("A message ends " + (expected - end) + " bytes before its envelope");
        }
    }

    /**
     * Adopts the messages by id that follow an adopted one and have its {@linkplain Envelope#head(Block, int) head}. Their
     * length, tag, kind and flags have passed already, so only their payloads are checked.
     *
     * @param sent the head of the first one before it was adopted
     * @return the offset after the last of them
     */
    private int adoptFollowers(Block block, int first, long sent) {
        long adopted = Envelope.head(block, first);
        int length = Envelope.length(adopted);
        int offset = first + length;
        if (Envelope.kind(adopted) != Envelope.MESSAGE || Envelope.tag(adopted) == PeerMessages.UNKNOWN) {
            return offset;
        }
        MessageCodec<?> codec = messages.of(Envelope.tag(adopted)).codec();
        int last = block.end() - length;
        while (offset <= last && Envelope.head(block, offset) == sent
                && !KeyArrivals.isByKey(block, offset, Envelope.MESSAGE)) {
            Envelope.head(block, offset, adopted);
            checkEnd(codec.check(block, offset + Envelope.size(Envelope.MESSAGE), offset + length), offset + length);
            offset += length;
        }
        return offset;
    }
}
