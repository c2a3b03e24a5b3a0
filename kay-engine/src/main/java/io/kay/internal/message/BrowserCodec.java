package io.kay.internal.message;

import org.jspecify.annotations.Nullable;

import io.kay.message.Block;

/**
 * What pages in browsers have to do with a message class: who may send it, and the check of what was sent. Pages write
 * the same bytes as {@link MessageCodec}, but leave out the name of the caller. Generated, stateless, usable by any
 * thread.
 */
public abstract class BrowserCodec {

    /** Whoever writes a message knows what is in it. */
    private static final BrowserIds ANY_ID = new BrowserIds() {
        @Override
        public void ofPage(long id, Class<?> type, String component) {}

        @Override
        public void ofServer(long id, Class<?> type, String component) {}

        @Override
        public void ofPageOrServer(long id, Class<?> type, String component) {}
    };

    private final @Nullable String authority;
    private final boolean received;
    private final long hash;
    private final int callerLength;

    /** For generated code. The methods of the same names describe the parameters. */
    protected BrowserCodec(@Nullable String authority, boolean received, long hash, int callerLength) {
        this.authority = authority;
        this.received = received;
        this.hash = hash;
        this.callerLength = callerLength;
    }

    /** The authority that a page needs to send the message; empty if it needs none, null if no page may send it. */
    public final @Nullable String authority() {
        return authority;
    }

    /** Whether the message is for actors in pages, so that a server may send it to them. */
    public final boolean received() {
        return received;
    }

    /**
     * Identifies the class name, the kind and the components as pages know them. A page and a server with the same hash
     * understand each other.
     */
    public final long hash() {
        return hash;
    }

    /** The most {@code char}s that the name of the caller may have; 0 if the message does not contain it. */
    public final int callerLength() {
        return callerLength;
    }

    /** Whether a newer message replaces one that has not been sent to the page yet, if both have the same key. */
    public boolean latest() {
        return false;
    }

    /**
     * The offset of the key in a message that {@link MessageCodec#write} wrote.
     *
     * @param from the offset of the message
     * @param to the offset after the message
     */
    public int keyStart(Block block, int from, int to) {
        return from;
    }

    /**
     * The offset after the key, which is empty if the latest message counts alone.
     *
     * @param from the offset of the key
     * @param to the offset after the message
     */
    public int keyEnd(Block block, int from, int to) {
        return from;
    }

    /**
     * Checks what a page sent, like {@link MessageCodec#check}, and the ids in it. Then copies it, with the name of the
     * caller where it belongs, so that {@link MessageCodec#read} can read the copy. The target needs room for the message
     * and {@link Block#stringBound} of the name.
     *
     * @param from the offset of the message
     * @param to the offset after the message
     * @param caller the name, at most {@link #callerLength} long; ignored if the message does not contain it
     * @return the offset after the copy
     * @throws MalformedMessageException if there is no message, if an id is refused, or if no page may send the message
     */
    public final int accept(Block source, int from, int to, BrowserIds ids, String caller, Block target, int offset) {
        if (check(source, from, to, ids) != to) {
            throw new MalformedMessageException("The message", "bytes are left over after its last component");
        }
        if (callerLength == 0) {
            target.copyFrom(source, from, offset, to - from);
            return offset + to - from;
        }
        int gap = callerOffset(source, from, to, ids);
        target.copyFrom(source, from, offset, gap - from);
        target.seek(offset + gap - from);
        target.putString(caller);
        int rest = target.cursor();
        target.copyFrom(source, gap, rest, to - gap);
        return rest + to - gap;
    }

    /**
     * For pages that are written in Java: cuts the name of the caller out of a message that {@link MessageCodec#write}
     * wrote. The server fills it in.
     *
     * @param from the offset of the message
     * @param to the offset after the message
     * @return the offset after what is left
     */
    public final int withoutCaller(Block block, int from, int to) {
        if (callerLength == 0) {
            return to;
        }
        int gap = callerOffset(block, from, to, ANY_ID);
        int rest = gap + Integer.BYTES + (int) block.stringSize(gap);
        block.copyFrom(block, rest, gap, to - rest);
        return gap + to - rest;
    }

    /** For generated code: checks a message without the name of the caller, and returns the offset after it. */
    protected int check(Block block, int from, int to, BrowserIds ids) {
        throw new MalformedMessageException("The message", "no page may send it");
    }

    /** For generated code: the offset in a checked message at which the name of the caller is missing. */
    protected int callerOffset(Block block, int from, int to, BrowserIds ids) {
        return to;
    }

    /**
     * Checks what a page answered to this question, like {@link QuestionCodec#checkAnswer}, and the ids in it.
     *
     * @return the offset after the answer, at most {@code to}
     * @throws MalformedMessageException if there is no answer, if an id is refused, or if no page may answer
     */
    public int checkAnswer(Block block, int from, int to, BrowserIds ids) {
        throw new MalformedMessageException("The answer", "no page may give it");
    }
}
