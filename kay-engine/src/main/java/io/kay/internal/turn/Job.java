package io.kay.internal.turn;

import java.util.function.IntPredicate;

import io.kay.message.Block;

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

    /** If it is a message, a sequence number from before it was sent. Calls wait for no other work. */
    default long sentAfter() {
        return Long.MAX_VALUE;
    }

    /** If it is a message, a sequence number from after it was sent, as far as one is known. */
    default long sentBefore() {
        return Block.UNKNOWN;
    }

    /** Whether it may begin a transaction, given the handlers that may. */
    default boolean mayCall(IntPredicate handlerCalls) {
        return true;
    }

    /** Who has sent it, and its span. */
    default CallContext context() {
        return CallContext.NONE;
    }

    /** The system has stopped first. */
    default void abandon(Throwable reason) {}
}
