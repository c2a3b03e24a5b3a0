package io.kay.internal.memory;

/**
 * How full the memory may get for each kind of work. What lies above {@link #NEW_WORK} is the reserve: work that was
 * acknowledged, or that makes room, must still find memory when new work finds none. Only messages get the last 1/16.
 */
public enum Watermark {

    /** Calls whose failure loses nothing, and all calls under the policy panic. */
    NEW_WORK(24),
    /** From here on, kay's own actors get no new work. */
    NEW_OWN_WORK(25),
    /** Messages whose senders cannot be told of a failure. */
    ACCEPTED(26),
    /** Handlers that may end their instance, and the events and tasks for a short queue. */
    DEATHS(27),
    /** Parked messages. A state beyond this mark may not fit at the next start. */
    PARKED(28),
    /** The events and tasks of handlers that may end their instance, which must get past the parked messages. */
    EVENTS_OF_DEATHS(29),
    /** What kay's own actors need to finish their work. */
    OWN_WORK(30);

    private static final int WHOLE = 32;

    private final int parts;

    Watermark(int parts) {
        this.parts = parts;
    }

    /** The mark in bytes. */
    long of(long limit) {
        return limit / WHOLE * parts;
    }
}
