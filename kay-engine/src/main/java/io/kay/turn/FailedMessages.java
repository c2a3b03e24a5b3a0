package io.kay.turn;

import io.kay.failure.HandlerFailedException;
import io.kay.message.Block;
import io.kay.message.Envelope;
import io.kay.message.MessageType;
import io.kay.message.MessageTypes;
import io.kay.route.BirthPair;
import io.kay.route.EncodedMessage;

/**
 * Finds out from the envelope who waits for a message whose call has failed under the policy undo, and ends it accordingly.
 * Owner only.
 *
 * <pre>
 * question, awaited birth     the asker is told; nobody is born
 * birth with a question       the asker of the question is told; nobody is born
 * birth with a message        both are parked; nobody is born
 * any other birth             its id is in use, so the instance is held
 * one-way message             it is parked
 * </pre>
 */
final class FailedMessages {

    private final FailedCalls calls;
    private final Births births;
    private final BirthWaitlist waitlist;
    private final Answers answers;
    private final MessageTypes messages;

    FailedMessages(FailedCalls calls, Births births, BirthWaitlist waitlist, Answers answers, MessageTypes messages) {
        this.calls = calls;
        this.births = births;
        this.waitlist = waitlist;
        this.answers = answers;
        this.messages = messages;
    }

    /**
     * Whether the message at an offset ends here. It ends as without the policy if a page sent it, or if it is refused and
     * that loses nothing: the asker is told, a request id remembers it, or it is only a birth.
     */
    boolean takes(Throwable thrown, Block block, int offset) {
        byte kind = Envelope.kind(block, offset);
        if (Envelope.isFromGuest(block, offset) && GuestFailures.isGuestsFault(thrown)) {
            return false;
        }
        if (!FailedCalls.isRefusal(thrown, type(block, offset))) {
            return true;
        }
        if (Envelope.isSpawn(kind)) {
            return BirthPair.isAt(block, offset) && !Births.isAskedWith(block, offset);
        }
        return kind != Envelope.QUESTION
                && !calls.isRemembered(thrown, EncodedMessage.at(type(block, offset), block, offset));
    }

    /** Ends the message at an offset. Returns whether the follower of a birth has ended with it. */
    boolean end(Throwable thrown, long recipient, Block block, int offset) {
        byte kind = Envelope.kind(block, offset);
        EncodedMessage message = EncodedMessage.at(type(block, offset), block, offset);
        if (kind == Envelope.SPAWN) {
            return endBirth(thrown, recipient, message, block, offset);
        }
        if (kind == Envelope.QUESTION) {
            tell(calls.asked(thrown, recipient, message), block, offset);
        } else if (Envelope.isAwaitedSpawn(kind)) {
            HandlerFailedException failure = calls.asked(thrown, recipient, message);
            births.end(recipient);
            tell(failure, block, offset);
        } else {
            var _ = calls.sent(thrown, recipient, message, Parking.letter(block, offset));
        }
        return false;
    }

    private boolean endBirth(Throwable thrown, long id, EncodedMessage birth, Block block, int offset) {
        if (Births.isAskedWith(block, offset)) {
            HandlerFailedException failure = calls.asked(thrown, id, birth);
            births.end(id);
            tell(failure, block, offset + Envelope.length(block, offset));
            return true;
        }
        if (calls.sent(thrown, id, birth, BirthPair.isAt(block, offset) ? Parking.letter(block, offset) : null)) {
            births.end(id);
            return true;
        }
        waitlist.born(id); // as after any panic of a birth, the row stays for essential messages
        return false;
    }

    private void tell(HandlerFailedException failure, Block block, int question) {
        answers.failed(type(block, question), Envelope.asker(block, question), Envelope.number(block, question),
                failure);
    }

    private MessageType type(Block block, int offset) {
        return messages.of(Envelope.tag(block, offset));
    }
}
