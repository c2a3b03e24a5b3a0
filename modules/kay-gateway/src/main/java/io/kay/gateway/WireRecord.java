package io.kay.gateway;

import java.nio.ByteBuffer;

import io.kay.internal.message.BlockCheck;
import io.kay.internal.message.MalformedMessageException;
import io.kay.message.Block;

/**
 * The records of which frames consist, in both directions. Values are little-endian.
 *
 * <pre>
 *  0 int   length of the whole record
 *  4 short tag of the message class; 0 for kinds without one
 *  6 byte  kind
 *  7 byte  flags, 0
 *  8 long  recipient; for an answer the number of the question
 * 16       QUESTION: its number as a long, then the message; ANSWER: the outcome as a byte, then the value
 * </pre>
 */
public final class WireRecord {

    static final byte MESSAGE = 0;
    static final byte QUESTION = 2;
    static final byte ANSWER = 3;
    /** The first record in both directions, see {@link Hello}. */
    static final byte HELLO = 16;
    /** To a page: its messages of this class were refused. A {@link PageRefusal} follows as a byte, perhaps a text. */
    static final byte REFUSED = 17;
    /** From a page: an actor failed. The type, the message and the error follow as texts. */
    static final byte PANIC = 18;
    /** From a page: it is about to close. */
    static final byte BYE = 19;
    /** From a page: tags of classes that it does not know, as an int for their number and a short each. */
    static final byte UNKNOWN_TAGS = 20;

    /** In both directions: the recipient is the number of frames that have arrived. They are not sent again. */
    static final byte RECEIVED = 21;
    /** From a page: it wants a {@link #RECEIVED} as a heartbeat. Scripts cannot see the pings of a WebSocket. */
    static final byte PING = 22;
    /** From a page: of the recipient only the type counts, and a {@link PageKey} precedes the message. */
    static final byte MESSAGE_BY_KEY = 23;
    /** From a page: likewise, with the key between the number and the question. */
    static final byte QUESTION_BY_KEY = 24;

    /** The largest frame that a page may send. Pages know this limit, so it cannot be set. */
    public static final int FRAME_BYTES = 64 << 10;

    public static final int HEADER = 16;

    /** Outcome of a question: the value follows. */
    static final byte ANSWERED = 0;
    /** Outcome of a question: no instance has the address. */
    static final byte NOBODY = 1;
    /** Outcome of a question: a panic prevents the answer. */
    static final byte PANICKED = 2;
    /** Outcome of a question: the other side refused it. The reason may follow, as in {@link #REFUSED}. */
    static final byte REJECTED = 3;
    /** Outcome of a question: the handler refused to answer, and its reason follows as text. */
    static final byte REFUSED_BY_HANDLER = 8;

    private static final int FLAGS = 7;

    private WireRecord() {}

    /**
     * The length of the record of a page at an offset.
     *
     * @param end of the frame
     * @throws MalformedMessageException if there is no whole record
     */
    static int length(Block frame, int at, int end) {
        BlockCheck.bytes(at, end, HEADER, "record");
        int length = frame.getInt(at);
        if (length < HEADER || length > end - at || frame.getByte(at + FLAGS) != 0) {
            throw new MalformedMessageException("record", "its length or flags are wrong");
        }
        return length;
    }

    /** Writes the header of a record. */
    static void header(ByteBuffer to, int length, short tag, byte kind, long recipient) {
        to.putInt(length).putShort(tag).put(kind).put((byte) 0).putLong(recipient);
    }
}
