package io.kay.internal.route;

import io.kay.Id;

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
}
