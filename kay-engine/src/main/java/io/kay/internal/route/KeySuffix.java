package io.kay.internal.route;

import java.lang.foreign.MemorySegment;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MalformedMessageException;
import io.kay.internal.row.KeyFormat;
import io.kay.internal.row.RowAccess;
import io.kay.message.Block;

/**
 * The key behind the payload of a message that was sent by key, or that creates an instance with a key. Codecs do not
 * read that far.
 *
 * <pre>
 * …   the bytes of the key, see {@link KeyFormat}
 * -40 a {@link Stamp}, if the message has one
 * -12 long the hash of the key
 * -4  int  the size of the key, plus {@link #STAMPED}
 * </pre>
 *
 * <p>The recipient of a message sent by key has version 0, which no instance has. Its slot is the lower half of the lower
 * half of the hash. So the lane of the message leads to the partition of the key in any domain, however many it has.
 */
public final class KeySuffix {

    private static final int HASH = Long.BYTES + Integer.BYTES;

    /** A bit of the size that no key sets: a stamp precedes the hash. */
    private static final int STAMPED = 1 << 30;

    /** The size of the suffix for a key that is one number. */
    static final int OF_NUMBER = Long.BYTES + HASH;

    private KeySuffix() {}

    /** Writes the suffix for a key that is one number, and returns where it ends. */
    static int write(Block block, int at, long number, long hash) {
        block.putLong(at, number);
        block.putLong(at + Long.BYTES, hash);
        block.putInt(at + 2 * Long.BYTES, Long.BYTES);
        return at + OF_NUMBER;
    }

    /** The suffix for a key. */
    public static byte[] of(byte[] key) {
        byte[] suffix = new byte[key.length + HASH];
        System.arraycopy(key, 0, suffix, 0, key.length);
        MemorySegment bytes = MemorySegment.ofArray(suffix);
        bytes.set(RowAccess.LONG, key.length, KeyFormat.hash(key));
        bytes.set(RowAccess.INT, key.length + Long.BYTES, key.length);
        return suffix;
    }

    /** The hash in a suffix that ends at an offset. */
    public static long hash(MemorySegment bytes, long end) {
        return bytes.get(RowAccess.LONG, end - HASH);
    }

    /** The size of the key in a suffix that ends at an offset. */
    public static int length(MemorySegment bytes, long end) {
        return bytes.get(RowAccess.INT, end - Integer.BYTES) & ~STAMPED;
    }

    private static boolean isStamped(MemorySegment bytes, long end) {
        return (bytes.get(RowAccess.INT, end - Integer.BYTES) & STAMPED) != 0;
    }

    private static long keyEnd(MemorySegment bytes, long end) {
        return end - HASH - (isStamped(bytes, end) ? Stamp.BYTES : 0);
    }

    /** The stamp in a suffix that ends at an offset, null if it has none. */
    public static @Nullable Stamp stamp(MemorySegment bytes, long end) {
        return isStamped(bytes, end) ? Stamp.read(bytes, keyEnd(bytes, end)) : null;
    }

    /** The stamp of the message at an offset, which may be of any kind; null if it has none. */
    public static @Nullable Stamp stampOfAny(Block block, int offset) {
        byte kind = Envelope.kind(block, offset);
        int end = offset + Envelope.length(block, offset);
        boolean mayHaveKey = Envelope.isSpawn(kind)
                || (Envelope.isFromUser(kind) && isNamedBy(Envelope.recipient(block, offset)));
        return mayHaveKey && isStamped(block.bytes(), end) && isAt(block.bytes(), offset + Envelope.size(kind), end)
                ? stamp(block.bytes(), end)
                : null;
    }

    /**
     * Adds, replaces or removes the stamp in a suffix that ends at an offset. There must be room for it.
     *
     * @return where the suffix ends now
     */
    public static int restamp(MemorySegment bytes, int end, @Nullable Stamp stamp) {
        long hash = hash(bytes, end);
        int length = length(bytes, end);
        long at = keyEnd(bytes, end);
        if (stamp != null) {
            stamp.write(bytes, at);
            at += Stamp.BYTES;
        }
        bytes.set(RowAccess.LONG, at, hash);
        bytes.set(RowAccess.INT, at + Long.BYTES, stamp == null ? length : length | STAMPED);
        return (int) at + HASH;
    }

    /** The offset of the key in a suffix that ends at an offset. */
    public static long start(MemorySegment bytes, long end) {
        return keyEnd(bytes, end) - length(bytes, end);
    }

    /** The key in a suffix that ends at an offset. */
    public static byte[] key(MemorySegment bytes, long end) {
        return bytes.asSlice(start(bytes, end), length(bytes, end)).toArray(RowAccess.BYTE);
    }

    /**
     * Checks the suffix of a message that another process sent.
     *
     * @param from where the payload of the message begins
     * @param end where the suffix ends
     * @param format that of the keys of the recipient's type
     * @return where the suffix begins
     * @throws MalformedMessageException if a byte is wrong
     */
    public static int check(MemorySegment bytes, int from, int end, KeyFormat format) {
        int length = end - from < HASH ? -1 : length(bytes, end);
        if (length < 0 || length > keyEnd(bytes, end) - from) {
            throw new MalformedMessageException(format.type(), "a key of " + length + " bytes in " + (end - from));
        }
        byte[] key = key(bytes, end);
        if (!format.isKey(key) || KeyFormat.hash(key) != hash(bytes, end)) {
            throw new MalformedMessageException(format.type(), "no key of this type, or with another hash");
        }
        return (int) start(bytes, end);
    }

    /** Whether the bytes between two offsets end with a suffix, whatever its key means. */
    public static boolean isAt(MemorySegment bytes, int from, int end) {
        int length = end - from < HASH ? -1 : length(bytes, end);
        return length >= 0 && length <= keyEnd(bytes, end) - from
                && KeyFormat.hash(key(bytes, end)) == hash(bytes, end);
    }

    /** Whether the message at an offset ends with a suffix. One to an id with version 0 only looks as if it did. */
    public static boolean follows(Block block, int offset) {
        return isAt(block.bytes(), offset + Envelope.size(Envelope.kind(block, offset)),
                offset + Envelope.length(block, offset));
    }

    /** Whether a recipient stands for whichever instance has the key behind the payload. */
    public static boolean isNamedBy(long recipient) {
        return Id.version(recipient) == 0 && Id.slot(recipient) != Id.ALL_SLOTS;
    }
}
