package io.kay.internal.turn;

import java.time.Instant;
import java.util.UUID;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.kay.message.Block;

/** What the run of a handler asks of transactions: what does a call, or a suspension, do? Owner only. */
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

    /** See {@code Caller.invoke}. */
    @Nullable
    Object call(Object to, @Nullable Object question);

    /** A loop runs a handler that is not expected to call, until {@link #endLoop}. If it does call, that run is repeated alone. */
    void beginLoop(int handler);

    void endLoop();

    /** Whether the running handler takes its time, UUIDs and ids from the next three methods, which repeat them. */
    boolean repeatsDraws();

    Instant now();

    UUID uuid(Supplier<UUID> fresh);

    long spawn(Object spawning);

    /** Whether the running job has begun a transaction. */
    boolean hasCalled();

    /** Whether a callee of the running handler has changed or sent something. Before the handler counts as returned. */
    boolean haveCalleesWritten();

    /** The birth that the running job has taken back, if any. */
    @Nullable
    UndoneBirth undoneBirth();

    /** That birth has a row again. */
    void forgetBirth();

    /** Drops the suspension of work that cannot wait. Its caller undoes it, as after any failure. */
    void dropSuspension();

    /** Ends the running job, unless it is suspended; also one whose thread never returns. */
    void endJob();
}
