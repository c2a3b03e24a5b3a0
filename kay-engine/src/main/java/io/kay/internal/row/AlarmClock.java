package io.kay.internal.row;

/** What alarms need from the runtime that holds their rows: a partition, or a page. Owner only. */
public interface AlarmClock {

    /** The time of the running or next handler, in microseconds since 1970. */
    long now();

    /** The time that {@code World.now()} gives the running handler, rounded up to microseconds. */
    default long startOfDelay() {
        return now();
    }

    /** By how many microseconds the clock of hidden alarms is behind {@link #now}: it leaves out large jumps. */
    default long expiryLag() {
        return 0;
    }

    /**
     * An alarm is about to be set for the first time, or to an earlier time than it has. Postponing and cancelling are
     * not announced: the runtime finds that out when it looks at the row.
     *
     * @param id the bits of the instance's id
     * @param due microseconds since 1970
     */
    void dueEarlier(long id, long due);
}
