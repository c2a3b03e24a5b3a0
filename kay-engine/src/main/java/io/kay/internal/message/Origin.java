package io.kay.internal.message;

import io.kay.message.Block;

/** Who has filled a block, as a number. Only inspection reads it; it is neither stored nor sent to other domains. */
public final class Origin {

    public static final int UNKNOWN = 0;
    /** Code that is no handler. */
    public static final int OUTSIDE = -1;
    public static final int TIMER = -2;
    public static final int GUEST = -3;
    private static final int DOMAIN_ZERO = -4;

    private Origin() {}

    /** The handlers of the actor type with a number. */
    public static int ofType(int type) {
        return type + 1;
    }

    /** Another domain. */
    public static int ofDomain(int domain) {
        return DOMAIN_ZERO - domain;
    }

    /** The origin of one message: guests share their blocks with external threads. */
    public static int of(Block block, int offset) {
        return Envelope.isFromGuest(block, offset) ? GUEST : block.origin();
    }

    /** The number of the actor type; negative for other origins. */
    public static int type(int origin) {
        return origin - 1;
    }

    /** The number of the domain; negative for other origins. */
    public static int domain(int origin) {
        return DOMAIN_ZERO - origin;
    }
}
