package io.kay.internal.route;

import java.lang.foreign.MemorySegment;

import io.kay.Id;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageType;
import io.kay.internal.row.RowAccess;
import io.kay.message.Block;

/** Whichever instance has a key, as messages name it. Immutable; any thread. */
public final class KeyedRecipient {

    /** A bit of the slot that no hash sets. As part of the recipient it passes through journals, snapshots and links. */
    private static final long AFTER_BIRTH = Id.bits(0, 0, 1 << 26, 0);

    private final long to;
    private final byte[] suffix;

    KeyedRecipient(long to, byte[] suffix) {
        this.to = to;
        this.suffix = suffix;
    }

    /** The recipient in envelopes. */
    public long to() {
        return to;
    }

    /** The recipient of the follower in a {@link BirthPair}. An essential one must not overtake its birth. */
    public KeyedRecipient afterBirth() {
        return new KeyedRecipient(marked(to), suffix);
    }

    /** A recipient by key with the mark of {@link #afterBirth}. */
    static long marked(long recipient) {
        return recipient | AFTER_BIRTH;
    }

    /** A recipient by key without the mark of {@link #afterBirth}. */
    public static long unmarked(long recipient) {
        return recipient & ~AFTER_BIRTH;
    }

    /**
     * The key, to be put behind the payload; see {@link io.kay.internal.route.KeySuffix}. Not copied, never changed.
     */
    public byte[] suffix() {
        return suffix;
    }

    /** The most bytes that a message or a birth takes with its envelope and this key. */
    public int bound(MessageType type, Object message) {
        return Envelope.size(Envelope.MESSAGE) + type.bound(message) + suffix.length;
    }

    /** Writes its payload and this key behind the place of an envelope at an offset, and returns where they end. */
    int write(MessageType type, Object message, Block block, int offset) {
        int end = type.untyped().write(message, block, offset + Envelope.size(Envelope.MESSAGE));
        MemorySegment.copy(suffix, 0, block.bytes(), RowAccess.BYTE, end, suffix.length);
        return end + suffix.length;
    }
}
