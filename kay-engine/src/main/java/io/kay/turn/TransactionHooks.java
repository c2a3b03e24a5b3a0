package io.kay.turn;

import io.kay.message.Block;

/** What the parts of a turn ask of its transactions. A partition has none of these until it calls or is called. Owner only. */
public interface TransactionHooks {

    /** A handler has returned. What this throws counts as thrown by the handler, and may be {@link Suspended}. */
    void returned(int row, boolean dies);

    /** A handler has thrown. Returns what it counts as having thrown, which may be {@link Suspended}. */
    Throwable threw(Throwable thrown);

    /** Has a message wait if the instance in a row is locked, and returns whether it does. */
    boolean queueIfLocked(int row, Block block, int offset);

    /** Whether the run of a root that has just ended does not count. */
    boolean isSuspended();

    /** Whether a transaction or a waiting message has the lock of an instance, which may be unborn. */
    boolean hasLock(long id);
}
