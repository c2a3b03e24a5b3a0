package io.kay.internal.commit;

/** The kinds of sections in a commit. Their codes are stored. */
public enum Section {

    STORE(1), TIMERS(2), MESSAGES(3), PASSES(4), REPLIES(5), PANICS(6), EXTENTS(7), CLOCK(8),
    DEFERRED(20), WAITING(21), STREAMS(9), FORWARDING(10), TRANSACTIONS(11);

    private final byte code;

    Section(int code) {
        this.code = (byte) code;
    }

    byte code() {
        return code;
    }

    /** The key of a section that belongs to one partition. */
    public static int key(int type, int partition) {
        return type << 8 | partition;
    }
}
