package io.kay.internal.message;

import java.lang.foreign.MemorySegment;

import io.kay.message.Block;
import io.kay.message.Moment;

/**
 * The envelope before the payload of a message in a block: 16 bytes, for some kinds followed by more.
 *
 * <pre>
 *  0 int   length of envelope and payload
 *  4 short tag of the message type
 *  6 byte  kind
 *  7 byte  flags
 *  8 long  recipient: an id, or a number for ANSWER and OPERATION
 * 16 long  QUESTION, COLLECT, PAGE, TRY_SPAWN, FIND_OR_SPAWN, FIND: number of the ask; TIMED: number of the timer; ARRIVAL: number of the first message
 * 16 int   ANSWER: the asker
 * 24 int   QUESTION, COLLECT, PAGE, TRY_SPAWN, FIND_OR_SPAWN, FIND: the asker; ARRIVAL: number of messages
 * </pre>
 *
 * <p>An asker is the lane of a partition, {@link #ASKED_FROM_OUTSIDE} or {@link #COLLECTING}. If it belongs to another domain, the upper half
 * of the number says which: see {@link #askerOf}.
 *
 * <p>No write publishes a message by itself: a reader gets a whole block.
 */
public final class Envelope {

    /** A message to one instance or a broadcast. */
    public static final byte MESSAGE = 0;
    /** Creates the recipient. */
    public static final byte SPAWN = 1;
    /** A message that must be answered. */
    public static final byte QUESTION = 2;
    /** An answer, or a reason why there is none; the first byte of the payload tells which. */
    public static final byte ANSWER = 3;
    /** An operation that only this process can carry out, kept in a table under the recipient's number. */
    public static final byte OPERATION = 4;
    /** A message from a repeating timer. */
    public static final byte TIMED = 5;

    /** A question to all instances of another domain, each of which answers. */
    public static final byte COLLECT = 6;

    /** A question to the next instances of another domain. A {@link PageRequest} precedes the payload. */
    public static final byte PAGE = 7;

    /** Messages of another domain as a journal keeps them. Inboxes never contain it. */
    public static final byte ARRIVAL = 8;

    /** Creates the recipient. Its id, or the reason why it was not born, is the answer to a question from outside. */
    public static final byte TRY_SPAWN = 9;

    /** As {@link #TRY_SPAWN}. If another instance has the key already, the answer is that one's id. */
    public static final byte FIND_OR_SPAWN = 10;

    /** Another domain asks for the id of the instance with a key, if there is one. The payload is empty. */
    public static final byte FIND = 11;

    /** In a journal: the numbers of the domains that have joined after this one follow. Inboxes never contain it. */
    public static final byte SUCCESSORS = 12;
    /** Fires the timers and alarms of a partition that are due. It has no message class. */
    public static final byte TICK = 20;
    /** Sets a timer without a name. Inboxes never contain this kind or the next three; see {@code TimerCommand}. */
    public static final byte SET_TIMER = 21;
    /** Sets a named timer. */
    public static final byte SET_NAMED_TIMER = 22;
    /** Cancels a timer by its number and its message. */
    public static final byte CANCEL_TIMER = 23;
    /** Cancels a timer by its name. It has no message class. */
    public static final byte CANCEL_NAMED_TIMER = 24;

    /** In a snapshot's inbox: the {@link Moment} of the messages behind it. Without a payload, they have none. */
    public static final byte MOMENT = 30;
    /** In a journal: something other than a message has happened. Inboxes never contain it. */
    public static final byte EVENT = 31;

    /** Flag: the message waited for its recipient to be born, which will not happen. */
    private static final byte HOPELESS = 1;
    /** Flag: a guest sent the message, so it may have been made to harm. */
    private static final byte FROM_GUEST = 2;
    /** Flag: only its answer acknowledges the question, so a crash may lose it while it is unread. */
    private static final byte TRANSIENT = 4;
    /** The most attempts that an envelope counts. */
    public static final int MAX_ATTEMPTS = 7;
    /** Three bits of the flags: how often the message was parked. */
    private static final int ATTEMPTS_SHIFT = 3;
    private static final int ATTEMPTS = MAX_ATTEMPTS << ATTEMPTS_SHIFT;

    /** Flag: the answer needs no further commit. It means nothing in another process. */
    private static final byte CLEARED = 64;
    /** The same bit in a {@link #MESSAGE}: a timer has sent it to one instance. */
    private static final byte FROM_TIMER = CLEARED;
    /** Flag: kay itself retries the parked message, so it must not be handled if a later call has overtaken it. */
    private static final byte GUARDED = (byte) 128;

    /** The asker of a question from outside. */
    public static final int ASKED_FROM_OUTSIDE = -1;
    /** The lower half of an asker: its lane. A system has fewer partitions. */
    private static final int LANE = 0xFFFF;
    /** The asker of a {@link #COLLECT} or {@link #PAGE}. */
    public static final int COLLECTING = -2;

    /** First byte of an answer's payload: the answer follows. */
    public static final byte ANSWERED = 0;
    /** First byte of an answer's payload: the instance is dead. */
    public static final byte NO_INSTANCE = 1;
    /** First byte of an answer's payload: a panic prevents the answer, and its description follows. */
    public static final byte PANICKED = 2;
    /** First byte of an answer's payload: all instances of the domain have answered. */
    public static final byte ENDED = 4;
    /** First byte of an answer's payload: the build that was asked does not know the question. */
    public static final byte UNKNOWN = 3;
    /** First byte of an answer's payload: the domain has stopped before all its instances had answered. */
    public static final byte INTERRUPTED = 5;
    /** First byte of an answer's payload: the id follows of the instance that was born or found, or that of none. */
    public static final byte INSTANCE = 6;
    /** First byte of an answer's payload: another instance has the key. Its id and the name of its type follow. */
    public static final byte KEY_TAKEN = 7;
    /** First byte of an answer's payload: the handler refused the birth or the answer, and its reason follows. */
    public static final byte REFUSED = 8;

    private static final boolean LITTLE = isLittleEndian();

    private static final int TAG = 4;
    private static final int KIND = 6;
    private static final int FLAGS = 7;
    private static final int RECIPIENT = 8;
    private static final int NUMBER = 16;
    private static final int ASKER = 24;
    private static final int ANSWERED_ASKER = 16;

    private Envelope() {}

    /** Looks at a number in a block: a runtime in a browser would need much more code to say it. */
    private static boolean isLittleEndian() {
        Block one = new Block(MemorySegment.ofArray(new byte[Short.BYTES]));
        one.putShort(0, (short) 1);
        return one.getByte(0) == 1;
    }

    /** Bytes before the payload. */
    public static int size(byte kind) {
        return switch (kind) {
            case QUESTION, COLLECT, PAGE, ARRIVAL, TRY_SPAWN, FIND_OR_SPAWN, FIND -> 28;
            case TIMED -> 24;
            case ANSWER -> 20;
            case SET_TIMER, CANCEL_TIMER -> 48;
            case SET_NAMED_TIMER, CANCEL_NAMED_TIMER -> 248;
            default -> 16;
        };
    }

    /** Whether users send messages of this kind, as opposed to the engine itself. */
    public static boolean isFromUser(byte kind) {
        return kind == MESSAGE || isSpawn(kind) || kind == QUESTION || kind == TIMED || kind == FIND;
    }

    /** Whether snapshots and commits keep unread messages of this kind. Others mean nothing to another process. */
    public static boolean isStored(byte kind) {
        return isFromUser(kind) || kind == TICK;
    }

    /** Whether messages of this kind create their recipient. */
    public static boolean isSpawn(byte kind) {
        return kind == SPAWN || isAwaitedSpawn(kind);
    }

    /** Whether somebody waits for the id of the instance that messages of this kind create. */
    public static boolean isAwaitedSpawn(byte kind) {
        return kind == TRY_SPAWN || kind == FIND_OR_SPAWN;
    }

    /** Whether the answer to messages of this kind is the id of an instance. */
    public static boolean isAboutInstance(byte kind) {
        return isAwaitedSpawn(kind) || kind == FIND;
    }

    /** Writes everything except the length. The payload may already be there. */
    public static void write(Block block, int offset, short tag, byte kind, long recipient, long number, int asker) {
        write(block, offset, 0, tag, kind, recipient, number, asker);
    }

    /** Writes the whole envelope of a message of known length. The payload may already be there. */
    public static void write(Block block, int offset, int length, short tag, byte kind, long recipient, long number,
            int asker) {
        block.putLong(offset, head(length, tag, kind));
        block.putLong(offset + RECIPIENT, recipient);
        if (kind == QUESTION || kind == COLLECT || kind == PAGE || kind == ARRIVAL || isAboutInstance(kind)) {
            block.putLong(offset + NUMBER, number);
            block.putInt(offset + ASKER, asker);
        } else if (kind == TIMED) {
            block.putLong(offset + NUMBER, number);
        } else if (kind == ANSWER) {
            block.putInt(offset + ANSWERED_ASKER, asker);
        }
    }

    /** An asker of this domain, as another domain has to name it. */
    public static int askerOf(int domain, int asker) {
        return ((domain + 1) << Short.SIZE) | (asker & LANE);
    }

    /** Whether an asker belongs to another domain. */
    public static boolean isAway(int asker) {
        return asker > LANE;
    }

    /** The domain of an asker that {@linkplain #isAway belongs to another one}. */
    public static int domain(int asker) {
        return (asker >>> Short.SIZE) - 1;
    }

    /** The lower half of an asker. For a guest it is the incarnation of its domain. */
    public static int lower(int asker) {
        return asker & LANE;
    }

    /** What another domain named by {@link #askerOf}, in its own terms. */
    public static int home(int asker) {
        int lane = asker & LANE;
        return lane < (COLLECTING & LANE) ? lane : (short) lane;
    }

    /** The first eight bytes, with flags clear, as one value. */
    private static long head(int length, short tag, byte kind) {
        return LITTLE ? (long) kind << 48 | (tag & 0xFFFFL) << 32 | length
                : (long) length << 32 | (tag & 0xFFFFL) << 16 | (long) kind << 8;
    }

    /** Reads the first eight bytes of an envelope at once, for callers that need more than one of their fields. */
    public static long head(Block block, int offset) {
        return block.getLong(offset);
    }

    /** Replaces the first eight bytes of an envelope. */
    public static void head(Block block, int offset, long head) {
        block.putLong(offset, head);
    }

    /** The length in a head. */
    public static int length(long head) {
        return (int) (LITTLE ? head : head >>> 32);
    }

    /** The tag in a head. */
    public static short tag(long head) {
        return (short) (LITTLE ? head >>> 32 : head >>> 16);
    }

    /** The kind in a head. */
    public static byte kind(long head) {
        return (byte) (LITTLE ? head >>> 48 : head >>> 8);
    }

    /** Completes a message whose envelope starts at an offset. */
    public static void length(Block block, int offset, int length) {
        block.putInt(offset, length);
    }

    public static int length(Block block, int offset) {
        return block.getInt(offset);
    }

    public static short tag(Block block, int offset) {
        return block.getShort(offset + TAG);
    }

    public static byte kind(Block block, int offset) {
        return block.getByte(offset + KIND);
    }

    /** Whether the message waited in vain for its recipient to be born. */
    public static boolean hopeless(Block block, int offset) {
        return (block.getByte(offset + FLAGS) & HOPELESS) != 0;
    }

    /** Marks a message that waited for its recipient to be born, which will not happen. */
    public static void markHopeless(Block block, int offset) {
        block.putByte(offset + FLAGS, (byte) (block.getByte(offset + FLAGS) | HOPELESS));
    }

    /** Whether a guest sent the message. */
    public static boolean isFromGuest(Block block, int offset) {
        return (block.getByte(offset + FLAGS) & FROM_GUEST) != 0;
    }

    /** Marks a message that a guest sent. */
    public static void markFromGuest(Block block, int offset) {
        block.putByte(offset + FLAGS, (byte) (block.getByte(offset + FLAGS) | FROM_GUEST));
    }

    /** Whether a commit may leave the unread question out. */
    public static boolean isTransient(Block block, int offset) {
        return (block.getByte(offset + FLAGS) & TRANSIENT) != 0;
    }

    /** Marks a question that only its answer acknowledges. */
    public static void markTransient(Block block, int offset) {
        block.putByte(offset + FLAGS, (byte) (block.getByte(offset + FLAGS) | TRANSIENT));
    }

    /** Whether an answer may leave its domain without a further commit. */
    public static boolean isCleared(Block block, int offset) {
        return kind(block, offset) != MESSAGE && (block.getByte(offset + FLAGS) & CLEARED) != 0;
    }

    /** Marks an answer that shows only what is committed, and that its domain has given as the owner. */
    public static void markCleared(Block block, int offset) {
        block.putByte(offset + FLAGS, (byte) (block.getByte(offset + FLAGS) | CLEARED));
    }

    /** Whether a timer has sent a message to one instance. If that has died meanwhile, the message is void. */
    public static boolean isFromTimer(Block block, int offset) {
        return kind(block, offset) == MESSAGE && (block.getByte(offset + FLAGS) & FROM_TIMER) != 0;
    }

    /** Marks a {@link #MESSAGE} that a timer sends to one instance. */
    public static void markFromTimer(Block block, int offset) {
        block.putByte(offset + FLAGS, (byte) (block.getByte(offset + FLAGS) | FROM_TIMER));
    }

    /** How often the message was parked, up to {@link #MAX_ATTEMPTS}. */
    public static int attempts(Block block, int offset) {
        return (block.getByte(offset + FLAGS) & ATTEMPTS) >> ATTEMPTS_SHIFT;
    }

    /** Sets how often the message was parked. */
    public static void attempts(Block block, int offset, int attempts) {
        int others = block.getByte(offset + FLAGS) & ~ATTEMPTS;
        block.putByte(offset + FLAGS, (byte) (others | Math.min(attempts, MAX_ATTEMPTS) << ATTEMPTS_SHIFT));
    }

    /** Whether a head belongs to an automatic retry that no later call may have overtaken. */
    public static boolean isGuarded(long head) {
        return ((LITTLE ? head >>> 56 : head) & (GUARDED & 0xFF)) != 0;
    }

    /** The same for the message at an offset. */
    public static boolean isGuarded(Block block, int offset) {
        return (block.getByte(offset + FLAGS) & GUARDED) != 0;
    }

    /** Marks an automatic retry that no later call may have overtaken. */
    public static void markGuarded(Block block, int offset) {
        block.putByte(offset + FLAGS, (byte) (block.getByte(offset + FLAGS) | GUARDED));
    }

    /** Sets the recipient of a message. */
    public static void recipient(Block block, int offset, long recipient) {
        block.putLong(offset + RECIPIENT, recipient);
    }

    public static long recipient(Block block, int offset) {
        return block.getLong(offset + RECIPIENT);
    }

    public static long number(Block block, int offset) {
        return block.getLong(offset + NUMBER);
    }

    public static int asker(Block block, int offset) {
        return block.getInt(offset + (kind(block, offset) == ANSWER ? ANSWERED_ASKER : ASKER));
    }

    /** Makes a message from another domain one of this domain. */
    public static void adopt(Block block, int offset, short tag, long recipient) {
        block.putShort(offset + TAG, tag);
        int kept = FROM_GUEST | TRANSIENT | ATTEMPTS | GUARDED | (kind(block, offset) == MESSAGE ? FROM_TIMER : 0);
        block.putByte(offset + FLAGS, (byte) (block.getByte(offset + FLAGS) & kept));
        block.putLong(offset + RECIPIENT, recipient);
    }

    /** Gives a message another tag. */
    public static void tag(Block block, int offset, short tag) {
        block.putShort(offset + TAG, tag);
    }

    /** Sets the asker of a question or an answer. */
    public static void asker(Block block, int offset, int asker) {
        block.putInt(offset + (kind(block, offset) == ANSWER ? ANSWERED_ASKER : ASKER), asker);
    }
}
