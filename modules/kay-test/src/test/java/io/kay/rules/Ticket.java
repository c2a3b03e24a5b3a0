package io.kay.rules;

/**
 * Names one message or call.
 *
 * @param sender the number of a process, whose threads take turns, or from {@link #FIRST_DESK} on that of a desk
 * @param number rises with each ticket of the sender
 */
record Ticket(int sender, int number, Kind kind) {

    static final int FIRST_DESK = 10;

    enum Kind {
        PLAIN,
        /** It may overtake others. */
        ESSENTIAL,
        /** Its handler calls another desk. */
        CALLING,
        /** A message to another desk brings it, by a call. So it may come late, and pass a message that calls too. */
        FORWARDED_BY_SEND,
        /** It takes a detour, or waits for a timer. */
        UNORDERED
    }

    static Ticket of(long bits) {
        return new Ticket((int) (bits / 1_000_000), (int) (bits / 10 % 100_000), Kind.values()[(int) (bits % 10)]);
    }

    @SuppressWarnings("EnumOrdinal") // nothing outlasts the run
    long bits() {
        return sender * 1_000_000L + number * 10L + kind.ordinal();
    }

    /**
     * Whether an instance that gets both must get this one first.
     *
     * @param oneDomain essential messages take a stream of their own to another domain
     */
    boolean precedes(Ticket other, boolean oneDomain) {
        if (sender != other.sender || number >= other.number || other.kind == Kind.UNORDERED) {
            return false;
        }
        return switch (kind) {
            case PLAIN -> other.kind != Kind.ESSENTIAL;
            case ESSENTIAL -> oneDomain || other.kind == Kind.ESSENTIAL;
            case CALLING -> other.kind == Kind.PLAIN || other.kind == Kind.CALLING;
            case FORWARDED_BY_SEND, UNORDERED -> false;
        };
    }
}
