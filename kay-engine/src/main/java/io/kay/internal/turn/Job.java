package io.kay.internal.turn;

/** Work of one instance that waits for its lock, or is the root of a transaction. Owner only. */
public interface Job {

    /** Runs the handler in the usual way, which ends by {@link TransactionLocks#suspend} if it must run again. */
    void run();

    /** It will not run again. */
    void end();

    /** Whether somebody waits for it. Such work is limited by its askers, while a broadcast may begin millions of transactions. */
    default boolean isAsked() {
        return false;
    }

    /** Who has sent it, and its span. */
    default CallContext context() {
        return CallContext.NONE;
    }

    /** The system has stopped first. */
    default void abandon(Throwable reason) {}
}
