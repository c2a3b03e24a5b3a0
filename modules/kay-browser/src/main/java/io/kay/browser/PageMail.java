package io.kay.browser;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.NoSuchInstanceException;
import io.kay.UnknownMessageException;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageType;
import io.kay.internal.message.MessageTypes;
import io.kay.message.Block;

/**
 * Brings messages to where their recipients are: to an inbox of this page, or out of it. As on a server a message is
 * written at once, so nobody keeps the object, and no component is null.
 */
final class PageMail {

    /** The asker of a question that came from outside. */
    static final int OUTSIDE = 1;
    /** The asker of a question of this page. */
    static final int INSIDE = 0;
    /** The tag of a tick, which no message has. */
    static final short TICK = -1;

    private final PagePort port;
    private final PageTypes types;
    private final MessageTypes messages;
    private final PageOutput output;
    private final PageReplies replies;
    private final PageInbox user;
    private final PageInbox essential;

    PageMail(PagePort port, PageTypes types, MessageTypes messages, PageOutput output, PageReplies replies) {
        this.port = port;
        this.types = types;
        this.messages = messages;
        this.output = output;
        this.replies = replies;
        this.user = new PageInbox();
        this.essential = new PageInbox();
    }

    MessageTypes messages() {
        return messages;
    }

    /** The block with the next message; null if none waits. Essential messages come first. */
    @Nullable
    Block next() {
        Block block = essential.next();
        return block != null ? block : user.next();
    }

    /** Whether an actor type of an address in this page understands a message. */
    boolean isUnderstood(long to, MessageType type) {
        for (PageType found : types.at(to)) {
            if (found.understands(type)) {
                return true;
            }
        }
        return false;
    }

    /** Sends a message to one instance or to many. */
    void send(long to, MessageType type, Object message) {
        boolean here = types.isHere(to);
        boolean inside = here && isUnderstood(to, type);
        boolean outside = (!here || types.isTrait(to)) && to != Id.none().bits() && output.knows(type);
        if (inside) {
            write(Envelope.MESSAGE, to, 0, INSIDE, type, message);
        }
        if (outside) {
            output.message(to, type, message);
        }
        if (!inside && !outside) {
            dead(to, type);
        }
    }

    /** Sends a message each time it is run, as the message is now. */
    Runnable later(long to, Object message) {
        MessageType type = messages.of(message);
        Block copy = encoded(type, message);
        return () -> send(to, type, type.untyped().read(copy, 0));
    }

    /** A message as it is now: a copy if its sender could still change it. */
    Object frozen(Object message) {
        MessageType type = messages.of(message);
        return type.isMutable() ? type.untyped().read(encoded(type, message), 0) : message;
    }

    /** The bytes of a message, one in each char, to compare it with another. */
    String content(Object message) {
        MessageType type = messages.of(message);
        Block block = Memory.block(type.bound(message));
        char[] bytes = new char[type.untyped().write(message, block, 0)];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (char) block.getByte(i);
        }
        return new String(bytes);
    }

    private static Block encoded(MessageType type, Object message) {
        Block block = Memory.block(type.bound(message));
        var _ = type.untyped().write(message, block, 0);
        return block;
    }

    /** Asks one instance. The answer comes later, also if there will be none. */
    void ask(long to, MessageType type, Object question, PageReplies.Asker asker, long now, long nanos) {
        if (Id.slot(to) == Id.ALL_SLOTS) {
            throw new IllegalArgumentException(new Id<>(to) + " addresses many instances, but ask is for one");
        }
        PageType asked = types.isHere(to) ? types.of(to) : null;
        if (asked != null && asked.understands(type)) {
            write(Envelope.QUESTION, to, replies.add(type, asker, now + nanos, false), INSIDE, type, question);
        } else if (asked == null && to != Id.none().bits() && output.knows(type)) {
            output.question(to, replies.add(type, asker, now + nanos, true), type, question);
        } else {
            replies.refuse(asker, asked == null && to != Id.none().bits()
                    ? new UnknownMessageException("The server does not know " + type.codec().name()
                            + ", or has another version of it; load the page anew")
                    : new NoSuchInstanceException("No instance with the id " + new Id<>(to) + " understands "
                            + type.codec().name()),
                    now);
        }
    }

    /** Waits until a time of the clock for what becomes of a birth in this page. Returns its number. */
    long expect(MessageType spawning, PageReplies.Asker asker, long until) {
        return replies.add(spawning, asker, until, false);
    }

    /**
     * Writes the answer of a handler, which is still running.
     *
     * @return tells the asker, once the handler has ended
     */
    Runnable answer(MessageType question, long number, int asker, @Nullable Object answer) {
        if (answer == null) {
            throw new NullPointerException(
                    "The answer to " + question.codec().name() + " is null; use an empty"
                            + " text or list, Id.none(), or a record that says so");
        }
        if (asker == OUTSIDE) {
            output.answer(number, question, answer);
            return () -> {
            };
        }
        Block block = Memory.block(question.answerBound(answer));
        var _ = question.question().writeAnswer(answer, block, 0);
        return () -> replies.succeed(number, question.question().readAnswer(block, 0));
    }

    /**
     * Tells an asker why there is no answer.
     *
     * @param outcome the reason for an asker outside, as an {@link Envelope} says it
     */
    void noAnswer(long number, int asker, byte outcome, Throwable reason) {
        if (asker == OUTSIDE) {
            output.noAnswer(number, outcome);
        } else {
            replies.fail(number, reason);
        }
    }

    /** Writes a message to an inbox of this page. */
    void write(byte kind, long to, long number, int asker, MessageType type, Object message) {
        int start = Envelope.size(kind);
        PageInbox inbox = inbox(to, type);
        Block block = inbox.room(start + type.bound(message));
        int at = block.end();
        int end = type.untyped().write(message, block, at + start);
        Envelope.write(block, at, end - at, type.tag(), kind, to, number, asker);
        block.append(end, Envelope.isSpawn(kind));
    }

    /** Puts a tick behind the messages that wait. */
    void tick() {
        int length = Envelope.size(Envelope.MESSAGE);
        Block block = user.room(length);
        Envelope.write(block, block.end(), length, TICK, Envelope.MESSAGE, 0, 0, INSIDE);
        block.append(block.end() + length, false);
    }

    /** Copies a message from outside to an inbox of this page. */
    void copy(byte kind, long to, long number, MessageType type, Block from, int offset, int length) {
        int start = Envelope.size(kind);
        Block block = inbox(to, type).room(start + length);
        int at = block.end();
        block.copyFrom(from, offset, at + start, length);
        Envelope.write(block, at, start + length, type.tag(), kind, to, number, OUTSIDE);
        block.append(at + start + length, false);
    }

    /** An essential message does not overtake the birth of its recipient. */
    private PageInbox inbox(long to, MessageType type) {
        PageType recipient = types.of(to);
        return type.essential() && (recipient == null || !recipient.instances().isUnborn(to)) ? essential : user;
    }

    /** A message has found nobody. */
    void dead(long to, MessageType type) {
        port.log("Nobody in this page has the id " + new Id<>(to) + " and understands " + type.codec().name()
                + ", and the server cannot be sent it");
    }
}
