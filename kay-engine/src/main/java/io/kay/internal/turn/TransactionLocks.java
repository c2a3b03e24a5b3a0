package io.kay.internal.turn;

import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.internal.route.Operation;
import io.kay.message.Block;

/** The locks of one partition: must this message, row or query wait? Nothing does before it is enlisted. Owner only. */
public interface TransactionLocks {

    /** Whether the partition is to read no user messages until transactions have ended. */
    boolean blocksInbox();

    /** Whether the calls of sent messages wait for the next blocks of the inbox, which are then read although it is blocked. */
    boolean awaitsFewMessages();

    /** Whether handlers may call, and so must run one at a time. */
    boolean isCalling();

    /** Whether one handler is expected to call, so that a broadcast must run it one instance at a time. */
    boolean isCalling(int handler);

    boolean hasLocks();

    /** How many consecutive rows, of at most a count, are not locked. It may return fewer, but 0 only if the first is locked. */
    int unlocked(int first, int count);

    boolean isLocked(int row);

    /** Whether a transaction holds the lock of a row. Otherwise a row is locked only for the jobs that wait there. */
    boolean isHeld(int row);

    /** Whether the entry at an offset must wait for a lock. An essential question is tried first, as it may change nothing. */
    boolean mustWait(Block block, int offset, boolean essential);

    /** Has a message wait for the lock of its recipient, with its follower if it has one. */
    void queue(Block block, int offset);

    void queue(int row, Job job);

    /** Undoes the suspended handler of a message, which then waits with its follower. */
    void suspend(long instance, Block block, int suspended);

    /** Undoes the suspended handler of other work. The job is made unless the work runs as one already. */
    void suspend(long instance, Supplier<Job> job);

    /** Whether a query would miss something that was sent or answered. */
    boolean delaysQueries();

    /** Runs a query when it no longer would. */
    void delay(Operation query);

    /** Whether the broadcast or collect at the head of the inbox must stay there. */
    boolean delaysBroadcast();

    /** How many messages wait at locks, or are roots. */
    long waitingMessages();

    /** Copies of the messages that wait for an instance. */
    Stream<Block> waitingFor(long id);

    /** For a type with keys, the hashes of those that are locked. An instance may be about to be born with one. */
    LongStream lockedKeys();

    /** Null if no transaction holds the instance, or its key if one is given. */
    @Nullable
    LockView lockOf(long id, byte @Nullable [] key);
}
