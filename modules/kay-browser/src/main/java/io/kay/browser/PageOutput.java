package io.kay.browser;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.kay.MessageTooLargeException;
import io.kay.internal.message.BrowserCodec;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageType;
import io.kay.internal.message.MessageTypes;
import io.kay.message.Block;

/**
 * What a page sends to the server and to actors written in JavaScript: frames of records, as {@code frames.js} describes
 * them. The header of a record is that of an {@link Envelope}.
 */
final class PageOutput {

    /** Bytes before the payload of a record, or before the number of a question. */
    static final int HEADER = Envelope.size(Envelope.MESSAGE);

    private static final int KIND = 6;

    /** A server closes the connection at larger frames. */
    private static final int MOST_BYTES = 1 << 16;
    private static final short UNKNOWN = -1;
    private static final short NO_TAG = 0;

    private final PagePort port;
    private final Block frame;
    /** The server's tags, by tag. */
    private final short[] tags;
    private final Map<Short, MessageType> types = new HashMap<>();
    private Block record;

    PageOutput(PagePort port, PageAddress address, MessageTypes messages) {
        this.port = port;
        this.frame = Memory.block(MOST_BYTES);
        this.record = Memory.block(MOST_BYTES);
        this.tags = new short[messages.size()];
        Arrays.fill(tags, UNKNOWN);
        for (MessageType type : messages.all()) {
            Short tag = address.tags().get(type.codec().name());
            if (tag != null) {
                tags[type.tag()] = tag;
                types.put(tag, type);
            }
        }
    }

    /** Whether the server knows a message, in the same version. */
    boolean knows(MessageType type) {
        return tags[type.tag()] != UNKNOWN;
    }

    /** The type with a tag of the server, null if page and server do not both know it. */
    @Nullable
    MessageType type(short tag) {
        return types.get(tag);
    }

    void message(long to, MessageType type, Object message) {
        int start = begin(type.bound(message));
        add(name(type), tags[type.tag()], to, Envelope.MESSAGE, content(type, message, start));
    }

    void question(long to, long number, MessageType type, Object question) {
        int start = begin(Long.BYTES + type.bound(question));
        record.putLong(start, number);
        add(name(type), tags[type.tag()], to, Envelope.QUESTION, content(type, question, start + Long.BYTES));
    }

    void answer(long number, MessageType type, Object answer) {
        int start = begin(1 + type.answerBound(answer));
        record.putByte(start, Envelope.ANSWERED);
        add("The answer to " + name(type), NO_TAG, number, Envelope.ANSWER,
                type.question().writeAnswer(answer, record, start + 1));
    }

    /** @param outcome why there is no answer, as an {@link Envelope} says it */
    void noAnswer(long number, byte outcome) {
        int start = begin(1);
        record.putByte(start, outcome);
        add("No answer", NO_TAG, number, Envelope.ANSWER, start + 1);
    }

    private int begin(int bound) {
        if (record.capacity() < HEADER + bound) {
            record = Memory.block(HEADER + bound);
        }
        return HEADER;
    }

    private int content(MessageType type, Object message, int start) {
        int end = type.untyped().write(message, record, start);
        BrowserCodec browser = type.codec().browser();
        return browser == null ? end : browser.withoutCaller(record, start, end);
    }

    private static String name(MessageType type) {
        return type.codec().name();
    }

    private void add(String name, short tag, long recipient, byte kind, int end) {
        if (end > MOST_BYTES) {
            throw new MessageTooLargeException(name + " takes " + end + " bytes; at most "
                    + MOST_BYTES + " are possible between page and server: send it in parts");
        }
        Envelope.write(record, 0, end, tag, Envelope.MESSAGE, recipient, 0, 0);
        record.putByte(KIND, kind);
        if (frame.free() < end) {
            flush();
        }
        frame.copyFrom(record, 0, frame.end(), end);
        frame.append(frame.end() + end, false);
    }

    /** Sends what was gathered. */
    void flush() {
        if (frame.end() > 0) {
            port.send(frame);
            frame.clear();
        }
    }
}
