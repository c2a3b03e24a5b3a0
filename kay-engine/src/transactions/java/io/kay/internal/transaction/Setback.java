package io.kay.internal.transaction;

/**
 * Why an attempt has ended without an outcome.
 *
 * @param reason completes "it was waiting for", or names the handler that has diverged
 */
public record Setback(Kind kind, String reason) {

    public static final Setback WOUNDED = new Setback(Kind.CONFLICT, "older transactions on the same instances");
    /** It waits for an earlier message whose transaction is younger. Its next attempt is younger than that. */
    public static final Setback TOO_OLD = new Setback(Kind.CONFLICT, "messages that were sent before it");
    /** A younger transaction waits for it. That ends no attempt by itself, but together with {@link #TOO_OLD}. */
    static final Setback AWAITED = new Setback(Kind.CONFLICT, "younger transactions");
    static final Setback LOST_LOCKS = new Setback(Kind.CONFLICT, "a domain that has restarted or lost its link");

    /** Their order is part of the protocol. */
    public enum Kind {
        /** The next attempt may begin at once. */
        CONFLICT,
        /** The next attempt begins after a pause. */
        BUSY,
        /** A call or a vote may have been lost. */
        STALLED,
        /** A handler has not repeated the calls of its run before. */
        DIVERGED,
        TIMEOUT
    }

    public static Setback busy(String reason) {
        return new Setback(Kind.BUSY, reason);
    }
}
